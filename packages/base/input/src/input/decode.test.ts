import { gzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { decodeInput } from "./decode.ts";

const text = '{"service": "café"}\n{"service": "Größe"}';

it.each([
  ["UTF-8 with a byte order mark", Buffer.from(`\uFEFF${text}`)],
  ["UTF-16BE", Buffer.from(`\uFEFF${text}`, "utf16le").swap16()],
  ["carriage returns", Buffer.from(text.replace("\n", "\r"))],
  ["a code fence", Buffer.from(`\`\`\`json\n${text}\n\`\`\`\n`)],
  ["a comment", Buffer.from(`// Exported today\n${text}`)],
])("reads %s", (_, bytes) => {
  expect(decodeInput(bytes, "a").trim()).toBe(text);
});

it("says what to do with an archive", () => {
  expect(() => decodeInput(gzipSync(text), "a.csv.gz")).toThrow(/^a\.csv\.gz:1: .* Unpack an archive first/);
});
