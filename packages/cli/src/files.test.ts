import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { useTempDir } from "./fieldbook.fixture.ts";
import { addLines } from "./files.ts";

const { writeTempFile } = useTempDir();

it("only adds the lines that a file lacks, after a byte order mark too", () => {
  const path = writeTempFile("marked", "\uFEFF/dist/\r\n*.log");
  addLines(path, ["/dist/", "/serve/"]);
  expect(readFileSync(path, "utf8")).toBe("\uFEFF/dist/\r\n*.log\n/serve/\n");
});

it("doesn't append UTF-8 to a UTF-16 file", () => {
  const bytes = Buffer.from("\uFEFF*.log\r\n", "utf16le");
  const path = writeTempFile("wide", bytes);
  expect(() => addLines(path, ["/dist/"])).toThrow("Save it as UTF-8.");
  expect(readFileSync(path)).toEqual(bytes);
});
