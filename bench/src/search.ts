// node bench/src/search.ts [FILE]: counts the questions for which search finds a usable section. See ../README.md.
//
// A model that hadn't seen the handbook collected the questions from search excerpts of GitHub, Q&A sites, and forums,
// with a fixed quota for each kind, and reworded each as one sentence. The file names each question's usable sections,
// so a change in ranking needs no new grades. New or edited sections do.
import { findRenamedId, isWeakMatch, listSearchEntries, SectionSearch } from "@fieldbook/content/browser";
import { buildMarkdownPages, readManuals, readSiteBook } from "@fieldbook/site/book-text";
import { readFileSync } from "node:fs";
import { repoPath } from "../../tools/shared/paths.mjs";

const columns = ["id", "kind", "question", "url", "usable"];
const file = process.argv[2] ?? repoPath("bench", "search-questions.tsv");

function fail(line: number, problem: string): never {
  process.stderr.write(`${file}:${line}: ${problem}\n`);
  process.exit(2);
}

const [header = "", ...lines] = readFileSync(file, "utf8").trim().split(/\r?\n/);
if (header !== columns.join("\t")) fail(1, `Expected the tab-separated columns ${columns.join(", ")}.`);

const pages = buildMarkdownPages(await readSiteBook(), readManuals());
const entries = listSearchEntries(pages);
const search = SectionSearch.fromEntries(entries);

function resolveSection(id: string, line: number): string {
  const [page = "", anchor = ""] = id.split("#");
  const renamed = findRenamedId(pages.get(page) ?? "", anchor);
  const current = renamed === undefined ? id : `${page}#${renamed}`;
  if (!entries.some((entry) => entry.id === current)) fail(line, `There's no section ${id}. Replace or remove it.`);
  return current;
}

const rows = lines.map((line, index) => {
  const [id = "", , question = "", , labels = ""] = line.split("\t").map((cell) => cell.trim());
  if (question === "") fail(index + 2, "The question is missing. Put it in the third column.");
  const usable = (labels.match(/\S+/g) ?? []).map((label) => resolveSection(label, index + 2));
  const hits = search.search(question);
  const top = hits.slice(0, 3).map(({ entry }) => entry.id);
  const rank = top.findIndex((hit) => usable.includes(hit));
  return { id, question, top, rank, isCovered: usable.length > 0, isWeak: isWeakMatch(hits) };
});

function report(label: string, group: typeof rows, counts: (row: (typeof rows)[number]) => boolean): void {
  process.stdout.write(`${label}: ${group.filter(counts).length} of ${group.length}\n`);
}

const uncovered = rows.filter(({ isCovered }) => !isCovered);
const found = rows.filter(({ rank }) => rank >= 0);
report("The handbook has a usable section", rows, ({ isCovered }) => isCovered);
report("One is in the top three", rows, ({ rank }) => rank >= 0);
report("One is first", rows, ({ rank }) => rank === 0);
report("Weak-match notice when there's none", uncovered, ({ isWeak }) => isWeak);
report("Weak-match notice despite a usable hit", found, ({ isWeak }) => isWeak);
for (const { id, question, top, rank } of rows)
  if (rank < 0) process.stdout.write(`${id}\t${question}\t${top.join(" ")}\n`);
