import { bookDir } from "@fieldbook/book/dir";
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";
import { findPage, loadEdition } from "./propose-edition.ts";

const { dir: scratch, writeTempFile } = useTempDir();

let count = 0;

async function propose(thread: unknown, ...extraArgs: string[]) {
  const file = writeTempFile(`thread-${count++}.json`, JSON.stringify(thread));
  const patch = file.replace(".json", ".patch");
  const { code, out, err } = await runFieldbook("propose", file, "-o", patch, ...extraArgs);
  return { code, output: out + err, patch };
}

const buildThread = (exact: string, ...bodies: string[]) => ({
  thread: {
    chapter: "operate/queues",
    anchor: { source: "/operate/queues/", selector: [{ type: "TextQuoteSelector", exact, prefix: "", suffix: "" }] },
  },
  posts: bodies.map((body) => ({ body })),
});

const suggest = (text: string): string => `\`\`\`suggestion\n${text}\n\`\`\``;

/** A plain sentence from the chapter's current text. */
const quote = /(?<=\. )[A-Z][a-z ,]{20,}\.(?= )/u.exec(readFileSync(join(bookDir, "operate/queues.md"), "utf8"))![0];

it("creates a patch that applies cleanly", async () => {
  const { code, output, patch } = await propose(
    buildThread(quote, "Shorter:\n\n```suggestion\nNew text.\n```\n"),
    "--replace",
    quote,
  );
  expect(output).toMatch(/^book\/operate\/queues\.md:\d+\. Apply it: git apply /);
  expect(code).toBe(0);
  const copy = join(scratch, "copy");
  cpSync(join(bookDir, "operate/queues.md"), join(copy, "book/operate/queues.md"));
  const applied = spawnSync("git", ["apply", "--unsafe-paths", patch], { cwd: copy, encoding: "utf8" });
  expect(applied.stderr).toBe("");
  const before = readFileSync(join(bookDir, "operate/queues.md"), "utf8");
  expect(readFileSync(join(copy, "book/operate/queues.md"), "utf8")).toBe(before.replace(quote, () => "New text."));
});

it("only takes a rewritten sentence for the whole quote with --replace", async () => {
  const thread = buildThread(quote, suggest(`Overall, ${quote.slice(1, -1)}x.`));
  expect((await propose(thread)).code).toBe(2);
  const { code, patch } = await propose(thread, "--replace", quote);
  expect(code).toBe(0);
  expect(readFileSync(patch, "utf8")).toMatch(/^\+.*Overall, /mu);
});

it("adds signed reviews to the ledger and reports unknown chapters", async () => {
  const signedAt = Date.parse("2027-01-11T09:00:00Z");
  const buildSignOff = (chapter: string) => ({
    id: "1",
    chapter,
    name: "Ann",
    checked: "The five formulas.",
    signedAt,
  });
  const { code, output, patch } = await propose({
    reviews: [buildSignOff("operate/queues"), buildSignOff("operate/gone")],
  });
  expect(output).toContain("this book has no such chapter: operate/gone.");
  expect(code).toBe(0);
  const text = readFileSync(patch, "utf8");
  expect(text).toContain("+++ b/book/ledger.yaml");
  expect(text).toContain('+  who: "Ann"\n+  review: "The five formulas."');
  expect((await propose({ reviews: [] })).output).toContain("already has every signed review");
});

it("leaves a review that didn't reset the clock out of the ledger", async () => {
  const review = { chapter: "operate/queues", name: "Ann", checked: "All.", signedAt: 18e11, resetsClock: true };
  const warning = { ...review, name: "Cy", checked: "Not safe to use.", resetsClock: false };
  const { output, patch } = await propose({ reviews: [review, warning] });
  expect(output).toContain("wasn't the page's owner or an editor: operate/queues (Cy).");
  expect(readFileSync(patch, "utf8").match(/^\+ +who: .*/gm)).toEqual(['+  who: "Ann"']);
});

