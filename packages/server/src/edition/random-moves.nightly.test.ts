/** Changes an edition at random in Git, and publishes it after each step. Set MOVE_SEEDS to try more histories. */
import { keyedRandom } from "@fieldbook/kernel";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import type { PublishedPage } from "../anchors/published-text.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import type { Store } from "../data/store.ts";
import { listReviews, signReview } from "../reviews/reviews.ts";
import { submitThread } from "../threads/submit-thread.ts";
import { EditionRepository } from "./edition-repository.fixture.ts";

const seedCount = Number(process.env["MOVE_SEEDS"] ?? 0);
// The default seeds have each found a bug. They only replay it while the generator stays the same.
const seeds = seedCount > 0 ? Array.from({ length: seedCount }, (_, seed) => seed) : [1, 2, 8, 11, 107];
// There are few names and titles, so that they're often reused.
const names = ["a", "b", "c", "d", "e", "f", "g"].map((name) => `${name}.md`);
const titles = ["Failover", "Deploy", "Backups", "Alerts", "Quotas"];
const writeSteps = (version: string): string =>
  Array.from({ length: 8 }, (_, step) => `Step ${step}: ${`${version} `.repeat(8)}\n`).join("\n");

/** Each page has a serial number in its text, which is how the test knows which page is which. */
const readSerial = (text: string): string => /Serial (\d+)/.exec(text)![1]!;

class Author {
  readonly repository = new EditionRepository();
  readonly log: string[] = [];
  /** Pages that were edited and renamed at once, with a title that another page had. Git can't follow them. */
  readonly untraceable = new Set<string>();
  /** The IDs, without any hash, that a page was added or renamed onto. */
  readonly takenIds = new Set<string>();
  readonly #random: ReturnType<typeof keyedRandom>;
  readonly #heads: string[] = [];
  #draws = 0;

  constructor(seed: number) {
    this.#random = keyedRandom(seed);
    const { repository } = this;
    repository.git(["config", "log.diffMerges", this.#pick(["separate", "combined"])]);
    repository.write("edition.yaml", `title: Ours\nowner: Us\nbase: fieldbook\n${this.#pick(["", "company: Acme"])}`);
    repository.write("ledger.yaml", "- { date: 2026-03-02, practice: pages/a, to: assess, who: Ops, review: Ran it. }");
    for (const [index, name] of names.slice(0, 3).entries()) this.#add(name, titles[index]!, index);
    this.#draws += 3;
    repository.commit("Start");
  }

  /** The edition's directory in the repository. */
  get dir(): string {
    return existsSync(join(this.repository.root, "edition.yaml")) ? "." : "docs";
  }

  /** Commits one change to one page. */
  changePage(): void {
    const { root } = this.repository;
    const dir = join(this.dir, "pages");
    const files = readdirSync(join(root, dir)).toSorted();
    const texts = files.map((name) => readFileSync(join(root, dir, name), "utf8"));
    const file = this.#pick(files);
    const text = texts[files.indexOf(file)]!;
    const free = this.#pick(names.filter((name) => !files.includes(name)));
    const kind = this.#pick([
      ...(files.length < names.length ? ["add", "add", "rename", "rename and edit", "rename and edit"] : []),
      ...(files.length > 2 ? ["delete"] : []),
      "edit",
      "rewrite",
    ]);
    const [title = ""] = text.split("\n");
    if (kind === "add") this.#add(free, this.#pick(titles), this.#draws);
    else if (kind === "edit") this.repository.write(join(dir, file), `${text}\nNote ${this.#draws}.\n`);
    else if (kind === "rewrite")
      this.repository.write(join(dir, file), text.replace(/Step 0[^]*/, writeSteps(`v${this.#draws}`)));
    else rmSync(join(root, dir, file));
    if (kind.startsWith("rename"))
      this.repository.write(join(dir, free), kind === "rename" ? text : `${text}\nMoved ${this.#draws}.\n`);
    if (kind === "rename and edit" && texts.filter((other) => other.startsWith(title)).length > 1)
      this.untraceable.add(readSerial(text));
    if (/add|rename/.test(kind)) this.takenIds.add(`pages/${free[0]}`);
    this.log.push(`${kind}: ${kind === "add" ? "" : file} ${/add|rename/.test(kind) ? free : ""}`);
    this.repository.commit(this.log.at(-1)!);
  }

  step(): void {
    this.#heads.push(this.repository.git(["rev-parse", "HEAD"]));
    const kind = this.#pick(["page", "page", "page", "two pages", "pull", "pull", "merge", "move edition"]);
    if (kind === "pull" || kind === "merge") return this.#mergeColleague(kind);
    if (kind === "move edition" && this.dir === ".") return this.#moveEdition();
    this.changePage();
    if (kind === "two pages") this.changePage();
  }

