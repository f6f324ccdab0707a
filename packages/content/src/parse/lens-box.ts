import type { Nodes } from "mdast";
import { visit } from "unist-util-visit";
import { countWords } from "./canonical-text.ts";
import type { LensBlock } from "../chapter.ts";
import { ContentError } from "../content-error.ts";
import { locateNode } from "./markdown.ts";

/** Word limits for free-form boxes. Boxes with a headline have per-part limits instead. */
const freeFormWordLimits = { manager: 150, executive: 60 } as const;
const headlineBoxWordLimits = { manager: 280, executive: 100 } as const;

/**
 * Validates a box for its lens: the length, a checklist for managers, one number and a question for executives, and a
 * claim behind every number.
 *
 * @throws ContentError
 */
export function checkLensBox(box: LensBlock, path: string): void {
  const location = { path, line: box.line };
  const words = countWords(box.text);
  const limit = (box.headline === undefined ? freeFormWordLimits : headlineBoxWordLimits)[box.for];
  if (words > limit) {
    throw new ContentError(location, `The ${box.for} box has ${words} words.`, `The limit is ${limit}. Shorten it.`);
  }
  const contents: readonly Nodes[] = box.blocks.map((block) => block.content);
  for (const content of contents) checkNumbers(content, path);
  if (box.for === "manager") {
    if (box.checks.length === 0) {
      throw new ContentError(location, "The manager box has no checklist.", "Add lines that start with `- [ ] `.");
    }
    return;
  }
  const numbers = countNodes(contents, (node) => node.type === "claimNumber" || node.type === "sourceNumber");
  if (numbers !== 1) {
    throw new ContentError(
      location,
      `The executive box has ${numbers} numbers.`,
      "It needs exactly one, written as :number[98.0%]{claim=…} or :number[2 hours]{source=…}.",
    );
  }
  if (!box.text.includes("?")) {
    throw new ContentError(location, "The executive box doesn't ask a question.", "End it with one question to ask.");
  }
}

function countNodes(contents: readonly Nodes[], predicate: (node: Nodes) => boolean): number {
  let count = 0;
  for (const content of contents) {
    visit(content, (node) => {
      if (predicate(node)) count += 1;
    });
  }
  return count;
}

/** A spelled-out proportion or large number. Small counts, as in "two people", don't need evidence. */
const numberInWords =
  /\b[a-z]+(?:-[a-z]+)? (?:percent|per cent)\b|\b(?:twen|thir|for|fif|six|seven|eigh|nine)ty-[a-z]+\b|\b(?:one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|[a-z]+teen|[a-z]+ty|hundred) (?:hundred|thousand|million|billion)\b/i;

/** A date, month, or year. Dates need a source rather than a measurement. */
const date =
  /(?:\b\d{1,2} )?\b(?:January|February|March|April|May|June|July|August|September|October|November|December) (?:19|20)\d\d\b|\b[Ii]n (?:19|20)\d\d(?=[.,;:)]|$)/g;

/** A numeral that isn't part of a name such as "p99". */
const numeral = /(?<![\p{L}\d])\d+(?:[.,]\d+)*/u;

/** Requires numerals and spelled-out quantities to be inside `:number`. Citation locators are exempt. */
export function checkNumbers(content: Nodes, path: string): void {
  visit(content, (node) => {
    if (node.type === "citation" || node.type === "claimNumber" || node.type === "sourceNumber") return "skip";
    if (!("value" in node)) return undefined;
    const text = node.value.replaceAll(date, "");
    const number = (numeral.exec(text) ?? numberInWords.exec(text))?.[0];
    if (number !== undefined) {
      throw new ContentError(
        locateNode(node, path),
        `The number "${number}" is in a box without a claim.`,
        `Write :number[…]{claim="…"} with its claim, :number[…]{source="…"}, or rephrase it without a number.`,
      );
    }
    return undefined;
  });
}