it("uses the latest suggestion, or the one in the requested post", async () => {
  const thread = buildThread(quote, "```suggestion\nFirst.\n```", "```suggestion\nSecond.\n```", "I agree.");
  expect(readFileSync((await propose(thread, "--replace", quote)).patch, "utf8")).toMatch(/^\+.*Second\./mu);
  expect(readFileSync((await propose(thread, "--post", "1", "--replace", quote)).patch, "utf8")).toMatch(
    /^\+.*First\./mu,
  );
});

it.each([
  ["abc", '--post takes a post number, starting at 1; got "abc".'],
  ["0", '--post takes a post number, starting at 1; got "0".'],
  ["3", "post 3 of 2 has no suggestion"],
])("explains the problem with --post %s", async (post, message) => {
  const { code, output } = await propose(buildThread(quote, "```suggestion\nFirst.\n```", "I agree."), "--post", post);
  expect([code, output.includes(message)]).toEqual([2, true]);
});

it.each([
  ["an unedited suggestion", buildThread(quote, suggest(quote)), "no post has a suggestion"],
  ["one word", buildThread(quote, suggest("regions.")), "only part of the quoted text"],
  ["a long fragment", buildThread(quote, suggest(quote.slice(0, -5))), "only part of the quoted text"],
  ["no suggestion", buildThread(quote, "It is wrong."), "no post has a suggestion"],
  [
    "no sentence",
    { thread: { chapter: "operate/queues", anchor: null }, posts: [] },
    "the thread isn't attached to a sentence",
  ],
  [
    "a deleted sentence",
    buildThread("This sentence was deleted.", "```suggestion\nThis sentence was edited.\n```"),
    "The chapter doesn't contain",
  ],
  [
    "a missing chapter",
    { ...buildThread(quote), thread: { ...buildThread(quote).thread, chapter: "../etc/passwd" } },
    'this book has no chapter "../etc/passwd"',
  ],
  ["a suggestion that breaks the book", buildThread(quote, suggest(`<b>x</b> ${quote}`)), "Raw HTML isn't allowed"],
])("explains the problem with %s and writes nothing", async (_, thread, message) => {
  const { code, output, patch } = await propose(thread);
  expect(output).toContain(message);
  expect(code).toBe(2);
  expect(() => readFileSync(patch)).toThrow("ENOENT");
});

it("saves service reviews as records", async () => {
  const lines = ['{"service":"shop","item":"a"}\n', '{"service":"shop","item":"b"}\n{"service":"web","item":"a"}\n'];
  const { code, output, patch } = await propose({ reviews: lines.map((records) => ({ id: "1", records })) });
  expect(code).toBe(0);
  expect(output).toContain("Wrote 2 service reviews");
  expect(readFileSync(patch, "utf8")).toBe(lines.join(""));
});

it("patches an edition's own ledger and pages, in its own repository", async () => {
  const dir = join(scratch, "ours");
  mkdirSync(join(dir, "pages/db"), { recursive: true });
  writeFileSync(join(dir, "edition.yaml"), "title: Ours\nowner: Ops\nbase: fieldbook\n");
  writeFileSync(join(dir, "pages/db/Fail over.md"), "# Failover\n\nIt began at 09:12. Restart it.\n");
  spawnSync("git", ["init", "-q", dir]);
  const apply = async (response: unknown): Promise<void> => {
    const { output, patch } = await propose(response, "--edition", dir);
    expect(output).toContain(`git -C ${dir} apply < ${patch}`);
    expect(spawnSync("git", ["-C", dir, "apply", patch], { encoding: "utf8" }).stderr).toBe("");
  };
  const chapters = ["pages/db/fail-over", "operate/queues"];
  const reviews = chapters.map((chapter) => ({ chapter, name: "Ops", checked: "Ran it.", signedAt: 18e11 }));
  await apply({ reviews });
  expect((await propose({ reviews }, "--edition", dir)).output).toContain("already has every signed review");
  const { thread, posts } = buildThread("It began at 09:12.", "```suggestion\nIt began at 09:15.\n```");
  await apply({ thread: { ...thread, chapter: chapters[0] }, posts });
  const book = await loadEdition(dir);
  expect(chapters.map((id) => findPage(book, id)?.review?.by)).toEqual(["Ops", "Ops"]);
  expect(book.pages[0]?.blocks[0]?.text).toBe("It began at 09:15. Restart it.");
  expect(book.overrides).toEqual([]);
  mkdirSync(join(dir, "answers"));
  const answer = writeTempFile(
    "ours/answers/should-i-use-kafka-a-message-queue-or-a-database-table.md",
    "It began at 09:12.\n",
  );
  await apply({ thread: { ...thread, chapter: "physics/logs-and-queues" }, posts });
  expect(readFileSync(answer, "utf8")).toBe("It began at 09:15.\n");
});

