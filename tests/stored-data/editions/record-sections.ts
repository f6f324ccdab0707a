/** Writes the files that tell an edition's overlay what earlier releases had. See `released-book.ts` in `content`. */
import { bookDir } from "@fieldbook/book/dir";
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { introductionId } from "../../../packages/content/src/editions/released-book.ts";

interface RecordedChapter {
  readonly id: string;
  readonly version: string;
  readonly markdown: string;
  readonly blocks: readonly { readonly id: string; readonly kind: string; readonly text: string }[];
}

/** Returns each chapter's releases by its ID, oldest first. */
function readChapters(): ReadonlyMap<string, readonly RecordedChapter[]> {
  const files = globSync(join(import.meta.dirname, "*.br")).toSorted((a, b) =>
    a.localeCompare(b, "en", { numeric: true }),
  );
  const chapters = files.flatMap((file) => {
    const book = JSON.parse(brotliDecompressSync(readFileSync(file)).toString()) as { chapters: RecordedChapter[] };
    return book.chapters.map((chapter) => ({ ...chapter, version: basename(file, ".json.br") }));
  });
  return Map.groupBy(chapters, ({ id }) => id);
}

/** Returns the block IDs under each heading. The newest release wins. */
function listSections(releases: readonly RecordedChapter[]): Record<string, string> {
  const headings = new Map<string, string>();
  for (const { blocks } of releases) {
    let heading = introductionId;
    for (const { id, kind } of blocks) {
      if (kind === "heading") heading = id;
      else if (kind !== "lens") headings.set(id, heading);
    }
  }
  const groups = [...Map.groupBy(headings.keys(), (id) => headings.get(id)!)];
  return Object.fromEntries(groups.map(([heading, ids]) => [heading, ids.join(" ")]));
}

/** Returns the releases that had each `###` section of "In production". */
function listAnswerReleases(releases: readonly RecordedChapter[]): Record<string, string> {
  const answers = releases.flatMap(({ version, markdown, blocks }) => {
    let isInProduction = false;
    return blocks.flatMap(({ id, kind, text }) => {
      if (kind !== "heading" || markdown.includes(`\n#### ${text}\n`)) return [];
      if (!markdown.includes(`\n## ${text}\n`)) return isInProduction ? { id, version } : [];
      isInProduction = id === "in-production";
      return [];
    });
  });
  const groups = [...Map.groupBy(answers, ({ id }) => id)];
  return Object.fromEntries(groups.map(([id, items]) => [id, items.map(({ version }) => version).join(" ")]));
}

/** Returns the last title of each of those sections. */
function listAnswerTitles(releases: readonly RecordedChapter[]): Record<string, string> {
  const answers = listAnswerReleases(releases);
  const headings = releases.flatMap(({ blocks }) => blocks).filter(({ id }) => Object.hasOwn(answers, id));
  return Object.fromEntries(headings.map(({ id, text }) => [id, text]));
}

function listBases(releases: readonly RecordedChapter[]): string {
  const texts = releases.flatMap(({ blocks }) => blocks.map(({ text }) => text));
  return [...new Set(texts.filter((text) => text.startsWith("Basis: ")))].join("\n");
}

/** Returns the tools that today's results name, and those that were recorded before. */
function listTools(): readonly string[] {
  const read = (file: string) =>
    JSON.parse(readFileSync(join(bookDir, file), "utf8")) as { with?: string[]; tools?: string[] };
  const current = globSync("tried/**/*.json", { cwd: bookDir }).flatMap((file) => read(file).with ?? []);
  const names = [...current, ...(read("released-answers.json").tools ?? [])].flatMap((item) => item.split(", "));
  return [...new Set(names)].toSorted();
}

export function recordSections(): void {
  const chapters = [...readChapters()];
  const mapChapters = (list: (releases: readonly RecordedChapter[]) => unknown): object =>
    Object.fromEntries(chapters.map(([id, releases]) => [id, list(releases)]));
  const write = (file: string, data: object): void =>
    writeFileSync(join(bookDir, file), `${JSON.stringify(data, null, 2)}\n`);
  write("released-sections.json", mapChapters(listSections));
  write("released-answers.json", {
    releases: mapChapters(listAnswerReleases),
    titles: mapChapters(listAnswerTitles),
    bases: mapChapters(listBases),
    tools: listTools(),
  });
}
