import { expect, it } from "vitest";
import { decodeForEditing, decodeForScanning, decodeText } from "./decode-text.ts";

const text = "name\r\nAndré’s ödeme-şubesi 東京 🙂 \uFFFD\r";
const toUtf16 = (content: string) => Buffer.from(content, "utf16le");

it.each([
  ["UTF-8", Buffer.from(text)],
  ["UTF-8 with a mark", Buffer.from(`\uFEFF${text}`)],
  ["UTF-16LE with a mark", toUtf16(`\uFEFF${text}`)],
  ["UTF-16BE with a mark", toUtf16(`\uFEFF${text}`).swap16()],
])("decodes %s", (_, bytes) => {
  expect(decodeText(bytes, "a.csv")).toBe(text);
});

it.each([
  ["Windows-1252", Buffer.from("name\nAndr\u00E9\u0092s", "latin1"), 2],
  ["Windows-1254", Buffer.from("name\n\n\u00F6deme-\u00FEubesi", "latin1"), 3],
  ["UTF-16LE without a mark", toUtf16("name\nAnn"), 1],
  ["UTF-16BE without a mark", toUtf16("name\nAnn").swap16(), 1],
  ["UTF-16 that was appended to UTF-8", Buffer.concat([Buffer.from("name\nAnn\n"), toUtf16("Bob\n")]), 3],
  ["UTF-32", Buffer.from([0xff, 0xfe, 0, 0, 65, 0, 0, 0]), 1],
  ["truncated UTF-8", Buffer.from("name\né").subarray(0, -1), 2],
  ["truncated UTF-16", toUtf16("\uFEFFname\nAnn").subarray(0, -1), 2],
  ["half of a surrogate pair", toUtf16("\uFEFFa\uD83Db"), 1],
])("rejects %s", (_, bytes, line) => {
  for (const decode of [decodeText, decodeForEditing])
    expect(() => decode(bytes, "a.csv")).toThrow(/^a\.csv:\d: .* Save it as UTF-8\.$/);
  expect(() => decodeText(bytes, "a.csv")).toThrow(`a.csv:${line}: `);
});

it("decodes an empty file", () => {
  expect(decodeText(new Uint8Array(), "a.csv")).toBe("");
});

it("only edits a file whose bytes it can write back", () => {
  for (const bytes of [Buffer.from(text), Buffer.from(`\uFEFF${text}`)])
    expect(Buffer.from(decodeForEditing(bytes, "a.md"))).toEqual(bytes);
  expect(() => decodeForEditing(toUtf16(`\uFEFF${text}`), "a.md")).toThrow("a.md:1: This file is UTF-16");
});

it.each([Buffer.from("# é\nKEY=secret", "latin1"), toUtf16("KEY=secret"), toUtf16("\uFEFFKEY=secret").swap16()])(
  "finds ASCII in any encoding",
  (bytes) => {
    expect(decodeForScanning(bytes)).toMatch(/^KEY=secret$/m);
  },
);
