import { readFileSync } from "node:fs";
import { join } from "node:path";
import { claims } from "@fieldbook/book";
import { bookDir, evidenceDir } from "@fieldbook/book/dir";
import { assembleBook, numberProblem } from "@fieldbook/content";
import { readEvidence } from "@fieldbook/lab/node";
import { expect, it } from "vitest";

/** Checks every number that's backed by a claim against that claim's evidence. */

const byId = new Map(claims.map((claim) => [claim.id, claim]));

const chapters = assembleBook(bookDir, claims).parts.flatMap((part) => part.chapters);

it.each(chapters)("$path quotes numbers that match its claims' evidence", ({ path, numbers }) => {
  const source = readFileSync(join(bookDir, "..", path), "utf8");
  expect(numbers).toHaveLength([...source.matchAll(/:number\[[^\]]*\]\{[^}]*claim=/g)].length);
  const problems = numbers.flatMap((number) => {
    const problem = numberProblem(number, byId.get(number.claim)!, readEvidence(evidenceDir, number.claim));
    return problem === undefined ? [] : [`${path}:${number.line}: ${problem}`];
  });
  expect(problems).toEqual([]);
});
