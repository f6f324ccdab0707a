import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { describeReview } from "../lifecycle/review-status.ts";
import {
  assemble,
  editBase,
  findChapter,
  listBlockTexts,
  paths,
  pin,
  useEdition,
  write,
  writeEdition,
} from "./edition.fixture.ts";

useEdition();

const company = "O'Hara Inc.";
const page = "operate/series";
const basis = "We ran every step on three servers, with stand-ins for SSH and fencing.";
const olderBasis = "We followed the guide , and ran the steps on two servers in a sandbox.";
const disclaimer = "We haven't tested these steps on any of our servers or clouds. They're our judgment.";
const nineWords = "We ran every step on one server by hand.";
const tenWords = "We ran every step on one small server by hand.";
const untested = "Basis: The handbook's tests don't cover this version.";

beforeEach(() => {
  editBase(`${page}.md`, "## Limits", '## In production\n\n::answer{id="restart"}\n\n::answer{id="size"}\n\n## Limits');
  const writeAnswer = (id: string, title: string, body: string): void =>
    write(`answers/${id}.md`, `---\ntitle: ${title}\ntopic: databases\n---\n\n${body}\n`, paths.book);
  writeAnswer("restart", "A restart", `Use this rarely.\n\n1. Stop it.\n\n::runbook[${basis}]`);
  writeAnswer("size", "How big?", "Use ten.\n\n```sql\nSELECT 10\n```\n\n**Basis:** We tested the query.");
  const released = [olderBasis, basis, "Our judgment.", disclaimer, nineWords, tenWords];
  const bases = { [page]: released.map((text) => `Basis: ${text}`).join("\n") };
  const tools = ["PostgreSQL 15.14", "PgBouncer 1.18.0", "Redis 7.0"];
  write("released-answers.json", JSON.stringify({ bases, tools }), paths.book);
});

const listRemovals = () => assemble().notices!.filter((notice) => notice.includes("left out"));

function listBetweenMarks(texts: readonly string[]): readonly string[] {
  return texts.slice(texts.indexOf("Start.") + 1, texts.indexOf("End."));
}

describe.each([
  ["a file in answers/", (text: string) => writeEdition(stringify({ company }), { "answers/restart.md": text })],
  [
    "a passage",
    (text: string) =>
      writeEdition(stringify({ company, blocks: [{ replace: `${page}#restart`, why: "Ours.", text }] })),
  ],
  ["a page", (text: string) => writeEdition(stringify({ company }), { "pages/restart.md": text })],
])("%s", (_, publish) => {
  function listShown(paragraphs: readonly string[]): readonly string[] {
    publish(["Start.", ...paragraphs, "End."].join("\n\n"));
    const book = assemble();
    return listBetweenMarks((book.pages[0] ?? findChapter(book, page)!).blocks.map(({ text }) => text));
  }

  it("loses the line that says who wrote our answer, unless the company has added to it", () => {
    const stock = "General advice from Fieldbook, drafted by an AI model.";
    const bylines = [
      stock,
      `${stock} ${company} hasn’t reviewed or changed it.`,
      `${stock} ${company} has changed it, but hasn’t recorded a review.`,
      `${stock} ${company} has changed it, and last reviewed its chapter on 2026-12-01.`,
    ];
    const own = [
      `${stock} Ask Ada before you follow it.`,
      `${stock} Never run step 3. ${company} has changed it, but hasn't recorded a review.`,
      `${stock} Never run step 3, since ${company} hasn’t reviewed or changed it.`,
    ];
    expect(listShown([...bylines, ...own])).toEqual(own);
    expect(listRemovals()).toHaveLength(bylines.length);
  });

  it("loses the evidence that it copied from us", () => {
    const copied = [
      "**Test status:** Rehearsed with PostgreSQL 15.14, PgBouncer 1.18.0.",
      `**Basis:** ${basis}`,
      `::runbook[${basis}]`,
      "**Basis:** We followed the guide ([Ann](https://example.org/)), and ran the steps on two servers in a sandbox.",
      "**Rehearsal:** Restored service in 3 of 6 complications, and stopped safely in 3. Run on 2026-12-01 with PostgreSQL 15.14. To rehearse it on Linux, run `fieldbook rehearse failover`.",
      "**Rehearsal:** Dienst bei allen 6 Komplikationen wiederhergestellt. Am 2026-12-01 mit Redis 7.0 ausgeführt.",
      "**Review status:** Drafted and checked by a model; not yet reviewed by a person.",
    ];
    expect(listShown(copied)).toEqual([untested, untested, untested]);
    expect(listRemovals()).toHaveLength(10);
    expect(assemble().warnings.filter(({ problem }) => !problem.includes("isn't pinned"))).toEqual([]);
  });

  it("loses our Basis however it's formatted", () => {
    const labels = ["Basis:", "**Basis**:", "> **Basis:**", "- **Basis:**", "Done.\n**Basis:**", "Done\nBasis:"];
    expect(listShown(labels.map((label) => `${label} ${basis}`))).toEqual([
      ...labels.slice(0, 4).map(() => untested),
      `Done.\n${untested}`,
      `Done\n${untested}`,
    ]);
  });

  it("keeps its own evidence, and sentences of ours that claim nothing", () => {
    const own = [
      basis,
      "**Basis:** We ran every step.",
      "**Basis:** Our judgment.",
      `**Basis:** ${disclaimer}`,
      "**Test status:** Rehearsed with the payments team in March, and step 4 failed.",
      "**Test status:** Rehearsed with PostgreSQL 16.2.",
      "**Test status:** Rehearsed with Redis 7.0, our staging cluster.",
      "**Test status:** No automated test.",
      "**Rehearsal:** Restored service in 12 minutes. Run on 2026-11-03 with the DBA team on staging.",
      "**Review status:** Owner: DBA team. Do not run this in production. Not yet reviewed by a person.",
      "**Review status:** Owner: Ann. Reviewed by Bo on 2026-11-20. The next review is due by 2027-02-18.",
    ];
    expect(listShown(own)).toEqual(own.map((text) => text.replaceAll("**", "")));
    expect(listRemovals()).toEqual([]);
  });

  it("keeps the sentences that it added to ours", () => {
    const extended = [
      `**Basis:** ${basis} Ann ran \`ours.sh\` in staging.`,
      "**Rehearsal:** Restored service in all 6 complications. Run on 2026-12-01 with Redis 7.0. Ours is in March.",
    ];
    expect(listShown(extended)).toEqual([`${untested} Ann ran ours.sh in staging.`, "Rehearsal: Ours is in March."]);
  });
});

