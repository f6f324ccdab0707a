import { expect, it } from "vitest";
import { diffWords } from "./word-diff.ts";

const createText = (length: number, prefix = "w"): string =>
  Array.from({ length }, (_, index) => prefix + index).join(" ");

it("only shows the two words that changed at the ends of a long text", () => {
  const middle = createText(1_100);
  expect(diffWords(`Teh ${middle} edn`, `The ${middle} end`)).toEqual([
    { kind: "removed", text: "Teh" },
    { kind: "added", text: "The" },
    { kind: "same", text: ` ${middle} ` },
    { kind: "removed", text: "edn" },
    { kind: "added", text: "end" },
  ]);
});

it("stops aligning a text with thousands of changes, but keeps the common ends", () => {
  const [before, after] = ["a", "b"].map((prefix) => createText(20_000, `same ${prefix}`));
  const parts = diffWords(`${before}.`, `${after}.`);
  expect(parts.map(({ kind }) => kind)).toEqual(["same", "removed", "added", "same"]);
});

it("returns parts that make up both texts", () => {
  let seed = 1;
  const next = (limit: number): number => (seed = (seed * 48_271) % 2_147_483_647) % limit;
  const createRandomText = (): string =>
    Array.from({ length: next(12) }, () => ["a", "b", " ", ".", "\n", "é"][next(6)]).join("");
  for (let run = 0; run < 500; run += 1) {
    const [before, after] = [createRandomText(), createRandomText()];
    const parts = diffWords(before, after);
    const joinWithout = (omitted: string): string =>
      parts.map(({ kind, text }) => (kind === omitted ? "" : text)).join("");
    expect([joinWithout("added"), joinWithout("removed")]).toEqual([before, after]);
  }
});
