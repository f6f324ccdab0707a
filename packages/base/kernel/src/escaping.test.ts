import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";
import { escapeRegExp, quoteForShell } from "./text.ts";

const ascii = Array.from({ length: 127 }, (_, index) => String.fromCodePoint(index + 1));
const texts = ["", "é", "it's", "a{1,2}", "$(echo a)", "a=~", ...ascii.flatMap((char) => [char, `a${char}b`])];

it("a shell reads each quoted text back as one word", () => {
  const output = execFileSync("bash", ["-c", `printf '%s\\0' ${texts.map(quoteForShell).join(" ")}`]);
  expect(String(output).split("\0").slice(0, -1)).toEqual(texts);
});

it("a plain path isn't quoted", () => {
  expect(quoteForShell("./pages/on-call_1.md")).toBe("./pages/on-call_1.md");
});

it.each(["", "u", "v"])("an escaped text only matches itself, with the flags '%s'", (flags) => {
  for (const text of texts) {
    const pattern = new RegExp(`^${escapeRegExp(text)}$`, flags);
    expect(texts.filter((other) => pattern.test(other))).toEqual([text]);
  }
});
