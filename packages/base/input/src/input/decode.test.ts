import { gzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { decodeInput } from "./decode.ts";

const text = '{"service": "café"}\n{"service": "Größe"}';

it.each([
  ["UTF-8 with a byte order mark", Buffer.from(`\uFEFF${text}`)],
  ["UTF-16LE", Buffer.from(text, "utf16le")],
  ["UTF-16BE", Buffer.from(`\uFEFF${text}`, "utf16le").swap16()],
  ["Windows-1252", Buffer.from(text, "latin1")],
  ["carriage returns", Buffer.from(text.replace("\n", "\r"))],
  ["a code fence", Buffer.from(`\`\`\`json\n${text}\n\`\`\`\n`)],
  ["a comment", Buffer.from(`// Exported today\n${text}`)],
])("reads %s", (_, bytes) => {
  expect(decodeInput(bytes, "a").trim()).toBe(text);
});

it.each([
  ["gzip", gzipSync(text)],
  ["spreadsheet", Buffer.from("PK\u0003\u0004")],
  ["Save it as UTF-8", Buffer.from([0xcf, 0xf0, 0xe8, 0xe2, 0xe5, 0xf2])],
  ["Save it as UTF-8", Buffer.concat([Buffer.from(text), Buffer.from(text, "latin1")])],
])("rejects other content: %s", (message, bytes) => {
  expect(() => decodeInput(bytes, "a")).toThrow(message);
});