  /** A colleague works from an older commit. A pull makes their branch the first parent, and a merge the second. */
  #mergeColleague(kind: "pull" | "merge"): void {
    const git = (...args: string[]): string => this.repository.git(args);
    const [main, base] = [this.#heads.at(-1)!, this.#pick([...this.#heads.keys()].slice(-4))];
    this.log.push(`branch from step ${base}`);
    git("reset", "--hard", this.#heads[base]!);
    for (let count = this.#pick([1, 2]); count > 0; count -= 1) this.changePage();
    const colleague = git("rev-parse", "HEAD");
    if (kind === "merge") git("reset", "--hard", main);
    try {
      git("-c", "merge.directoryRenames=true", "merge", "--no-ff", "-m", kind, kind === "pull" ? main : colleague);
      this.log.push(kind);
    } catch (error) {
      if (!String((error as { stdout?: string }).stdout).includes("CONFLICT")) throw error;
      git("reset", "--hard", main);
      this.log.push("abandon the branch");
    }
  }

  #moveEdition(): void {
    const { root } = this.repository;
    mkdirSync(join(root, "docs"), { recursive: true });
    for (const name of ["edition.yaml", "ledger.yaml", "pages"]) renameSync(join(root, name), join(root, "docs", name));
    this.log.push("move the edition");
    this.repository.commit("Move the edition");
  }

  #add(name: string, title: string, serial: number): void {
    const text = `# ${title}\n\nEvery runbook starts like this.\n\nSerial ${serial}.\n\n${writeSteps("template")}`;
    this.repository.write(join(this.dir === "docs" ? "docs" : "", "pages", name), text);
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[this.#random.below(Math.max(items.length, 1), 0, (this.#draws += 1))]!;
  }
}

/** Publishes the edition, and starts two threads and signs a review on each page that has none. */
async function publish(store: Store, author: Author, root: string) {
  const { pages, resolver } = await author.repository.publish(store, join(root, author.dir));
  const threads = await store.db.selectFrom("thread").select(["author_id as name", "chapter"]).execute();
  const records = [...threads, ...(await listReviews(store))].map(({ name, chapter }) => ({ serial: name, chapter }));
  const bySerial = new Map(pages.map((page) => [readSerial(readFileSync(join(page.dir, page.file), "utf8")), page]));
  for (const [serial, { id: chapter }] of bySerial) {
    if (records.some((record) => record.serial === serial)) continue;
    const actor = { id: serial, name: serial, role: "editor" } as const;
    const block = resolver.text.chapters.find(({ id }) => id === chapter)!.blocks[0]!.id;
    for (const selection of [undefined, { kind: "text", block, start: 0, end: 5 } as const]) {
      const thread = { kind: "question", chapter, body: "Why?", selection } as const;
      await submitThread(store, { resolver, counterexamples: undefined }, actor, thread);
    }
    await signReview(store, actor, { chapter, checked: "All" });
  }
  const owners = new Map([...bySerial].map(([serial, { id }]) => [id, serial]));
  const misplaced = records.filter(({ serial, chapter }) => (owners.get(chapter) ?? serial) !== serial);
  expect(misplaced, `Records on another page after:\n${author.log.join("\n")}\n`).toEqual([]);
  return { bySerial, records };
}

describeEachStore(
  ({ open }) => {
    it.each(seeds)("keeps threads, reviews, and published moves with their page (seed %i)", async (seed) => {
      const [store, author] = [await open(), new Author(seed)];
      let before: ReadonlyMap<string, PublishedPage> = new Map();
      for (let step = 0; step <= 12; step += 1) {
        author.takenIds.clear();
        if (step > 0) author.step();
        const { bySerial, records } = await publish(store, author, author.repository.root);
        for (const [serial, page] of bySerial) {
          const message = `Page ${serial} (${page.file}) after:\n${author.log.join("\n")}\n`;
          if (serial !== "0") expect(page.reviewed, message).toBeUndefined();
          const previous = before.get(serial);
          if (previous === undefined || author.untraceable.has(serial)) continue;
          if (serial === "0") expect(page.reviewed, message).toBeDefined();
          const chapters = records.filter((record) => record.serial === serial).map(({ chapter }) => chapter);
          expect(chapters, message).toEqual([page.id, page.id, page.id]);
          const urls = [previous.id, ...previous.formerIds].filter((id) => !author.takenIds.has(id.split("-")[0]!));
          expect([page.id, ...page.formerIds], message).toEqual(expect.arrayContaining(urls));
        }
        before = bySerial;
      }
    });

    it.each(seedCount > 0 ? seeds.filter((seed) => seed % 4 === 0) : [0])(
      "moves nothing to another page in shallow clones (seed %i)",
      async (seed) => {
        const [store, author] = [await open(), new Author(seed)];
        for (let step = 0; step <= 12; step += 1) {
          await publish(store, author, author.repository.cloneShallow());
          author.changePage();
        }
      },
    );
  },
  ["sqlite"],
);
