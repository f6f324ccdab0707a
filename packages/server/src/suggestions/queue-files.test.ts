import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { readPendingEdit } from "./queue-files.ts";

const dir = mkdtempSync(join(tmpdir(), "fieldbook-queue-"));
afterAll(() => rmSync(dir, { recursive: true }));

it.each([
  ["0.9.0", {}, "Fieldbook-Post: p1"],
  ["0.10.0", { hasOwnTrailer: true }, "Fieldbook-Accept: r1"],
  ["this version", { trailer: "Fieldbook-Accept: r1" }, "Fieldbook-Accept: r1"],
])("knows the trailer of a request that %s queued", (_, fields, trailer) => {
  const request = { id: "r1", postId: "p1", threadId: "t1", editorId: "ada", acceptedAt: 1 };
  writeFileSync(join(dir, "p1"), JSON.stringify({ ...request, ...fields }));
  expect(readPendingEdit(join(dir, "p1"))).toEqual({ ...request, trailer });
});
