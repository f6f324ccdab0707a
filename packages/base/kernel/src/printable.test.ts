import { expect, it } from "vitest";
import { escapeXml, toPrintable, toSingleLine } from "./printable.ts";

it("replaces line breaks, terminal escapes, and bidirectional overrides", () => {
  expect(toPrintable("a\nb\u2028c\u001B[2Jd\u009Be\u202Ef é 東京 😀")).toBe("a b c [2Jd e f é 東京 😀");
});

it("collapses and trims whitespace", () => {
  expect(toSingleLine("\uFEFF a\r\n\t b\0")).toBe("a b");
});

it("escapes markup and replaces the characters that XML forbids", () => {
  expect(escapeXml('<a b="c">\n\0\uD800\uFFFF&😀')).toBe("&lt;a b=&quot;c&quot;&gt;\n   &amp;😀");
});