it("patches a command, a table cell, and a passage, and only overrides the handbook's text with --override", async () => {
  const dir = join(scratch, "kinds");
  mkdirSync(join(dir, "pages"), { recursive: true });
  const yaml =
    "title: Ours\nowner: Ops\nbase: fieldbook\nblocks:\n  - after: operate/queues#limits\n    why: Ours.\n    text: At most 200 requests.\n";
  const text = "\uFEFF```sh\r\nzctl flush --all\r\n```\r\n\r\n| Action | Due |\r\n| - | - |\r\n| Cap it | May 15 |\r\n";
  const [plan, page] = [writeTempFile("kinds/edition.yaml", yaml), writeTempFile("kinds/pages/a.md", text)];
  const run = async (chapter: string, before: string, after: string, ...args: string[]) => {
    const { thread, posts } = buildThread(before, suggest(after));
    return propose({ thread: { ...thread, chapter }, posts }, "--edition", dir, ...args);
  };
  const apply = async (...args: Parameters<typeof run>): Promise<void> => {
    const { code, output, patch } = await run(...args);
    expect([code, output]).toEqual([0, expect.stringContaining(`git -C ${dir} apply`)]);
    expect(spawnSync("git", ["apply", patch], { cwd: dir }).status).toBe(0);
  };
  await apply("pages/a", "zctl flush --all", "zctl flush --zone a", "--replace", "zctl flush --all");
  await apply("pages/a", "Cap it May 15", "Cap it May 22");
  await apply("operate/queues", "At most 200 requests.", "At most 150 requests.");
  expect(readFileSync(page, "utf8")).toBe(text.replace("--all", "--zone a").replace("15", "22"));
  expect(readFileSync(plan, "utf8")).toBe(yaml.replace("200", "150"));
  const corrected = quote.replace(" ", " really ");
  expect(readFileSync((await run("operate/queues", quote, corrected)).patch, "utf8")).toContain("+++ b/book/operate/");
  await apply("operate/queues", quote, corrected, "--override");
  const book = await loadEdition(dir);
  expect(findPage(book, "operate/queues")?.blocks.filter((block) => block.text.includes(corrected))).toMatchObject([
    { override: { action: "replace", state: "fits" } },
  ]);
  expect((await propose(buildThread(quote, suggest(corrected)), "--override")).output).toContain("needs an edition");
  writeTempFile("kinds/pages/a.md", Buffer.from(text, "utf16le"));
  expect((await run("pages/a", "Cap it May 15", "Cap it May 22")).output).toContain("a.md:1: This file is UTF-16");
});

it("patches an answer's title in its front matter", async () => {
  const title = "Should I use Kafka, a message queue, or a database table?";
  const { thread, posts } = buildThread(title, suggest(title.replace("Kafka,", "Kafka:")));
  const { patch } = await propose({ thread: { ...thread, chapter: "physics/logs-and-queues" }, posts });
  expect(readFileSync(patch, "utf8")).toContain('+title: "Should I use Kafka: a message queue, or a database table?"');
});

