import { execFileSync } from "node:child_process";
import { mkdirSync, renameSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { formatWarning } from "../content-error.ts";
import { EditionDir } from "../editions/edition-dir.ts";
import { assemble, paths, useEdition, write, writeEdition } from "../editions/edition.fixture.ts";
import { dueItems, isDated } from "../lifecycle/due.ts";
import { readCommits } from "./git-log.ts";
import { findPageId } from "./page-identity.ts";
import { assignPageIds, toPageId } from "./page-ids.ts";

useEdition();

function git(args: readonly string[], day = "01"): void {
  const config = ["user.name=Test", "user.email=test@example.org", "commit.gpgSign=false"].flatMap((item) => [
    "-c",
    item,
  ]);
  const env = { ...process.env, GIT_COMMITTER_DATE: `2026-03-${day}T12:00:00Z` };
  execFileSync("git", [...config, "-C", paths.tmp, ...args], { env, stdio: "pipe" });
}

function commit(day: string): void {
  git(["add", "--all", "ours"]);
  git(["commit", "-m", "Edit"], day);
}

const template = Array.from({ length: 12 }, (_, step) => `Step ${step} is the same in every runbook.\n`).join("\n");
const runbook = (title: string, service = title): string => `# ${title}\n\nRestart ${service}.\n\n${template}`;

function start(files: Readonly<Record<string, string>> = {}, plan = ""): void {
  writeEdition(plan, { "pages/a.md": runbook("Kafka"), "pages/bystander.md": runbook("Bystander"), ...files });
  git(["init"]);
  commit("01");
}

function move(from: string, to: string, text?: string): void {
  mkdirSync(dirname(join(paths.dir, "pages", to)), { recursive: true });
  renameSync(join(paths.dir, "pages", from), join(paths.dir, "pages", to));
  if (text !== undefined) write(`pages/${to}`, text);
}

function read(dir = paths.dir) {
  const book = assemble(dir);
  return {
    book,
    moves: [...book.records!].flatMap(([id, { formerIds }]) => formerIds.map((former) => `${former} > ${id}`)),
    reviewed: book.pages.flatMap(({ id, review }) => (review === undefined ? [] : [id])),
    warnings: book.warnings.map(formatWarning).join("\n"),
  };
}

const ledger = { "ledger.yaml": "- { date: 2026-03-02, practice: pages/a, to: assess, who: Ops, review: Ran it. }\n" };

it("follows a page through renames, with its reviews, its date, and the links to it", () => {
  start({ ...ledger, "pages/links.md": "[Kafka](a.md)" });
  const { origin } = read().book.records!.get("pages/a")!;
  move("a.md", "My dir/é b.md", runbook("Kafka", "the brokers"));
  commit("03");
  move("My dir/é b.md", "c.md", runbook("Brokers", "the brokers"));
  commit("04");
  git(["mv", "ours/pages/c.md", "ours/pages/d.md"]);
  const expected = {
    moves: ["pages/a > pages/d", "pages/my-dir/e-b > pages/d", "pages/c > pages/d"],
    reviewed: ["pages/d"],
    warnings: "",
  };
  expect(read()).toMatchObject(expected);
  commit("05");
  const { book, ...result } = read();
  expect(result).toEqual(expected);
  expect(book.records!.get("pages/d")).toMatchObject({
    origin,
    changed: expect.stringMatching(/^2026-03-04/) as unknown,
  });
  expect([...book.citations!.get("pages/d")!]).toEqual(["pages/links"]);
  expect(findPageId("a", book.records!)).toBe("pages/d");
});

it.each([
  ["a YAML comment", (name: string) => `---\n# Copied from the template\ntitle: ${name}\n---\n\nRestart ${name}.`],
  ["an HTML comment", (name: string) => `<!--\n# Copied from the template\n-->\n\n# ${name}\n\nRestart ${name}.`],
  [
    "a shell comment",
    (name: string) => `~~~sh\n${"true\n".repeat(40)}# Run as root\n~~~\n\n# ${name}\n\nRestart ${name}.`,
  ],
  ["a config key", (name: string) => `Restart ${name}.\n\n~~~yaml\ntitle: Maintenance\n~~~`],
])("doesn't take %s for the title that two runbooks share", (_, intro) => {
  start({ ...ledger, "pages/a.md": `${intro("Redis")}\n\n${template}`, "pages/links.md": "[Redis](a.md)" });
  move("a.md", "b.md", `${intro("Kafka")}\n\n${template}`);
  commit("03");
  const { moves, reviewed, warnings } = read();
  expect({ moves, reviewed }).toEqual({ moves: [], reviewed: [] });
  expect(warnings).toContain("links.md:1");
});

it.each([
  ["---\n# Draft\ntitle: Kafka\n---", '---\n# Reviewed\ntitle: "Kafka"\n---'],
  [`<!--\n${"# Draft\n".repeat(40)}-->\n\n# Kafka`, "Kafka\n====="],
])("follows an edited page by its parsed title (%#)", (before, after) => {
  start({ ...ledger, "pages/a.md": `${before}\n\nRestart it.\n\n${template}` });
  move("a.md", "b.md", `${after}\n\nRestart the brokers.\n\n${template}`);
  commit("03");
  expect(read().moves).toEqual(["pages/a > pages/b"]);
});

it("follows a rename in a commit whose other page can't be parsed", () => {
  start({ ...ledger, "pages/deep.md": "<div>".repeat(20_000) });
  move("a.md", "b.md", runbook("Kafka", "the brokers"));
  commit("03");
  write("pages/deep.md", "# Fixed");
  commit("04");
  expect(read().moves).toEqual(["pages/a > pages/b"]);
});

it("follows a rename in a merged branch", () => {
  start();
  git(["switch", "-c", "patch-1"]);
  move("a.md", "b.md");
  commit("03");
  git(["switch", "-"]);
  git(["merge", "--no-ff", "patch-1"]);
  expect(read().moves).toEqual(["pages/a > pages/b"]);
});

const followed = { moves: ["pages/a > pages/b"], reviewed: ["pages/b"], warnings: "" };

it("keeps a rename when a later page has the same title", () => {
  start(ledger);
  move("a.md", "b.md", runbook("Kafka", "the brokers"));
  commit("03");
  write("pages/other.md", "# Kafka\n\nUnrelated.");
  commit("04");
  expect(read()).toMatchObject(followed);
});

it.each(["separate", "combined"])("keeps a rename after a merging pull, with log.diffMerges=%s", (setting) => {
  start(ledger);
  git(["config", "log.diffMerges", setting]);
  git(["branch", "colleague"]);
  move("a.md", "b.md");
  commit("03");
  write("pages/b.md", "# Brokers\n\nRewritten.");
  commit("04");
  git(["switch", "colleague"]);
  write("pages/other.md", "# Other");
  commit("05");
  git(["merge", "-"], "06");
  expect(read()).toMatchObject(followed);
});

it("skips merges that only change the rest of the repository", () => {
  start(ledger);
  git(["branch", "code"]);
  move("a.md", "b.md");
  commit("03");
  git(["switch", "code"]);
  write("script.sh", "true");
  commit("04");
  git(["switch", "-"]);
  git(["merge", "code"], "05");
  const days = readCommits(new EditionDir(paths.dir), []).map(({ time }) => time?.slice(8, 10));
  expect(days).toEqual(["01", "03", undefined]);
  expect(read()).toMatchObject(followed);
});

it("keeps a rename after the edition moves, and ignores a new edition in its old directory", () => {
  start(ledger);
  move("a.md", "b.md");
  commit("03");
  git(["mv", "ours", "moved"]);
  git(["commit", "-m", "Move"], "04");
  writeEdition("", { "pages/b.md": "# Theirs" });
  commit("05");
  move("b.md", "c.md");
  commit("06");
  expect(read(join(paths.tmp, "moved"))).toMatchObject(followed);
});

it.each([
  ["the same text", runbook("Kafka"), ["pages/b"]],
  ["other text", runbook("Kafka", "the brokers"), []],
])("redirects a page that a merged branch deleted and then added with %s", (_, text, reviewed) => {
  start(ledger);
  git(["switch", "-c", "patch-1"]);
  rmSync(join(paths.dir, "pages/a.md"));
  commit("03");
  write("pages/b.md", text);
  commit("04");
  git(["switch", "-"]);
  git(["merge", "--no-ff", "patch-1"]);
  expect(read()).toMatchObject({ moves: followed.moves, reviewed });
});

it.each([
  ["another text", runbook("Kafka", "something else"), []],
  ["the same text", runbook("Kafka"), ["pages/a"]],
  ["movedFrom", "---\nmovedFrom: pages/a\n---\n# Rewritten", ["pages/a"]],
])("decides whether a deleted page's review comes back with %s", (_, text, reviewed) => {
  start(ledger);
  rmSync(join(paths.dir, "pages/a.md"));
  commit("03");
  write("pages/a.md", text);
  commit("04");
  expect(read().reviewed).toEqual(reviewed);
});

it("gives a name that's decomposed on disk the history and URL of Git's composed name", () => {
  start({ "pages/links.md": "[Guide](ガイド.md)" });
  move("a.md", "ガイド.md");
  commit("03");
  const id = toPageId("pages/ガイド.md");
  const { origin, changed } = read().book.records!.get(id)!;
  move("ガイド.md", "ガイド.md".normalize("NFD"));
  const { book, warnings } = read();
  const formerIds = [toPageId("pages/ガイド.md".normalize("NFD")), "pages/a"];
  expect([book.records!.get(id), warnings]).toMatchObject([{ origin, changed, formerIds }, ""]);
});

it("only keeps a decomposed name's URL if it was published", () => {
  const file = "pages/ガイド.md".normalize("NFD");
  const assign = (published?: ReadonlyMap<string, string>) =>
    assignPageIds([file], [], published, (name) => name.normalize()).get(file);
  expect(assign()).toBe(toPageId(file.normalize()));
  expect(assign(new Map([[toPageId(file), file]]))).toBe(toPageId(file));
});

it("doesn't take another runbook from the same template for a rename, until it's declared", () => {
  start(ledger);
  move("a.md", "b.md", runbook("Redis"));
  commit("03");
  expect(read()).toMatchObject({
    moves: [],
    reviewed: [],
    warnings: expect.stringContaining('add "movedFrom: a.md"') as unknown,
  });
  write("pages/b.md", `---\nmovedFrom: a.md\n---\n${runbook("Redis")}`);
  expect(read()).toMatchObject({ moves: ["pages/a > pages/b"], reviewed: ["pages/b"], warnings: "" });
});

it("keeps a declared move when a new file uses the old name, and doesn't extend it to that file", () => {
  start(ledger);
  move("a.md", "b.md", "---\nmovedFrom: a.md\n---\n# Rewritten");
  commit("03");
  write("pages/a.md", "# Another page");
  commit("04");
  const { book, ...result } = read();
  expect(result).toMatchObject({ reviewed: ["pages/b"], warnings: "" });
  rmSync(join(paths.dir, "pages/a.md"));
  commit("05");
  expect(read()).toMatchObject(followed);
  expect(read().book.records!.get("pages/b")?.predecessors).toEqual([book.records!.get("pages/a")!.origin]);
});

it("doesn't trust a title that other pages have, or one of several identical files", () => {
  start({ "pages/x.md": runbook("Bystander", "x"), "pages/stub-1.md": "To do", "pages/stub-2.md": "To do" });
  move("x.md", "y.md", runbook("Bystander", "y"));
  move("stub-1.md", "stub-4.md");
  move("stub-2.md", "stub-3.md");
  commit("03");
  expect(read().moves).toEqual([]);
});

it("keeps a review with its page when a new file uses the old name", () => {
  start(ledger);
  move("a.md", "b.md");
  commit("03");
  write("pages/a.md", "# Another page");
  commit("04");
  expect(read()).toMatchObject({ moves: [], reviewed: ["pages/b"], warnings: "" });
});

it("keeps a company's redirect when a new file uses the old name, until a page is renamed onto it", () => {
  start(ledger, "company: Acme");
  move("a.md", "b.md");
  commit("03");
  write("pages/a.md", "# Another page");
  const expected = {
    moves: ["pages/a > pages/b"],
    reviewed: ["pages/b"],
    warnings: expect.stringContaining("a renamed page still has /pages/a/") as unknown,
  };
  expect(read()).toMatchObject(expected);
  commit("04");
  expect(read()).toMatchObject(expected);
  move("a.md", "c.md");
  commit("05");
  expect(read().moves).toContain("pages/a > pages/b");
  move("c.md", "a.md");
  commit("06");
  expect(read().book.records!.get("pages/a")?.file).toBe("pages/a.md");
  expect(read()).toMatchObject({ reviewed: ["pages/b"], warnings: "" });
});

it.each([
  ["the rename is older than company", "", () => writeEdition("company: Acme")],
  ["the renamed page is deleted", "company: Acme", () => rmSync(join(paths.dir, "pages/b.md"))],
])("gives a new file the old URL if %s", (_, plan, change) => {
  start({}, plan);
  move("a.md", "b.md");
  commit("03");
  write("pages/a.md", "# Another page");
  change();
  commit("04");
  expect(read().book.records!.get("pages/a")?.file).toBe("pages/a.md");
});

it("doesn't give a renamed page's URL to the file that it collided with", () => {
  start({}, "company: Acme");
  write("pages/a#.md", "# Another page");
  commit("03");
  move("a.md", "b.md");
  commit("04");
  expect(read().moves).toEqual(["pages/a > pages/b"]);
});

it("doesn't give a deleted page's review to the page that takes its name", () => {
  start(ledger);
  rmSync(join(paths.dir, "pages/a.md"));
  commit("03");
  move("bystander.md", "a.md");
  commit("04");
  expect(read()).toMatchObject({ reviewed: [], warnings: expect.stringContaining("about a deleted page") as unknown });
});

it("reads a review that's added after a rename by the current names, whatever its date", () => {
  start();
  move("a.md", "old.md");
  commit("03");
  move("bystander.md", "a.md");
  commit("04");
  writeEdition("", ledger);
  expect(read()).toMatchObject({ reviewed: ["pages/a"], warnings: "" });
});

it("invents no dates or renames in a shallow clone", () => {
  start();
  move("a.md", "b.md");
  commit("03");
  git(["clone", "--depth=1", `file://${paths.tmp}`, "clone"]);
  const { book, moves } = read(join(paths.tmp, "clone/ours"));
  expect([moves, [...book.records!.values()].map(({ changed }) => changed)]).toEqual([[], [undefined, undefined]]);
});

it("accepts a declaration without Git, unless another page has or claims the name", () => {
  const declare = (names: string): string => `---\nmovedFrom: ${names}\n---\nText.`;
  writeEdition("", {
    ...ledger,
    "pages/b.md": declare("[/pages/a/, contested.md]"),
    "pages/c.md": declare("[b.md, contested.md, draft.md]"),
    "pages/draft.md": "---\ndraft: true\n---",
  });
  const { moves, reviewed, warnings } = read();
  expect([moves, reviewed, warnings.match(/is ignored/g)?.length]).toEqual([["pages/a > pages/b"], ["pages/b"], 4]);
});

it("never gives a page's URL to a newer file", () => {
  start({ "pages/C++.md": "# C++" });
  write("pages/C#.md", "# C sharp");
  expect(read().book.records!.get("pages/c")?.file).toBe("pages/C++.md");
  commit("03");
  expect(read().book.records!.get("pages/c")?.file).toBe("pages/C++.md");
});

it("keeps the URLs of the site that a build replaces, even one from an older release", () => {
  const files = ["pages/C#.md", "pages/C++.md"];
  const older = new Map(["pages/c", toPageId(files[0]!, () => true)].map((id) => [id, undefined]));
  for (const published of [new Map([["pages/c", files[1]]]), older])
    expect(assignPageIds(files, [], published).get(files[1]!)).toBe("pages/c");
});

it("starts an owned page's review clock at its first commit, through edits and renames", () => {
  const owned = `---\nowner: Ops\n---\n${runbook("Kafka")}`;
  start({ "pages/a.md": owned, "pages/operate/ours.md": "# Ours\n" }, "pages: [{ add: operate/ours, why: Ours. }]");
  move("a.md", "b.md", `${owned}\nMore.\n`);
  commit("09");
  const items = dueItems(read().book)
    .filter(isDated)
    .filter(({ isFirst }) => isFirst);
  expect(items.filter(({ id }) => id.startsWith("pages/") || id === "operate/ours")).toMatchObject([
    { id: "operate/ours", since: "2026-03-01" },
    { id: "pages/b", since: "2026-03-01", due: "2026-08-28", owners: ["Ops"] },
  ]);
});
