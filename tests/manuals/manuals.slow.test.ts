/** Checks that everything the manuals refer to exists, and that the guides have the agreed shape. */
import { claims } from "@fieldbook/book";
import { puzzles } from "@fieldbook/book/puzzles";
import { assembleBook } from "@fieldbook/content";
import { findRenamedId, splitMarkdown } from "@fieldbook/content/browser";
import { readManuals } from "@fieldbook/site/book-text";
import { existsSync, globSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { expect, it } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import { buildProgram, listCommands } from "../../packages/cli/src/command-line.ts";
import { runFieldbook } from "../../packages/cli/src/fieldbook.fixture.ts";
import { commands } from "../../packages/cli/src/program.ts";
import { buildManualRedirects } from "../../packages/site/src/build/pages/manual-redirects.ts";
import { repoPath, root } from "../../tools/shared/paths.mjs";
import { sourceFiles } from "../../tools/shared/source-files.mjs";

const read = (file: string): string => readFileSync(repoPath(file), "utf8");
const packageFiles = "packages/cli/package-files";
const files = globSync(["*.md", "docs/*/*.md", "bench/README.md", `${packageFiles}/*.md`], { cwd: root });
const guides = files.filter((file) => file.startsWith("docs/guides/"));
const chapters = assembleBook(repoPath("book"), claims).parts.flatMap((part) => part.chapters);
const bookIds = new Set(
  chapters.flatMap(({ id, blocks }) => {
    const checks = blocks.flatMap((block) => (block.kind === "lens" ? block.checks : []));
    return [id, ...[...blocks, ...checks].map((part) => `${id}#${part.id}`)];
  }),
);

/** The chapters and claims that the examples have the reader create. */
const createdIds = new Set(["physics/elections", "operate/two-regions", "two-leaders"]);

/** Lists the matches that are invalid, with their files. */
const findInvalid = (pattern: RegExp, isValid: (match: string, file: string) => boolean, inFiles = files): string[] =>
  inFiles.flatMap((file) =>
    (read(file).match(pattern) ?? []).filter((match) => !isValid(match, file)).map((match) => `${file}: ${match}`),
  );

/** Each page's sections, parsed once. */
const sections = new Map<string, ReturnType<typeof splitMarkdown>>();

/** Whether a file exists, and the anchor after it too. */
function exists(target: string): boolean {
  const [file = "", anchor] = target.split("#");
  if (!existsSync(repoPath(file))) return false;
  if (anchor === undefined || !file.endsWith(".md")) return true;
  if (file.startsWith("book/")) return bookIds.has(`${file.slice("book/".length, -".md".length)}#${anchor}`);
  if (!sections.has(file)) sections.set(file, splitMarkdown("docs/page", read(file)));
  return sections.get(file)!.some(({ id }) => id === `docs/page#${anchor}`);
}

it("every link leads to a file and a heading", () => {
  const isValid = (match: string, file: string): boolean => {
    if (match.startsWith("`")) return true;
    if (match.startsWith("#")) return exists(file + match);
    // The package's files end up at its root, next to the generated llms.txt.
    const isInPackage = file.startsWith(packageFiles) && (match === "llms.txt" || exists(match));
    return isInPackage || exists(posix.join(posix.dirname(file), match));
  };
  // Code is matched too, to skip the links in it.
  expect(findInvalid(/(`{3,}).*?\1|`[^`\n]*`|(?<=\]\()[^):\s]+(?=\))/gs, isValid)).toEqual([]);
});

it("every manual that the code, the book, or the skill file names exists", () => {
  const sources = sourceFiles().filter((file) => /(?<!\.test)\.(?:ts|mjs|yaml|md)$/.test(file));
  const isValid = (match: string): boolean => exists(match.replace(/(?:\.md|\/)?(#|$)/, ".md$1"));
  const pattern = /(?<![\w.-]\/)docs\/(?:guides|reference|hosting|contributing)\/[\w-]+(?:\.md|\/)?(?:#[\w-]+)?/g;
  expect(findInvalid(pattern, isValid, sources)).toEqual([]);
});

// With two downloads, `fieldbook-*.tgz` lists 0.10.0 before 0.9.0, and npm installs the last one.
it("every tarball's name has this version or a placeholder, and no wildcard", () => {
  const names = new Set([`fieldbook-${manifest.version}.tgz`, "fieldbook-VERSION.tgz"]);
  expect(findInvalid(/fieldbook-[\w.*]*\.tgz/g, (name) => names.has(name))).toEqual([]);
});

it("every chapter, block, and checklist ID exists", () => {
  const parts = [...new Set(chapters.map(({ id }) => id.split("/")[0]))].join("|");
  const pattern = new RegExp(`(?<![\\w/-])(?:${parts})/[a-z-]+(?:#[\\w-]+)?(?![\\w/-])`, "g");
  expect(findInvalid(pattern, (id) => bookIds.has(id) || createdIds.has(id))).toEqual([]);
});

it("every claim and puzzle ID exists", () => {
  const pattern =
    /(?<=claim="|claim\{id="|picture="|\bclaim: |claims: \[(?:[\w-]+, )*|verify (?:-- )?|\/c\/)[a-z0-9]+(?:-[a-z0-9]+)+/g;
  const ids = new Set([
    ...createdIds,
    ...claims.map(({ id }) => id),
    ...Object.keys(puzzles).map((id) => `puzzle-${id}`),
  ]);
  expect(findInvalid(pattern, (id) => ids.has(id))).toEqual([]);
});

it("every command and flag exists", async () => {
  const silent = { out: () => undefined, err: () => undefined, interactive: false };
  const all = listCommands(await buildProgram(commands, () => true, silent, { code: 0, usageError: 2 }, {}));
  const isValid = (line: string): boolean => {
    if (line === "help --all") return true;
    const chain = all.filter(({ path }) => `${line} `.startsWith(`${path} `));
    const known = [
      "--help",
      ...chain.flatMap(({ command }) => command.options.flatMap(({ long, short }) => [long, short])),
    ];
    const flags =
      line
        .replaceAll(/\$\(.*?\)/g, "")
        .split(" -- ")[0]!
        .match(/(?<= )--?[a-z][\w-]*/g) ?? [];
    return chain.length > 0 && flags.every((flag) => known.includes(flag));
  };
  expect(findInvalid(/(?<=(?:^|`|=\S+ |npx --no-install )fieldbook )[a-z](?:\\\n|[^\n`#|&])*/gm, isValid)).toEqual([]);
});

it("every page and anchor from 0.2.0 redirects to one that exists", () => {
  const redirects = buildManualRedirects(readManuals());
  const released = JSON.parse(read("tests/stored-data/ids/anchors.json")) as Record<string, string>;
  const broken = Object.entries(released).flatMap(([page, anchors]) =>
    ["", ...anchors.split(" ")].flatMap((anchor) => {
      const link = new RegExp(`<a ${anchor === "" ? "" : `id="${anchor}" `}href="\\.\\./([^"#]+)/([^"]*)"`);
      const match = link.exec(redirects[`docs/${page}/index.html`] ?? "");
      return match !== null && exists(`docs/${match[1]}.md${match[2]}`) ? [] : [`${page}#${anchor}`];
    }),
  );
  expect(broken).toEqual([]);
});

it("every heading in 0.9.0's user manuals still exists, or has a Renamed comment", () => {
  const released = JSON.parse(read("tests/stored-data/ids/manual-anchors.json")) as Record<string, string>;
  const missing = Object.entries(released).flatMap(([file, anchors]) =>
    (anchors.match(/\S+/g) ?? [])
      .filter((anchor) => !exists(`${file}#${anchor}`) && findRenamedId(read(file), anchor) === undefined)
      .map((anchor) => `${file}#${anchor}`),
  );
  expect(missing).toEqual([]);
});

it("a former page still redirects a heading that was renamed after the page moved", () => {
  const page = buildManualRedirects(readManuals())["docs/faults/index.html"];
  expect(page).toContain('<a id="unknown-results" href="../reference/faults/#the-catalog"');
});

it.each(guides)("%s is named after its tool and has at most 1,500 words", (file) => {
  expect([...Object.keys(commands), "playground", "sim"]).toContain(posix.basename(file, ".md").split("-")[0]);
  expect(
    read(file)
      .split(/\s+/)
      .filter((word) => /\w/.test(word)).length,
  ).toBeLessThanOrEqual(1_500);
});

it.each(["check", "campaign"])("the first example in the %s guide prints what it shows", async (name) => {
  const [, line = "", shown = ""] = /```sh\nfieldbook (.*?)\n```\n\n```text\n(.*?)```/s.exec(
    read(`docs/guides/${name}.md`),
  )!;
  const { out } = await runFieldbook(...line.split(" ").map((arg) => (arg.startsWith("docs/") ? repoPath(arg) : arg)));
  for (const part of shown.split("…")) expect(out).toContain(part);
});

it("the architecture page places every package", () => {
  const page = read("docs/contributing/architecture.md");
  const packages = globSync("{*,*/*}/package.json", { cwd: repoPath("packages") }).map((file) =>
    posix.basename(posix.dirname(file)),
  );
  expect(packages.filter((name) => name !== "cli" && !page.includes(`| \`${name}\``))).toEqual([]);
});

it("the docs guide quotes the package's AGENTS.md snippet", () => {
  expect(read("docs/guides/docs.md")).toContain(read(`${packageFiles}/AGENTS-snippet.md`));
});
