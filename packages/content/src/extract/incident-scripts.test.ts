import type { Code } from "mdast";
import { expect, it } from "vitest";
import { readMarkdown } from "../parse/markdown.ts";
import { parseIncidentFile } from "./incident-file.ts";
import { readIncidentScripts } from "./incident-scripts.ts";
import { readRunbookPage } from "./runbook-page.ts";

/** Each block takes three lines, so they start on lines 1, 4, and 7. */
const block = (options: string, code = "true"): string => `~~~sh fault ${options}\n${code}\n~~~\n`;

/** Returns the scripts along with their first fault. */
function read(...blocks: string[]) {
  const nodes = readMarkdown(blocks.join("")).children as Code[];
  const { faults, ...scripts } = readIncidentScripts(nodes, { path: "a.md", body: "" });
  return { ...scripts, ...faults[0]! };
}

it("reads the blocks in any order", () => {
  expect(read(block("check", "test"), block("may-change=a on=checkout", "break"), block("Setup", "add"))).toEqual({
    check: { code: "test", line: 1 },
    fault: "break",
    faultLine: 4,
    blockTexts: ["fault check\ntest", "fault may-change=a on=checkout\nbreak", "fault Setup\nadd"],
    mayChange: ["a"],
    isLossPermanent: false,
    on: "checkout",
    setup: { code: "add", line: 7 },
  });
});

it.each(["may-change=setup,check,on", 'may-change="setup check on"'])("doesn't take %s for markers", (options) => {
  expect(read(block(options))).toEqual({
    blockTexts: [`fault ${options}\ntrue`],
    fault: "true",
    faultLine: 1,
    mayChange: ["setup", "check", "on"],
    isLossPermanent: false,
  });
});

it("lets a fault in the shop declare that its loss is permanent", () => {
  expect(read(block("data-loss=permanent")).isLossPermanent).toBe(true);
});