it("names the file and line of each sentence that it leaves out", () => {
  const text = `Start.\n\n**Basis:** ${basis}\n`;
  writeEdition(stringify({ blocks: [{ after: `${page}#limits`, why: "Ours.", text: `**Basis:** ${basis}` }] }), {
    "answers/restart.md": text,
    "pages/ours.md": `# Ours\n\n${text}`,
  });
  const line =
    readFileSync(join(paths.dir, "edition.yaml"), "utf8")
      .split("\n")
      .findIndex((item) => item.includes("Basis")) + 1;
  expect(listRemovals()).toEqual(
    [`edition.yaml:${line}`, "answers/restart.md:3", "pages/ours.md:5"].map(
      (place) => `ours/${place}: This describes the handbook's text, not yours, so it's left out: ${basis}`,
    ),
  );
});

it.each([
  ["answers/restart.md", nineWords, untested],
  ["pages/ours.md", nineWords, `Basis: ${nineWords}`],
  ["pages/ours.md", tenWords, untested],
])("needs ten words to recognize a copy outside its chapter: %s with %j", (file, sentence, expected) => {
  writeEdition("", { [file]: `**Basis:** ${sentence}` });
  const book = assemble();
  const { blocks } = book.pages[0] ?? findChapter(book, page)!;
  expect(blocks.find(({ text }) => text.startsWith("Basis:"))!.text).toBe(expected);
});

const qualify = (text: string): string => `Basis: (the handbook's text only) ${text}`;

it.each([
  ["replace", "Stop it.", "1. Kill it.", [untested, "Basis: We tested the query."]],
  ["after", "Stop it.", "```sh\nrm -r data\n```", [untested, "Basis: We tested the query."]],
  ["hide", "Stop it.", undefined, [untested, "Basis: We tested the query."]],
  ["replace", "Use this rarely.", "Page Ann.", [untested, "Basis: We tested the query."]],
  ["replace", "SELECT 10", "```sql\nSELECT 5\n```", [`Basis: ${basis}`, untested]],
  ["replace", "Use ten.", "Use five.", [`Basis: ${basis}`, qualify("We tested the query.")]],
  ["after", "Use ten.", "Ask Ann.", [`Basis: ${basis}`, "Basis: We tested the query."]],
])("limits our Basis to our text after a %s entry on %j", (action, target, text, expected) => {
  writeEdition("");
  const { blocks } = findChapter(assemble(), page)!;
  const { id } = blocks.find((block) => block.text === target)!;
  writeEdition(stringify({ blocks: [{ [action]: `${page}#${id}`, why: "Ours.", text }] }));
  pin();
  expect(listBlockTexts(page).filter((item) => item.startsWith("Basis:"))).toEqual(expected);
  expect(findChapter(assemble(), page)!.blocks.at(-1)!.id).toBe(blocks.at(-1)!.id);
});

it("doesn't say that a model checked a chapter with an edition's text in it", () => {
  writeEdition("", { "answers/size.md": "Use five." });
  const chapter = { ...findChapter(assemble(), page)!, owner: undefined, review: undefined };
  expect(describeReview(chapter)).toBe("Not yet reviewed by a person.");
});

it("drops a byline with any name that the edition or its base goes by, and keeps one with another name", () => {
  const formatByline = (name: string): string =>
    `General advice from Fieldbook, drafted by an AI model. ${name} hasn’t reviewed or changed it.`;
  const team = join(paths.tmp, "team");
  const bylines = ["Acme", company, "Ada", "Globex"].map(formatByline);
  writeEdition(stringify({ company }));
  write("edition.yaml", "title: Team\nowner: Ada\nbase: ours\n", team);
  write("pages/restart.md", ["Start.", ...bylines, "End."].join("\n\n"), team);
  expect(listBetweenMarks(assemble(team).pages[0]!.blocks.map(({ text }) => text))).toEqual([formatByline("Globex")]);
});
