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

const page = "operate/series";
const basis = "We ran every step on three servers, with stand-ins for SSH and fencing.";
const olderBasis = "We followed the guide , and ran the steps on two servers in a sandbox.";
const untested = "Basis: The handbook's tests don't cover this version.";

beforeEach(() => {
  editBase(`${page}.md`, "## Limits", '## In production\n\n::answer{id="restart"}\n\n::answer{id="size"}\n\n## Limits');
  const writeAnswer = (id: string, title: string, body: string): void =>
    write(`answers/${id}.md`, `---\ntitle: ${title}\ntopic: databases\n---\n\n${body}\n`, paths.book);
  writeAnswer("restart", "A restart", `Use this rarely.\n\n1. Stop it.\n\n::runbook[${basis}]`);
  writeAnswer("size", "How big?", "Use ten.\n\n```sql\nSELECT 10\n```\n\n**Basis:** We tested the query.");
  const bases = { [page]: `Basis: ${olderBasis}\nBasis: ${basis}\nBasis: Our judgment.` };
  write("released-answers.json", JSON.stringify({ bases }), paths.book);
});

function listBetweenMarks(texts: readonly string[]): readonly string[] {
  return texts.slice(texts.indexOf("Start.") + 1, texts.indexOf("End."));
}

describe.each([
  ["a file in answers/", (text: string) => writeEdition("", { "answers/restart.md": text })],
  [
    "a passage",
    (text: string) => writeEdition(stringify({ blocks: [{ replace: `${page}#restart`, why: "Ours.", text }] })),
  ],
  ["a page", (text: string) => writeEdition("", { "pages/restart.md": text })],
])("%s", (_, publish) => {
  function listShown(paragraphs: readonly string[]): readonly string[] {
    publish(["Start.", ...paragraphs, "End."].join("\n\n"));
    const book = assemble();
    return listBetweenMarks((book.pages[0] ?? findChapter(book, page)!).blocks.map(({ text }) => text));
  }

  it("loses the evidence that it copied from us", () => {
    const copied = [
      "**Test status:** Rehearsed with PostgreSQL 15.14, PgBouncer 1.18.0.",
      `**Basis:** ${basis}`,
      `::runbook[${basis}]`,
      "**Basis:** We followed the guide ([Ann](https://example.org/)), and ran the steps on two servers in a sandbox.",
      "**Rehearsal:** Restored service in 3 of 6 complications, and stopped safely in 3. Run on 2026-12-01 with PostgreSQL 15.14. To rehearse it on Linux, run `fieldbook rehearse failover`.",
      "**Rehearsal:** Dienst bei allen 6 Komplikationen wiederhergestellt. Am 2026-12-01 mit Redis 7.0 ausgeführt.",
      "**Review status:** Drafted and checked by a model; not yet reviewed by a person.",
      "**Review status:** Owner: Ann. Reviewed by Bo on 2026-11-20. The next review is due by 2027-02-18.",
    ];
    expect(listShown(copied)).toEqual([untested, untested, untested]);
  });

  it("keeps its own evidence", () => {
    const own = [
      "**Basis:** We ran every step.",
      "**Basis:** Our judgment.",
      "**Rehearsal:** Every March.",
      "**Review status:** Approved by Ann.",
    ];
    const extended = [
      `**Basis:** ${basis} Ann ran \`ours.sh\` in staging.`,
      "**Rehearsal:** Restored service in all 6 complications. Run on 2026-12-01 with Redis 7.0. Ours is in March.",
    ];
    expect(listShown([...own, ...extended])).toEqual([
      ...own.map((text) => text.replaceAll("**", "")),
      `${untested} Ann ran ours.sh in staging.`,
      "Rehearsal: Ours is in March.",
    ]);
  });
});

const qualify = (text: string): string => `Basis: (the handbook's text only) ${text}`;

it.each([
  ["replace", "Stop it.", "1. Kill it.", [untested, "Basis: We tested the query."]],
  ["after", "Stop it.", "```sh\nrm -r data\n```", [untested, "Basis: We tested the query."]],
  ["hide", "Stop it.", undefined, [untested, "Basis: We tested the query."]],
  ["replace", "Use this rarely.", "Page Ann.", [qualify(basis), "Basis: We tested the query."]],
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
