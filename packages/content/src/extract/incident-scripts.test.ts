import type { Code } from "mdast";
import { expect, it } from "vitest";
import { readMarkdown } from "../parse/markdown.ts";
import { parseIncidentFile } from "./incident-file.ts";
import { readIncidentScripts } from "./incident-scripts.ts";

/** Each block takes three lines, so they start on lines 1, 4, and 7. */
const block = (options: string, code = "true"): string => `~~~sh fault ${options}\n${code}\n~~~\n`;
const read = (...blocks: string[]) => readIncidentScripts(readMarkdown(blocks.join("")).children as Code[], "a.md");

it("reads the blocks in any order", () => {
  expect(read(block("check", "test"), block("may-change=a on=checkout", "break"), block("Setup", "add"))).toEqual({
    check: { code: "test", line: 1 },
    fault: "break",
    faultLine: 4,
    mayChange: ["a"],
    on: "checkout",
    setup: { code: "add", line: 7 },
  });
});

it.each(["may-change=setup,check,on", 'may-change="setup check on"'])("doesn't take %s for markers", (options) => {
  expect(read(block(options))).toEqual({ fault: "true", faultLine: 1, mayChange: ["setup", "check", "on"] });
});

it.each([
  [[block("setup"), block("check")], /^a\.md:1: There's no fault/u],
  [[block("check"), block(""), block("check")], /^a\.md:7: This is a second check block.*line 1/u],
  [[block(""), block("setup"), block("setup")], /^a\.md:7: This is a second setup block.*line 4/u],
  [[block(""), block("check", " ")], /^a\.md:4: This check block is empty.*delete it/u],
  [[block(""), block("setup", "")], /^a\.md:4: This setup block is empty/u],
  [[block("on=foo")], /^a\.md:1: A fault can't run on "foo".*on=checkout/u],
  [[block("on")], /"on" has no value.*on=checkout/u],
  [[block(""), block("on=checkout setup")], /^a\.md:4: A setup block has no option "on".*breaks the shop/u],
  [[block(""), block("check may-change=a")], /^a\.md:4: A check block has no option "may-change"/u],
  [[block(""), block("setup check")], /A setup block has no option "check"/u],
  [[block(""), block("chekc")], /^a\.md:4: A fault block has no option "chekc".*"sh fault check"/u],
  [[block(""), block("check=yes")], /^a\.md:4: A fault block has no option "check"/u],
])("rejects %j with the line and the fix", (blocks, message) => {
  expect(() => read(...blocks)).toThrow(message);
});

const playable = "## Alert\n\nDown.\n\n~~~sh fault\nx\n~~~\n\n";

it.each([
  ["<details><summary>Ours</summary>\n```sh fault check\nfalse\n```\n</details>", 10],
  ["!!! note\n\n    ```sh fault check\n    false\n    ```", 11],
  ["!!! note\n    ~~~sh fault setup\n    false\n    ~~~", 10],
  ["```sh\u00A0fault\u00A0check\nfalse\n```", 9],
  ["```sql fault check\nSELECT 1\n```", 9],
])("rejects a block that would never run: %j", (text, line) => {
  expect(() => parseIncidentFile(playable + text, "a.md")).toThrow(new RegExp(`^a\\.md:${line}: .*never run`, "u"));
});

it.each([
  "%%\n```sh fault check\nfalse\n```\n%%",
  "<div hidden>\n\n```sh fault check\nfalse\n```\n\n</div>",
  "<!--\n```sh fault check\nfalse\n```\n-->",
  "````md\n```sh fault check\nfalse\n```\n````",
])("ignores a block that's commented out or quoted: %j", (text) => {
  expect(parseIncidentFile(playable + text, "a.md").check).toBeUndefined();
});