it.each([
  [[block("setup"), block("check")], /^a\.md:1: There's no fault/u],
  [[block("check"), block(""), block("check")], /^a\.md:7: This is a second check block.*line 1/u],
  [[block(""), block("setup"), block("setup")], /^a\.md:7: This is a second setup block.*line 4/u],
  [[block(""), block("check", " ")], /^a\.md:4: This check block is empty.*delete it/u],
  [[block(""), block("setup", "")], /^a\.md:4: This setup block is empty/u],
  [[block("on=foo")], /^a\.md:1: A fault can't run on "foo".*on=checkout/u],
  [[block("on")], /"on" has no value.*on=checkout/u],
  [[block(""), block("on=checkout setup")], /^a\.md:4: A setup block has no option "on".*breaks the system/u],
  [[block(""), block("check may-change=a")], /^a\.md:4: A check block has no option "may-change"/u],
  [[block(""), block("setup check")], /A setup block has no option "check"/u],
  [[block(""), block("chekc")], /^a\.md:4: A fault block has no option "chekc".*"sh fault check"/u],
  [[block(""), block("check=yes")], /^a\.md:4: A fault block has no option "check"/u],
])("rejects %j with the line and the fix", (blocks, message) => {
  expect(() => read(...blocks)).toThrow(message);
});

const ours = (options: string, ...more: string[]): string[] => [
  block(`on=ours ${options}`, "break"),
  block("setup", "start"),
  block("request", "send"),
  ...more,
];

it("reads a team's own system", () => {
  const options =
    'name="The build queue" hosts=redis,app,worker,redis packages=redis-server,g++ files=./queue/ within=9 data-loss=Permanent';
  expect(read(...ours(options, block("STORED", "list")))).toEqual({
    on: "ours",
    blockTexts: expect.any(Array) as unknown,
    name: "The build queue",
    hosts: ["redis", "worker"],
    packages: ["g++", "redis-server"],
    filesDir: "queue",
    within: 9,
    startsQuickly: false,
    isLossPermanent: true,
    mayChange: [],
    fault: "break",
    faultLine: 1,
    setup: { code: "start", line: 4 },
    request: { code: "send", line: 7 },
    stored: { code: "list", line: 10 },
  });
});

it("needs no option but on=ours", () => {
  expect(read(...ours(""))).toMatchObject({ hosts: [], packages: [], within: 5, filesDir: undefined, name: undefined });
});

it.each(["", "on=checkout"])("takes a name on the stock target %j", (target) => {
  expect(read(block(`${target} name=Search`)).name).toBe("Search");
});

it.each<readonly [string[], RegExp]>([
  [[block("on=ours"), block("request")], /^a\.md:1: on=ours needs a setup block/u],
  [[block("on=ours"), block("setup")], /^a\.md:1: on=ours needs a request block/u],
  [ours("", block("request")), /^a\.md:10: This is a second request block.*line 7/u],
  [ours("", block("stored", "")), /^a\.md:10: This stored block is empty/u],
  [ours("", block("stored within=3")), /^a\.md:10: A stored block has no option "within"/u],
  [ours("data-loss=permanent"), /^a\.md:1: data-loss= needs a stored block/u],
  [ours("variation=a", block("variation=b data-loss=permanent")), /^a\.md:10: data-loss= needs a stored block/u],
  [[block("on=checkout data-loss=permanent")], /^a\.md:1: data-loss= doesn't work with on=checkout/u],
  [ours("data-loss=no"), /^a\.md:1: data-loss can't be "no"/u],
  [ours("within=3"), /^a\.md:1: within= needs a stored block/u],
  [[block("hosts=a")], /^a\.md:1: hosts= needs on=ours/u],
  [[block("on=checkout files=a")], /^a\.md:1: files= needs on=ours/u],
  [[block(""), block("request")], /^a\.md:4: A request block needs on=ours.*line 1/u],
  [[block("on=checkout"), block("stored")], /^a\.md:4: A stored block needs on=ours/u],
  [ours("name=The queue"), /no option "queue".*double quotes/u],
  [ours('name=""'), /name takes 1 to 40 characters/u],
  [ours(`name=${"a".repeat(41)}`), /name takes 1 to 40 characters/u],
  [ours("packages=jq packages=bc"), /^a\.md:1: This block has packages= twice/u],
  [ours("hosts"), /hosts has no names/u],
  [ours("hosts=localhost"), /"localhost" is reserved/u],
  [ours("hosts=a,b,c,d,e,f,g,h,i"), /9 hosts, and the limit is 8/u],
  ...["../a", "DB", "1a", "a.b", "a-", "$(a)"].map(
    (host) => [ours(`hosts=${host}`), /isn't a valid host name/u] as const,
  ),
  ...["-oa", "curl-", "a;b", "curl=1", "lib*", "./a.deb", "Curl"].map(
    (name) => [ours(`packages=${name}`), /isn't a valid package name/u] as const,
  ),
  ...["0", "61", "5s", "1e1", "-1"].map((value) => [ours(`within=${value}`), /within takes 1 to 60 seconds/u] as const),
  ...["..", ".", "../a", "/etc", "a/b", "a\\b", ".ssh"].map(
    (dir) => [ours(`files=${dir}`), /files can't be/u] as const,
  ),
])("rejects a mistake in a team's own system: %j", (blocks, message) => {
  expect(() => read(...blocks)).toThrow(message);
});

const playable = "## Alert\n\nDown.\n\n~~~sh fault\nx\n~~~\n\n";

it.each([
  "<details><summary>Ours</summary>\n```sh fault check\nfalse\n```\n</details>",
  "!!! note\n\n    ```sh fault check\n    false\n    ```",
  '??? note "Spoiler"\n    ~~~sh fault check\n    false\n    ~~~',
  ":::note\n```sh fault check\nfalse\n```\n:::",
])("reads a block wherever the page shows one: %j", (text) => {
  expect(parseIncidentFile(playable + text, "a.md").check?.code).toBe("false");
});

it.each([
  ["    ```sh fault check\n    false\n    ```", 9],
  ["<div>\nText\n```sh fault check\nfalse\n```\n</div>", 11],
  ["```sh\nnever closed\n\n```sh fault check\nfalse\n```", 12],
  ["~~~sh\nnever closed\n\n```sh fault check\nfalse\n```", 12],
  ["````sh\nnever closed\n```\n\n```sh fault check\nfalse\n```\n", 13],
  ["````{note}\n```sh fault check\nfalse\n```\n````", 10],
  ["``sh fault check\nfalse\n``", 9],
  ["- Check: ```sh fault check\nfalse\n```", 9],
  ["A stray <!-- mark.\n```sh fault check\nfalse\n```\nA --> B", 10],
  ["[^unused]: Note\n\n    ```sh fault check\n    false\n    ```", 11],
  ...["fault", "text fault codes", "sh manual fault", "{.sh .fault}", "sh,fault", 'sh "fault"', "sh kind=fault"].map(
    (info): [string, number] => [`~~~${info}\nfalse\n~~~`, 9],
  ),
  ["```sh\u00A0fault\u00A0check\nfalse\n```", 9],
  ["```sql fault check\nSELECT 1\n```", 9],
  ["```sh check\nfalse\n```", 9],
  ["```sh fualt check\nfalse\n```", 9],
  ["```sh fault-check\nfalse\n```", 9],
  ["```sh fault_check\nfalse\n```", 9],
  ["```sh faultcheck\nfalse\n```", 9],
  ["```sh id=last check\nfalse\n```", 9],
  ["- ```bash Setup\n  false\n  ```", 9],
  ["<div hidden>\n\n```sh fault check\nfalse\n```\n\n</div>", 11],
  ['<div style="display: none">\n\n- ~~~bash Fault setup\n  false\n  ~~~\n\n</div>', 11],
  ["<div hidden>\n```sh fault check\nfalse\n```\n</div>", 10],
  ["[//]: # (\n```sh fault check\nfalse\n```\n)", 10],
])("rejects a block that would never run: %j", (text, line) => {
  expect(() => parseIncidentFile(playable + text, "a.md")).toThrow(new RegExp(`^a\\.md:${line}: .*never run`, "u"));
});

it.each([
  "<div hidden>\n\n```sh\nfalse\n```\n\n</div>",
  "<!--\n```sh fault check\nfalse\n```\n-->",
  "<details>\n<!--\n```sh fault check\nfalse\n```\n-->\n</details>",
  "{# Ada will add a ```sh fault check``` block. #}",
  '```sh expect="no fault found" expect=\'a "fault" check\' id=clear-fault\ntrue\n```',
  "```text segfault default\nE1\n```",
  "Add a ```sh fault check``` block.",
  "Start it with `` ```sh fault check ``",
  "> ~~~md\n> ```sh fault check\n> false\n> ```\n> ~~~",
  "!!! note\n\n    ~~~md\n\n    ```sh fault check\n    false\n    ```\n\n    ~~~",
  "````md\n```sh fault check\nfalse\n```\n````",
  "<!--\n```sh check\nfalse\n```\n-->",
  "```http request\nGET /\n```",
  '```sh id=check title="Run the check"\ntrue\n```',
])("ignores a block that's commented out or quoted: %j", (text) => {
  expect(parseIncidentFile(playable + text, "a.md").check).toBeUndefined();
});

it.each([
  "%%\n```sh fault check\nfalse\n```\n%%",
  "A stray <!-- mark.\n\n```sh fault check\nfalse\n```",
  "<!-- Never closed\n\n```sh fault check\nfalse\n```",
  "A stray <!-- mark.\n\n```sh fault check\nfalse\n```\n\n~~~mermaid\ngraph LR\nA --> B\n~~~",
  "- <!-- A stray mark.\n\n```sh fault check\nfalse\n```\n\n<!-- A note. -->",
])("plays nothing from a file whose page is withheld: %j", (text) => {
  expect(() => parseIncidentFile(playable + text, "a.md")).toThrow(/^a\.md:9: .*none of the file's blocks can run/u);
});

it("lists the blocks that are commented out", () => {
  expect(parseIncidentFile(`${playable}<!--\n${block("check")}-->`, "a.md").disabledLines).toEqual([10]);
});

it("rejects a runbook's block that mentions a fault, unless the word is in a value", () => {
  expect(() => readRunbookPage("Text.\n\n~~~sh id=a fault\nls\n~~~", "a.md")).toThrow(/^a\.md:3: .*the word "fault"/u);
  expect(readRunbookPage('~~~sh expect="no fault found"\nls\n~~~', "a.md").blocks).toMatchObject([{ kind: "step" }]);
});

it("points to a hidden fault, instead of reporting that there's none", () => {
  const file = "---\ntitle: Ours\n---\n## Alert\n\nDown.\n\n{#\n~~~sh fault\nx\n~~~\n#}\n";
  expect(() => parseIncidentFile(file, "a.md")).toThrow(/^a\.md:9: .*is in hidden text/u);
});

it("rejects a hidden block that's right below a tag, whatever its marker's case", () => {
  const file = `${playable}<div hidden>\n~~~Bash Fault Check\nfalse\n~~~\n</div>`;
  expect(() => parseIncidentFile(file, "a.md")).toThrow(/^a\.md:10: .*is in hidden text/u);
});

it("doesn't look for hidden text in front matter that readers never see", () => {
  expect(parseIncidentFile(`---\nnote: A stray <!-- mark\n---\n${playable}`, "a.md").fault).toBe("x");
});