it("patches the title of an edition's own answer or page, and not the same word in its text", async () => {
  const dir = join(scratch, "titles");
  const text = "# Is our clock wrong today?\n\nCall the clock desk.\n";
  writeTempFile("titles/edition.yaml", "title: Ours\nowner: Ops\nbase: fieldbook\n");
  const answer = writeTempFile("titles/answers/when-a-clock-is-wrong.md", text);
  const page = writeTempFile("titles/pages/a.md", text);
  const apply = async (chapter: string, before: string, after: string, ...selectors: object[]): Promise<void> => {
    const { thread, posts } = buildThread(before, suggest(after));
    const anchor = { selector: [...selectors, ...thread.anchor.selector] };
    const { code, output, patch } = await propose(
      { thread: { chapter, anchor }, posts },
      "--edition",
      dir,
      "--replace",
      before,
    );
    expect([code, output]).toEqual([0, expect.stringContaining(".md:1. Apply it")]);
    expect(spawnSync("git", ["apply", patch], { cwd: dir }).status).toBe(0);
  };
  await apply("physics/time-and-order", "clock", "watch", { type: "FragmentSelector", value: "when-a-clock-is-wrong" });
  expect([readFileSync(answer, "utf8"), readFileSync(page, "utf8")]).toEqual([text.replace("clock", "watch"), text]);
  await apply("pages/a", "wrong today", "slow today");
  expect(readFileSync(page, "utf8")).toBe(text.replace("wrong", "slow"));
});

it("patches the thread's own block if the page has its sentence twice", async () => {
  const dir = join(scratch, "twice");
  mkdirSync(join(dir, "pages"), { recursive: true });
  writeTempFile("twice/edition.yaml", "title: Ours\nowner: Ops\nbase: fieldbook\n");
  writeTempFile("twice/pages/a.md", "East. Stop it now.\n\nWest. Stop it now.\n");
  const { thread, posts } = buildThread("Stop it now.", suggest("Drain it now."));
  const run = async (...selectors: object[]) => {
    const anchor = { selector: [...selectors, ...thread.anchor.selector] };
    return propose({ thread: { chapter: "pages/a", anchor }, posts }, "--edition", dir);
  };
  expect((await run()).output).toContain("2 times");
  const { patch } = await run({ type: "FragmentSelector", value: (await loadEdition(dir)).pages[0]!.blocks[1]!.id });
  expect(readFileSync(patch, "utf8").match(/^\+\w.*/gm)).toEqual(["+West. Drain it now."]);
});

it("fixes one word of a step, and overwrites nothing but a patch with --force", async () => {
  const dir = join(scratch, "steps");
  mkdirSync(join(dir, "pages"), { recursive: true });
  writeTempFile("steps/edition.yaml", "title: Ours\nowner: Ops\nbase: fieldbook\n");
  const text = "1. Run `drain` in both regons. Then wait.\n2. Check the regons.\n";
  const [page = "", other = "", patch = ""] = ["pages/a.md", "pages/b.md", "old.patch"].map((name) =>
    writeTempFile(`steps/${name}`, text),
  );
  const { thread, posts } = buildThread("Run drain in both regons.", suggest("regions"));
  const run = async (...args: string[]): Promise<string> =>
    (await propose({ thread: { ...thread, chapter: "pages/a" }, posts }, "--edition", dir, "--replace", ...args))
      .output;
  expect(await run("in")).toContain("exactly once");
  expect(await run("regons", "-o", patch)).toContain("already exists");
  expect(await run("regons", "-o", page, "--force")).toContain("is the file that the patch changes");
  expect([page, patch].map((file) => readFileSync(file, "utf8"))).toEqual([text, text]);
  expect(await run("regons", "-o", patch, "--force")).toContain('+ "Run drain in both regions."\nIt removes "regons');
  spawnSync("git", ["apply", patch], { cwd: dir });
  expect([page, other].map((file) => readFileSync(file, "utf8"))).toEqual([text.replace("regons", "regions"), text]);
});
