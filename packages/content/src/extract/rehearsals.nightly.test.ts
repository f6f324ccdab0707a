import { beforeEach, expect, it } from "vitest";
import { stringify } from "yaml";
import {
  assemble,
  editBase,
  findChapter,
  paths,
  pin,
  useEdition,
  write,
  writeEdition,
} from "../editions/edition.fixture.ts";
import { readMarkdown } from "../parse/markdown.ts";
import { listRehearsals } from "./rehearsals.ts";
import { computeStepsDigest, parseRunbookSteps } from "./runbook-steps.ts";

useEdition();

const page = "operate/series";
const sh = (code: string, meta = ""): string => `\`\`\`sh${meta}\n${code}\n\`\`\``;
const basis = '::runbook[We ran it.]{rehearsal="outage"}';
const runbook = [
  "Use this in an outage.",
  sh("HOST=db1", " settings"),
  "**1. Look** first.",
  sh("look"),
  "**Expect** `down`. Otherwise, stop.",
  "**2. Restart** it.",
  sh("restart"),
  basis,
].join("\n\n");

beforeEach(() => {
  editBase(`${page}.md`, "## Limits", `## In production\n\n### An outage\n\n${runbook}\n\n## Limits`);
  const digest = computeStepsDigest(parseRunbookSteps(readMarkdown(runbook).children));
  write("tried/rehearsals/outage.json", JSON.stringify({ of: digest }), paths.book);
  writeEdition("");
});

const read = () => listRehearsals(paths.book, findChapter(assemble(), page)!)[0]!;

const readBasis = () => findChapter(assemble(), page)!.blocks.find(({ id }) => id === read().basisId)!.text;

function override(action: string, start: string, text?: string): void {
  const { id } = findChapter(assemble(), page)!.blocks.find((block) => block.text.startsWith(start))!;
  writeEdition(stringify({ blocks: [{ [action]: `${page}#${id}`, why: "Ours.", text }] }));
  pin();
}

it.each([
  ["fills in the settings", "replace", "HOST=", sh("HOST=ours", " settings")],
  ["adds a note", "after", "Use this", "Tell support."],
])("keeps the result when an edition %s", (_, action, start, text) => {
  override(action, start, text);
  const { title, settings, steps, result } = read();
  expect([title, settings.length, steps.map(({ code }) => code)]).toEqual(["An outage", 1, ["look", "restart"]]);
  expect(result).toBeDefined();
  expect(readBasis()).toBe(action === "after" ? "Basis: We ran it." : "Basis: (the handbook's text only) We ran it.");
});

it.each([
  ["replaces the introduction", "replace", "Use this", "Page the DBA."],
  ["hides the introduction", "hide", "Use this", undefined],
  ["changes a step", "replace", "restart", sh("restart --force")],
  ["rewrites a step's instruction", "replace", "1. Look", "**1. Skip this** if it's late."],
  ["removes a step's instruction", "hide", "1. Look", undefined],
  ["changes what to do when a step fails", "replace", "Expect", "**Expect** `down`. Otherwise, go on."],
  ["removes a step", "hide", "restart", undefined],
  ["adds a step", "after", "restart", `**3. Clean up.**\n\n${sh("clean")}`],
  ["adds a step in a list", "after", "restart", "- Then:\n\n  ```sh\n  clean\n  ```"],
  ["adds a step in another language", "after", "restart", "```sql\nDROP TABLE orders;\n```"],
  ["adds a step without a block", "after", "Expect", "**1b. Delete the WAL** by hand."],
  ["adds a numbered list", "after", "restart", "1. Delete the WAL."],
  ["changes an Expect span", "replace", "Expect", "**Expect** `up`. Otherwise, stop."],
  ["removes an Expect span", "hide", "Expect", undefined],
  ["adds an Expect span", "after", "restart", "**Expect** `started`."],
  ["adds a second Expect paragraph", "after", "Expect", "**Expect** `ours`."],
])("drops the result when an edition %s", (_, action, start, text) => {
  override(action, start, text);
  expect(read()).toMatchObject({ exists: true, result: undefined });
  expect(readBasis()).toBe("Basis: The handbook's tests don't cover this version.");
});

it("never takes a worked solution's result for the page's, and drops it when an edition changes a step", () => {
  const stored = { of: "solution", isWorkedSolution: true };
  write("tried/rehearsals/outage.json", JSON.stringify(stored), paths.book);
  expect(read()).toMatchObject({ steps: [], result: undefined, solutionResult: stored });
  override("replace", "restart", sh("restart --force"));
  expect(read()).toMatchObject({ exists: true, result: undefined, solutionResult: undefined });
});

it.each(["missing", "constructor"])("has no result for the unknown rehearsal %s", (name) => {
  override("replace", "Basis:", basis.replace("outage", name));
  expect(read()).toMatchObject({ name, exists: false, result: undefined });
});

it.each([basis, runbook])("has no result on a company's own page (%#)", (text) => {
  write("pages/ours.md", `# Ours\n\n## An outage\n\n${text}\n`);
  const [ours] = assemble().pages;
  expect(listRehearsals(paths.book, ours!)).toMatchObject([{ name: "outage", result: undefined }]);
  expect(read().result).toBeDefined();
});
