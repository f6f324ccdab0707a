import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { serialize } from "node:v8";
import { expect, it, onTestFinished } from "vitest";
import { hashInputs, StoredResults } from "./stored-results.ts";

/** Runs one step for each input, which returns `label` unless it's reused. */
function build(label: string, inputs: readonly string[], dirs: { stock?: string; previous?: string } = {}) {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-results-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const store = new StoredResults({ ...dirs, next: dir });
  const results = inputs.map((input) => store.reuse("html", [input], () => label));
  store.save();
  return { dir, store, results };
}

it("reuses the stock and previous results, and keeps only its own that are still used", () => {
  const stock = build("stock", ["a"]).dir;
  const first = build("first", ["a", "b", "deleted"], { stock });
  const second = build("second", ["a", "b", "c"], { stock, previous: first.dir });
  expect(second.results).toEqual(["stock", "first", "second"]);
  expect(build("third", ["a", "b", "deleted"], { previous: second.dir }).results).toEqual(["third", "first", "third"]);
  expect(readdirSync(build("fourth", ["a"], { stock }).dir)).toEqual([]);
});

it("computes a result again if its file is cut off or changed at any byte", () => {
  const previous = build("old", ["a"]).dir;
  const bytes = readFileSync(join(previous, "html"));
  for (const [index, byte] of bytes.entries()) {
    for (const damaged of [bytes.subarray(0, index), bytes.with(index, byte ^ 1)]) {
      writeFileSync(join(previous, "html"), damaged);
      expect(new StoredResults({ previous }).reuse("html", ["a"], () => "new")).toBe("new");
    }
  }
});

it("isn't affected when a caller changes a result", async () => {
  const { store } = build("", []);
  const read = (text: string) => store.reuse("book", ["list"], () => Promise.resolve([text]));
  (await read("stock")).push("edition");
  (await read("unused")).push("edition");
  await expect(read("unused")).resolves.toEqual(["stock"]);
});

it("distinguishes inputs that have the same JSON, and rejects functions", () => {
  const inputs = [new Map([["a", 1]]), new Map([["a", 2]]), new Set([1]), new Set([2]), Infinity, -Infinity, null];
  expect(new Set(inputs.map((input) => hashInputs([input]))).size).toBe(inputs.length);
  expect(() => hashInputs([{ run: () => 1 }])).toThrow('"run" is a function');
});

it("is written in the format version that Node 20 reads", () => {
  expect(serialize(null)[1]).toBe(15);
});
