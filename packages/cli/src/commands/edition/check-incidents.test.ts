import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";
import { checkIncidents } from "./check-incidents.ts";

const { dir, writeTempFile } = useTempDir();
const block = (marks: string, code = "true"): string => `~~~sh fault ${marks}\n${code}\n~~~\n\n`;
/** The first block's fence is on line 5. */
const incident = (...blocks: string[]): string => `## Alert\n\nDown.\n\n${blocks.join("")}`;
let count = 0;

const docs = { title: "Ours", pages: new Map([["physics/time", "# Time\n\n## Clocks\n\nThey drift.\n"]]) };

function check(markdown: string, renderDocs = () => docs) {
  const edition = `ours-${count++}`;
  writeTempFile(`${edition}/edition.yaml`, "title: Ours\nowner: Us\nbase: fieldbook\n");
  const path = writeTempFile(`${edition}/pages/a.md`, markdown);
  return { path, ...checkIncidents(join(dir, edition), renderDocs) };
}

it.each([
  [incident(block("on=gateway")), 5, `A fault can't run on "gateway"`],
  [block(""), 1, "There's no alert"],
  [incident(block("setup")), 1, "There's no fault to run"],
  [incident("    ```sh fault\n    false\n    ```"), 5, "isn't read as a code block"],
  [incident("```sql fault\nSELECT 1\n```"), 5, "isn't one of an incident's blocks"],
  [incident("{#\n", block(""), "#}\n"), 6, "is in hidden text"],
  [incident("%%\n", block("check"), "%%\n", block("")), 5, "none of the file's blocks can run"],
  [incident(block("", "true\nif then (")), 7, "The fault block has a syntax error"],
  [incident(block("", "if true; then")).replaceAll("\n", "\r\n"), 6, "The fault block has a syntax error"],
  [incident(block("check", "cat <<END\na"), block("")), 7, "The check block has a syntax error"],
  [incident(block("on=ours"), block("setup"), block("request", "(")), 14, "The request block has a syntax error"],
  [incident(block("on=ours"), block("setup"), block("request"), block("stored", "fi")), 18, "The stored block has"],
  [incident(block("on=ours files=missing"), block("setup"), block("request")), 5, "missing"],
])("reports what rehearse rejects: %j", async (markdown, line, problem) => {
  const { path, warnings } = check(markdown);
  expect(warnings).toMatchObject([{ line, problem: expect.stringContaining(problem) as string }]);
  expect(warnings[0]!.path).toMatch(/^ours-\d+\/pages\/a\.md$/u);
  const { code, err } = await runFieldbook("rehearse", path);
  expect([code, err]).toEqual([2, expect.stringMatching(new RegExp(`a\\.md:${line}: .*${problem}`, "u"))]);
});

it("reports each block's error", () => {
  const { warnings } = check(incident(block("", "fi"), block("setup", "done")));
  expect(warnings.map(({ line }) => line)).toEqual([6, 10]);
});

it.each([
  incident(block("", "cat > a <<END\nA fault's here-document can run to the end.")),
  incident(block("", "shopt -s extglob\nrm !(a)")),
  `Write this:\n\n\`\`\`\`md\n${block("on=gateway")}\`\`\`\`\n`,
  `<!--\n${block("on=gateway")}-->\n`,
  incident("!!! note\n\n    ```sh fault\n    false\n    ```"),
  '```sh expect="no fault found"\nfsck\n```\n',
  `---\ndraft: true\n---\n${block("")}`,
])("accepts %j", (markdown) => {
  expect(check(markdown).warnings).toEqual([]);
});

it("points out a check that's commented out", async () => {
  const { path, warnings, notices } = check(incident(block(""), "<!--\n", block("check"), "-->\n"));
  expect([warnings, notices]).toEqual([[], [expect.stringMatching(/a\.md:10: .*is commented out/u)]]);
  expect((await runFieldbook("rehearse", path, "--runbook", "missing.md")).err).toMatch(
    /a\.md:10: .*is commented out/u,
  );
});

it.each([
  ["physics/time", 0],
  ["physics/time#clocks", 0],
  ["physics/time#watches", 1],
  ["physics/space", 1],
  ["clocks", 1],
])("checks lesson=%s", (lesson, problems) => {
  const warning = { line: 5, problem: `lesson= names "${lesson}", but there's no such page or section.` };
  expect(check(incident(block(`lesson=${lesson}`))).warnings).toMatchObject(problems === 0 ? [] : [warning]);
});

it("doesn't render the pages unless an incident names a lesson", () => {
  expect(check(incident(block("")), () => expect.unreachable()).warnings).toEqual([]);
});

it("never runs a block", () => {
  const marker = join(dir, "ran");
  const code = `touch ${marker}; echo $(touch ${marker}) > ${marker}`;
  expect(check(incident(block("", code), block("setup", code), block("check", code))).warnings).toEqual([]);
  expect(existsSync(marker)).toBe(false);
});
