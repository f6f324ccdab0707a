import { formatHeadingNotes } from "@fieldbook/content/browser";
import { expect, it } from "vitest";
import { parseId, readSection } from "./look-up.ts";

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

it("prints a runbook's test status once, with the page or with any of its sections", () => {
  const markdown = "# Unlock\n\n**Test status:** Passed.\n<!-- Test: Passed. -->\n\n## Steps\n\nUnlock it.\n";
  const docs = { title: "Acme's handbook", pages: new Map([["pages/unlock", markdown]]) };
  for (const id of ["pages/unlock", "pages/unlock#steps"])
    expect(readSection(docs, id).match(/.*Passed.*/g)).toEqual(["**Test status:** Passed."]);
});

const redirected = {
  title: "Ours",
  pages: new Map([
    [
      "load/queues",
      "# Queues\n\n<!-- Renamed: backlogs load/limits#backlogs -->\n<!-- Renamed: loop load/limits#loop -->\n",
    ],
    [
      "load/limits",
      "# Limits\n\n<!-- Renamed: backlogs load/shedding#lag -->\n<!-- Renamed: loop load/queues#loop -->\n",
    ],
    ["docs/old/promote", "# A manual with the same path\n"],
    ["load/shedding", "# Shedding\n\n## Consumer lag\n\nAdd consumers.\n\n<!-- Renamed: lag consumer-lag -->\n"],
    ["pages/db/failover", "# Failover\n\n## Fence\n\nPower it off.\n\n<!-- Renamed: pages/old/promote _top -->\n"],
  ]),
};

it.each([
  ["load/queues#backlogs", "load/shedding#lag", "## Consumer lag"],
  ["https://a.example/x/load/limits/#backlogs", "load/shedding#lag", "## Consumer lag"],
  ["pages/db/failover#failover", "pages/db/failover#failover", "# Failover"],
  ["pages/old/promote", "pages/db/failover", "# Failover"],
  ["https://a.example/x/pages/old/promote/#fence", "pages/db/failover#fence", "## Fence"],
])("follows %s to %s", (input, id, heading) => {
  expect(parseId(redirected, input)).toBe(id);
  expect(readSection(redirected, id).split("\n")[0]).toBe(heading);
});

it("reports a section whose redirects form a loop as missing", () => {
  expect(() => readSection(redirected, parseId(redirected, "load/queues#loop")!)).toThrow('has no section "loop"');
});

it("reports a missing page in a nested directory, instead of searching for its words", () => {
  const id = parseId(redirected, "pages/db/deleted")!;
  expect(() => readSection(redirected, id)).toThrow("has no page pages/db/deleted");
});

it.each(["src/pages/api/orders", "https://other.example/pages/api/orders"])("searches for %s", (input) => {
  expect(parseId(redirected, input)).toBeUndefined();
});
