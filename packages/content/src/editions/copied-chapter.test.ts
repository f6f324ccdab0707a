import { join } from "node:path";
import { beforeEach, expect, it } from "vitest";
import { listAnswerPages } from "../answers/answer-pages.ts";
import { assemble, editBase, paths, useEdition, write, writeEdition } from "./edition.fixture.ts";

useEdition();

const include = '## In production\n\n::answer{id="how-many"}\n\n';
const replacePage = "pages:\n  - { replace: operate/series, why: Ours. }\n";

const readAnswer = (dir?: string) => listAnswerPages(assemble(dir))[0]!.body;

function writeAnswer(lastParagraph: string): void {
  const text = `---\ntitle: How many?\ntopic: databases\n---\n\nUse three.\n\n${lastParagraph}\n`;
  write("answers/how-many.md", text, paths.book);
}

/** An unpinned entry that was written before the handbook corrected its block. */
let replaceBlock: string;

beforeEach(() => {
  editBase("operate/series.md", "## Limits", `${include}## Limits`);
  writeEdition("");
  writeAnswer("Two is fine.");
  const releasedId = readAnswer()[1]!.id;
  writeAnswer("Never use two.");
  editBase("operate/series.md", "ring:", `formerly: { ${releasedId}: ${readAnswer()[1]!.id} }\nring:`);
  replaceBlock = `blocks:\n  - { replace: "operate/series#${releasedId}", why: Ours., text: Ask Ada. }\n`;
  write("pages/operate/series.md", `---\ntitle: Ours\n---\n\n${include}`);
});

it("follows a corrected block into a copy of its chapter that predates the correction", () => {
  writeEdition(replacePage + replaceBlock);
  expect(readAnswer().map(({ text }) => text)).toEqual(["Use three.", "Ask Ada."]);
});

it("follows a corrected block into a base edition's copy of its chapter", () => {
  writeEdition(replacePage);
  const team = join(paths.tmp, "team");
  write("edition.yaml", `title: Team\nowner: Ada\nbase: ours\n${replaceBlock}`, team);
  expect(readAnswer(team).map(({ text }) => text)).toEqual(["Use three.", "Ask Ada."]);
});
