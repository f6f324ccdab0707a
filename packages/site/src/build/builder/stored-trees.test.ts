import { useTreeStore } from "@fieldbook/content";
import { readMarkdown } from "@fieldbook/content/runbook-steps";
import { expect, it, onTestFinished } from "vitest";
import { cacheTrees } from "./stored-trees.ts";

it("uses a tree that was parsed in the background, and parses any other text itself", () => {
  onTestFinished(() => useTreeStore((_key, parse) => parse()));
  const parsed = readMarkdown("From the other thread.");
  const edited = readMarkdown("Edited since.");
  cacheTrees((key) => (key.endsWith("Parsed ahead.") ? JSON.stringify(parsed) : undefined));
  expect(readMarkdown("Parsed ahead.")).toEqual(parsed);
  expect(readMarkdown("Edited since.")).toEqual(edited);
});
