/** Publishes random edits as the server does, and requires the same bytes as a full build. */
import { requireGit } from "@fieldbook/processes/git";
import { EditorProcess, findEdits } from "@fieldbook/site/builder";
import fc from "fast-check";
import * as fs from "node:fs";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { useTempDir } from "../../fieldbook.fixture.ts";
import { getBuilderEnvironment, runBuilder } from "../edition/build-pages.ts";
import { starterFiles } from "../edition/starter-files.ts";
import { snapshotEdition } from "./build-inputs.ts";

const { dir } = useTempDir();
const sample = join(import.meta.dirname, "../../../../../editions/beacon-wireless");

const plan = `title: Ours
company: Acme
owner: Platform
base: beacon-wireless
course:
  why: We're on call.
  tracks:
    first-week: { title: First week, steps: [{ page: runbooks/drain }, { rehearsal: postmortems/playable }] }
  meeting: [{ replace: retries, brief: robust/caching, check: checked }]
`;

const files = {
  ...starterFiles,
  "edition.yaml": plan,
  "pages/runbooks/drain.md":
    "---\nowner: Ada\n---\n# Drain\n\nStart with [overload](/robust/overload/).\n\n## Steps\n\nStop it.\n",
  "pages/runbooks/Fail Over.md":
    "# Fail over\n\nFirst [drain](drain.md#steps) it.\n\n![Errors](a.png)\n\nSee [why](/robust/overload/).\n",
  "pages/checked.md": "# Checked\n\n**Check:** It comes back.\n",
  "pages/claims.md":
    '# Claims\n\nUse :term[backoff]{key="back-off"} here.\n\n::claim{id="the-quickest-server-is-broken"}\n',
  "pages/own-numbers.md": "# Own numbers\n\nThis one has ours.\n\n::claim{id=dip-with-naive-retries}\n",
  "pages/links.md":
    "# Links\n\nRead [this](/robust/overload/#the-database-is-slow-or-at-100-cpu-what-do-i-do-now) and [that](gone.md).\n",
  "pages/runbooks/a.png": "A",
  "pages/runbooks/b.png": "B",
};

const append = (added: string) => (text: string, word: string) => `${text}\n${added.replace("WORD", word)}\n`;
const changeWord = (text: string, word: string): string =>
  text.replace(/^(?:\*\*Check:\*\*|[A-Z][a-z]+) /m, `$&${word} `);

const changes: readonly ((text: string, word: string) => string)[] = [
  ...Array.from({ length: 6 }, () => changeWord),
  append("A paragraph about WORD."),
  append("```sh\nrestart WORD\n```"),
  append("<!-- WORD is private -->"),
  append("Words ".repeat(1_200)),
  append("## About WORD"),
  append("[WORD](/physics/replication/)"),
  append("[WORD](/pages/runbooks/drain/#steps)"),
  append("[WORD](missing.md)"),
  append("![WORD](/runbooks/b.png)"),
  append("```mermaid\ngraph LR\n```"),
  (text, word) => text.replace(/^# /m, `# ${word} `),
  (text) => `---\ndraft: true\n---\n${text}`,
  (text) => text.replace(/\n\n.+\n$/, "\n"),
  (text) => text.replace("LOCK TABLE", "LOCK"),
];

const edit = fc.record({
  file: fc.constantFrom(...Object.keys(files).filter((file) => file.startsWith("pages/"))),
  change: fc.constantFrom(...changes),
  git: fc.constantFrom("commit", "commit", "merge", "leave uncommitted"),
});

/** The builder's stored results and records are hidden files, and they're never served. */
const readSite = (site: string): ReadonlyMap<string, Buffer> =>
  new Map(
    fs
      .readdirSync(site, { recursive: true, encoding: "utf8" })
      .filter((path) => !path.startsWith(".") && fs.statSync(join(site, path)).isFile())
      .map((path) => [path, fs.readFileSync(join(site, path))]),
  );

function listDifferences(a: ReadonlyMap<string, Buffer>, b: ReadonlyMap<string, Buffer>): readonly string[] {
  const isSame = (path: string): boolean => b.has(path) && a.get(path)?.equals(b.get(path)!) === true;
  return [...new Set([...a.keys(), ...b.keys()])].filter((path) => !isSame(path));
}

function createEdition(root: string) {
  const edition = join(root, "ours");
  fs.cpSync(sample, join(root, "beacon-wireless"), { recursive: true });
  for (const [file, text] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(edition, file)), { recursive: true });
    fs.writeFileSync(join(edition, file), text);
  }
  let time = Date.UTC(2026, 11, 1);
  const git = (...args: string[]): string => {
    const env = { GIT_COMMITTER_DATE: new Date((time += 3_600_000)).toISOString() };
    const identity = ["-c", "user.name=Test", "-c", "user.email=test@example.org"];
    return requireGit(edition, [...identity, ...args], { env }).toString();
  };
  for (const args of [
    ["init", "--initial-branch=main"],
    ["add", "."],
    ["commit", "-m", "Start"],
  ])
    git(...args);
  const record = (how: string): void => {
    if (how === "leave uncommitted") return;
    if (how === "merge") git("switch", "--force-create", "topic");
    git("commit", "--allow-empty", "-am", "Edit");
    if (how === "merge")
      for (const args of [
        ["switch", "main"],
        ["merge", "--no-ff", "--no-edit", "topic"],
      ])
        git(...args);
  };
  return { edition, git, record };
}

it.each([1, 2])("gives the same files as a full build (seed %i)", { timeout: 900_000 }, async (seed) => {
  const root = fs.mkdtempSync(join(dir, "seed-"));
  const { edition, git, record } = createEdition(root);
  const [site, edited, rebuilt] = [join(root, "site"), join(root, "edited"), join(root, "rebuilt")];
  const { signal } = new AbortController();
  await runBuilder(edition, site, site, { signal, outline: true });
  const original = readSite(site);
  const editor = new EditorProcess(site, edited, getBuilderEnvironment(edition));
  onTestFinished(() => editor.stop());
  const [published, rejected] = [new Set<string>(), new Set<string>()];
  for (const [index, { file, change, git: how }] of fc.sample(edit, { seed, numRuns: 150 }).entries()) {
    const path = join(edition, file);
    const [before, text, head] = [
      snapshotEdition(edition)!,
      fs.readFileSync(path, "utf8"),
      git("rev-parse", "HEAD").trim(),
    ];
    fs.writeFileSync(path, file.endsWith(".md") ? change(text, `word${index}`) : `${text}\n`);
    record(how);
    const edits = findEdits(before, snapshotEdition(edition)!);
    const result = edits === undefined ? {} : await editor.apply(edits);
    if ("error" in result) throw new Error(`Edit ${index} to ${file} failed: ${result.error}`);
    (result.update === undefined ? rejected : published).add(file);
    if (result.update !== undefined) continue;
    // Undoing whatever needs a full build lets one build check many edits.
    git("reset", head);
    fs.writeFileSync(path, text);
  }
  expect([...rejected]).toEqual(expect.arrayContaining(["pages/runbooks/drain.md", "pages/runbooks/a.png"]));
  expect([...published]).toEqual(expect.arrayContaining(["pages/runbooks/drain.md", "pages/claims.md"]));
  await runBuilder(edition, rebuilt, site, { signal });
  expect(listDifferences(readSite(edited), readSite(rebuilt))).toEqual([]);
  // The two share their files, and this one is being served.
  expect(listDifferences(readSite(site), original)).toEqual([]);
});
