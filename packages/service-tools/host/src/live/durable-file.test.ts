import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { DurableFile } from "./durable-file.ts";

test("replaces one node's state, and leaves another's in the same directory alone", () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-durable-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  for (const [term, node] of ["n1", "n10", "n1"].entries()) new DurableFile(dir, node).write({ term });
  expect(["n1", "n10"].map((node) => new DurableFile(dir, node).read())).toEqual([{ term: 2 }, { term: 1 }]);
});
