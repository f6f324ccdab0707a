import { claims } from "@fieldbook/book";
import { bookDir } from "@fieldbook/book/dir";
import { assembleBook, listAnswerPages, pinEdition } from "@fieldbook/content";
import { keyedRandom } from "@fieldbook/kernel";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { stringify } from "yaml";
import { pinnedNode, repoPath } from "../../tools/shared/paths.mjs";
import { runProgram } from "../../tools/shared/run-program.mjs";
import { buildEnvironment, buildSiteIfStale, siteDir } from "../../tools/serving/site.mjs";

const seed = Number(process.env["SEED"] ?? 1);
const book = assembleBook(bookDir, claims);
const chapters = book.parts.flatMap((part) => part.chapters);

const listFiles = (site: string): readonly string[] =>
  fs
    .globSync("**", { cwd: site })
    .filter((file) => fs.statSync(join(site, file)).isFile())
    .toSorted();

const read = (site: string, file: string): string => fs.readFileSync(join(site, file), "utf8");

/** Returns words that only this passage has, and that no format escapes or marks up. */
function findPhrase(text: string, markdown: string, searchIndex: string): string | undefined {
  return text
    .match(/(?:[a-z]+ ){7}/g)
    ?.find((words) => markdown.split(words).length === 2 && searchIndex.includes(words));
}

/** Writes a random edition, and returns a phrase from each passage that it hides or replaces. */
function writeEdition(dir: string, version: number): readonly string[] {
  const random = keyedRandom(seed);
  let draws = 0;
  const pick = <Item>(items: readonly Item[]): Item => items[random.below(items.length, version, (draws += 1))]!;
  const markdown = chapters.map(({ id }) => read(siteDir, `${id}.md`)).join("");
  const searchIndex = fs
    .globSync("search-index/*", { cwd: siteDir })
    .map((file) => read(siteDir, file))
    .join("");
  const phrases: string[] = [];
  let unused = listAnswerPages(book);
  /** Picks an answer and one of its paragraphs, from a different chapter each time. */
  const take = (candidates = unused): { page: string; chapter: string; answer: string; paragraph: string } => {
    const { id, chapter, heading, body } = pick(candidates);
    const block = pick(body);
    const phrase = block.kind === "paragraph" ? findPhrase(block.text, markdown, searchIndex) : undefined;
    if (phrase === undefined) return take(candidates);
    phrases.push(phrase);
    unused = unused.filter((page) => page.chapter !== chapter);
    return {
      page: id,
      chapter: chapter.id,
      answer: `${chapter.id}#${heading.id}`,
      paragraph: `${chapter.id}#${block.id}`,
    };
  };
  // In edition.yaml, only a question's ID stands for its whole section.
  const takeQuestion = (): string => take(unused.filter(({ heading }) => heading.text.endsWith("?"))).answer;
  const [why, text] = ["We differ.", `Ask team ${version}.`];
  const [replacedChapter, term] = [take().chapter, pick(pick(chapters.filter(({ terms }) => terms.length > 0)).terms)];
  const plan = {
    title: `Handbook ${version}`,
    company: `Company ${version}`,
    owner: "Platform",
    base: "fieldbook",
    logo: "logo.svg",
    pages: [
      { hide: take().chapter, why },
      { replace: replacedChapter, why },
    ],
    blocks: [
      { hide: takeQuestion(), why },
      { hide: take().paragraph, why },
      { replace: takeQuestion(), why, text },
      { replace: take().paragraph, why, text },
    ],
    terms: [{ replace: term, why }],
    course: { why, tracks: { start: { title: "First week", steps: [{ page: "unchanged" }, { page: "edited" }] } } },
  };
  const svg = `<svg xmlns="http://www.w3.org/2000/svg"><circle r="${version}"/></svg>`;
  const files = {
    "edition.yaml": stringify(plan),
    "glossary.yaml": stringify({ [term]: { term, definition: text } }),
    "logo.svg": svg,
    [`${take().page}.md`]: text,
    [`pages/${replacedChapter}.md`]: `# Our chapter\n\n${text}\n`,
    "pages/edited.md": `# Edited\n\n## Step ${version}\n\nSee [this](/${pick(unused).chapter.id}/).\n\n::claim{id="${pick(claims).id}"}\n`,
    // Its source stays the same, but its image changes and its link breaks.
    "pages/unchanged.md": "# Unchanged\n\n[Start](edited.md#step-1) ![Map](map.svg)\n",
    "pages/map.svg": svg,
    "pages/warnings.md":
      "# Warnings\n\n<script>run()</script>\n\n{% include a %}\n\n| A |\n| - |\n| one | dropped cell |\n",
  };
  fs.rmSync(dir, { recursive: true, force: true });
  for (const [file, content] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(dir, file)), { recursive: true });
    fs.writeFileSync(join(dir, file), content);
  }
  pinEdition(dir, { bookDir, claims });
  return phrases;
}

/** These show the original on purpose: the notes under an override, the list of overrides, and the book's history. */
const omitOriginals = (file: string, text: string): string =>
  /^(?:edition|versions)\//.test(file) ? "" : text.replaceAll(/<details class="edition-note".*?<\/details>/gs, "");

it(
  `builds an edition from stored results exactly as a full render does (SEED=${seed})`,
  { timeout: 900_000 },
  async () => {
    await buildSiteIfStale({ quietly: true });
    const root = fs.mkdtempSync(join(tmpdir(), "fieldbook-reused-"));
    onTestFinished(() => fs.rmSync(root, { recursive: true }));
    const edition = join(root, "ours");
    const build = async (name: string, ...flags: string[]) => {
      const site = join(root, name);
      const args = [repoPath("packages/site/src/build/builder/main.ts"), site, ...flags];
      const { exitCode, output } = await runProgram(pinnedNode, args, {
        env: { ...buildEnvironment(), FIELDBOOK_EDITION: edition },
      });
      expect(exitCode, output).toBe(0);
      return { site, output, files: listFiles(site) };
    };

    // The second edition can get a wrong result from the stock site or from the first edition.
    writeEdition(edition, 1);
    const previous = await build("previous");
    const phrases = writeEdition(edition, 2);
    const reused = await build("reused", "--reuse", previous.site);
    const full = await build("full", "--full");

    // A build only stores what the stock site lacks, so this fails if it ignored the stock results. A stock site
    // that `npm start` built has none.
    const hasStoredScripts = (site: string): boolean => fs.globSync(".results/*/scripts", { cwd: site }).length > 0;
    expect(hasStoredScripts(reused.site)).toBe(!hasStoredScripts(siteDir));
    expect(full.output).toContain("warnings.md:3: warning");
    expect(reused.output).toBe(full.output);
    expect(reused.files).toEqual(full.files);
    const isDifferent = (file: string): boolean =>
      !fs.readFileSync(join(reused.site, file)).equals(fs.readFileSync(join(full.site, file)));
    expect(full.files.filter(isDifferent)).toEqual([]);

    const returned = reused.files
      .filter((file) => /\.(?:html|md|txt|json)$/.test(file))
      .flatMap((file) => {
        const text = omitOriginals(file, read(reused.site, file));
        return phrases.filter((phrase) => text.includes(phrase)).map((phrase) => `${file}: ${phrase}`);
      });
    expect(returned).toEqual([]);
  },
);
