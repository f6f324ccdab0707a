import { formatHeadingNotes } from "@fieldbook/content/internal";
import { expect, it } from "vitest";
import { readSection } from "./look-up.ts";

it("doesn't apply a chapter's review status to a company's answer", () => {
  const markdown = [
    "# Queues",
    "**Review status:** Drafted by a model.",
    "## Ours",
    formatHeadingNotes({ editedBy: "Acme" }),
    "Use SQS.",
    "## Stock",
    "Use a table.",
  ].join("\n\n");
  const docs = { title: "Acme's handbook", pages: new Map([["physics/queues", markdown]]) };
  expect(readSection(docs, "physics/queues#ours")).toMatch(/handbook's text only.*Includes text from:\*\* Acme$/s);
  expect(readSection(docs, "physics/queues#stock")).toMatch(/\*\*Review status:\*\* Drafted by a model\.$/);
});
