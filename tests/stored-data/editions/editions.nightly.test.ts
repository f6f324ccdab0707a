import { claims } from "@fieldbook/book";
import { listAnswerPages } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { fitParameters } from "@fieldbook/lab";
import { listPageWarnings, readSiteBook } from "@fieldbook/site/static";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { describe, expect, it, onTestFinished } from "vitest";
import manifest from "../../../package.json" with { type: "json" };
import { shopDrillYaml } from "../../../packages/simulation/drills/src/drill.fixture.ts";
import { readEditionDrills } from "../../../packages/site/src/build/data/drills.ts";
import { shareResults } from "../../../packages/site/src/build/result-store/stored-results.fixture.ts";
import { buildAnswerPage } from "../../../packages/site/src/build/pages/answer-page.ts";
import { buildChapterPage } from "../../../packages/site/src/build/pages/chapter-page.ts";
import { buildUnitRedirects } from "../../../packages/site/src/build/pages/redirect-page.ts";
import { buildShortBookPage } from "../../../packages/site/src/build/pages/short-book-page.ts";
import { buildSummaryPage } from "../../../packages/site/src/build/pages/summary-pages.ts";
import { buildUnitPages } from "../../../packages/site/src/build/pages/unit-pages.ts";
import { buildVersionPages } from "../../../packages/site/src/build/pages/version-pages.ts";
import type { ReleasedBook } from "./record.ts";

/*
 * Generates editions as each release would have pinned them, and builds them with today's book. The releases are
 * recorded in files, so this needs no Git history.
 */

shareResults();

const booksDir = import.meta.dirname;
/** Oldest first. */
const recordings = readdirSync(booksDir)
  .filter((name) => name.endsWith(".br"))
  .toSorted((a, b) => a.localeCompare(b, "en", { numeric: true }));
const readRecording = (name: string) =>
  JSON.parse(brotliDecompressSync(readFileSync(join(booksDir, name))).toString()) as ReleasedBook;
const why = "Ours.";

/** Builds an edition, and renders the chapters that it changes, with their answers. */
async function build(plan: object, files: readonly (readonly [file: string, text: string])[] = []) {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-released-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const yaml = JSON.stringify({ title: "Ours", owner: "Us", base: "fieldbook", ...plan }, null, 1).replaceAll(
    /\n {3,}/g,
    " ",
  );
  for (const [file, text] of [["edition.yaml", yaml] as const, ...files]) {
    mkdirSync(dirname(join(dir, file)), { recursive: true });
    writeFileSync(join(dir, file), text);
  }
  const book = await readSiteBook(dir);
  const chapters = book.parts.flatMap((part) => part.chapters);
  const changed = chapters.filter(({ overrides }) => overrides !== undefined);
  const render = (chapter: Chapter): string => {
    const answers = listAnswerPages(book).filter((page) => page.chapter === chapter);
    return buildChapterPage(chapter, book).html + answers.map((page) => buildAnswerPage(page, book).html).join("");
  };
  const pages = new Map(changed.map((chapter) => [chapter.id, render(chapter)]));
  return { book, chapters, pages, html: [...pages.values()].join(""), warnings: listPageWarnings(book) };
}

const getText = ({ blocks }: Chapter): string => blocks.map(({ text }) => text).join("\n");

it("has a recording of this release (node tests/stored-data/editions/record.ts)", () => {
  expect(recordings).toContain(`${manifest.version}.json.br`);
});

describe.each(recordings)("an edition written for %s", { timeout: 300_000 }, (name) => {
  const released = readRecording(name);
  const unitsYaml = released.course.split(/^(?=\w)/m).find((section) => section.startsWith("units:"))!;
  const unitIds = [...unitsYaml.matchAll(/^ {2}- id: (\S+)/gm)].map(([, id]) => id!);

  // Each half links into the other. Replacing every chapter at once would leave none of today's links to break.
  it.each([0, 1])("replaces every other chapter, starting at %i", async (half) => {
    const replaced = released.chapters
      .filter((_, index) => index % 2 === half)
      .map((chapter) => ({
        ...chapter,
        pin: createHash("sha256").update(`page\n${chapter.markdown}`).digest("hex").slice(0, 12),
      }));
    const { chapters, warnings } = await build(
      { pages: replaced.map(({ id, pin }) => ({ replace: id, pin, why })) },
      replaced.flatMap(({ id, pin, markdown }) => [
        [`pages/${id}.md`, markdown] as const,
        [`base/${pin}.txt`, markdown] as const,
      ]),
    );
    for (const { id, blocks, markdown } of replaced) {
      const shown = getText(chapters.find((chapter) => chapter.id === id)!);
      const written = blocks.filter(({ text }) => markdown.includes(text));
      expect(written.filter(({ text }) => !shown.includes(text))).toEqual([]);
      expect(shown).not.toMatch(/:::question|:result\[|::answer/);
    }
    expect(warnings.filter(({ path }) => path.startsWith("book/"))).toEqual([]);
  });

  it("annotates every section and every tenth paragraph, and uses every claim, recipe, figure, term, and source", async () => {
    const notes = released.chapters.flatMap(({ id: page, blocks, markdown }) => {
      const limits = blocks.find(({ id }) => id === "limits")!;
      const quotes = blocks
        .filter(({ kind }) => kind === "claim")
        .map(({ id }) => `:number[1]{claim="${id}"} [It](#${id}).`);
      const includes = markdown.match(/^(?:::recipe|!\[).*/gm) ?? [];
      return [
        ...blocks
          .filter(({ id }, index) => !id.startsWith("b-") || index % 10 === 0)
          .map((block) => ({ page, block, text: "MARK" })),
        { page, block: limits, text: `MARK ${quotes.join(" ")}` },
        ...includes.map((line) => ({ page, block: limits, text: line.replace("[", "[MARK ") })),
      ];
    });
    const names = [
      ...released.terms.map((key) => `:term{key="${key}"}`),
      ...released.sources.map((key) => `:cite{key="${key}"}`),
    ];
    notes.push({ ...notes[0]!, text: `MARK ${names.join(" ")}` });
    const { book, chapters, html, pages } = await build(
      {
        blocks: notes.map(({ page, block, text }, index) => ({
          after: `${page}#${block.id}`,
          pin: block.hash,
          why,
          text: text.replace("MARK", `Note${index}x`),
        })),
      },
      notes.map(({ block }) => [`base/${block.hash}.txt`, block.text]),
    );
    const shown = new Set(html.match(/Note\d+x/g));
    expect(notes.filter((_, index) => !shown.has(`Note${index}x`))).toEqual([]);
    // To fix this, list the heading under `formerly` or `moved`.
    const detached = book.edition!.overrides.filter(({ id, state }) => state === "base gone" && !id.includes("#b-"));
    const cut = chapters.flatMap(({ id, cutHeadings = [] }) => cutHeadings.map((heading) => `${id}#${heading}`));
    expect(detached.map(({ id }) => id).filter((id) => !cut.includes(id))).toEqual([]);
    for (const { id, markdown } of released.chapters) {
      const anchors = [...markdown.matchAll(/^::(?:step|guess|claim(?=.*as=scene)).*?\{id="([^"]+)"/gm)].map(
        ([, key]) => key,
      );
      expect
        .soft(
          anchors.filter((key) => !new RegExp(`id="(?!claim)\\w+-${key}"`).test(pages.get(id)!)),
          id,
        )
        .toEqual([]);
    }
  });

  // These two would fail --strict or leave an edition's own claims unverified, so the book keeps what it released.
  it("names every unit and step of the course", async () => {
    const units = unitIds.map((id) => ({ id }));
    const steps = [...released.course.matchAll(/- (chapter|exercise|lab|drill): (\S+)/g)];
    const remove = [...new Map(steps.map(([line, kind = "", id]) => [line, { [kind]: id }])).values()];
    const { book, warnings } = await build({ course: { why, units, remove } });
    expect(warnings).toEqual([]);
    expect(book.course.steps.filter(({ kind, id }) => remove.some((step) => step[kind] === id))).toEqual([]);
  });

  it("shows its own units, their results, and its track, and keeps a place for each of the release's units", async () => {
    const [first, second, ...others] = unitIds;
    const steps = [{ chapter: "operate/fleet" }, { drill: "access-points-are-offline" }];
    const units = [
      { id: "week", title: "Week one", goal: "Take the pager.", before: first, steps },
      { id: second, title: "Our load" },
      ...others.map((id) => ({ id, before: first })),
    ];
    const start = { title: "Day one", steps: [{ exercise: "pay-once" }, { chapter: "robust/caching" }] };
    const { book, warnings } = await build({ course: { why, units, tracks: { start } } });
    expect(warnings).toEqual([]);
    const { html } = buildShortBookPage(book);
    expect(html).toMatch(/href="\/exercises\/pay-once\/"><span data-field="verb">Start.*<h2>Day one.*<h3>Week one/s);
    expect(html).toMatch(/<h3>Week one.*"\/course\/week\/".*<h3>Our load/s);
    expect(book.course.steps.filter(({ key }) => !html.includes(`data-step="${key}"`))).toEqual([]);
    expect(book.course.units.filter(({ isOwn, title }) => isOwn !== true && html.includes(title))).toEqual([]);
    expect(unitIds.filter((id) => !html.includes(`id="unit-${id}"`))).toEqual([]);
    const reviews = buildUnitPages(book);
    // A moved unit with no lesson is a part by itself. The only lesson in "production" moved to "week".
    const withoutLessons = others.filter((id) => ["data-and-models", "production"].includes(id));
    expect(reviews.map(({ id }) => id)).toEqual(["week", ...withoutLessons, second!].map((id) => `course/${id}`));
    expect(reviews[0]!.html).toMatch(/id="results".*data-drill="access-points-are-offline"/s);
    const redirects = buildUnitRedirects(book);
    for (const id of [first!, ...others.filter((other) => !withoutLessons.includes(other))]) {
      const anchor = /url=[./]+short-book\/#([\w-]+)/.exec(redirects[`course/${id}/index.html`]!)![1]!;
      expect(html).toContain(`<li id="${anchor}">`);
    }
    expect(redirects).not.toHaveProperty([`course/${second!}/index.html`]);
  });

  it("sets every parameter of every experiment", () => {
    const experiments = new Map(claims.map(({ experiment }) => [experiment.id, experiment]));
    for (const [id, parameters] of Object.entries(released.parameters)) {
      for (const [key, spec] of Object.entries(parameters)) {
        for (const value of "min" in spec ? [spec.min, spec.max] : [spec.default]) {
          expect
            .soft(() => fitParameters(experiments.get(id)!.parameters, { [key]: value }), `${id}: ${key}`)
            .not.toThrow();
        }
      }
    }
  });
});

it("keeps a company's runbook step in its runbook when the paragraph that it replaced is gone", async () => {
  const { blocks } = readRecording("0.5.0.json.br").chapters.find(({ id }) => id === "physics/consensus")!;
  const { id, hash, text } = blocks.find((block) => block.text.includes("If two of five members are dead"))!;
  const { chapters } = await build(
    { blocks: [{ replace: `physics/consensus#${id}`, pin: hash, why, text: "Page Ann." }] },
    [[`base/${hash}.txt`, text]],
  );
  expect(chapters.flatMap((chapter) => chapter.blocks).find((block) => block.text === "Page Ann.")).toMatchObject({
    section: "replacing-an-etcd-member",
    override: { state: "base gone" },
  });
});

it("reports a step and a guess that are gone, and keeps the text below them", async () => {
  const { html, warnings } = await build({ pages: [{ add: "operate/ours", why }] }, [
    ["pages/operate/ours.md", '::step{id="retired"}\n\n::guess{id="retired"}\n\nOur text.\n'],
  ]);
  expect(html).toContain("Our text.");
  expect(warnings.map(({ problem }) => problem)).toEqual(['Unknown step "retired".', 'Unknown guess "retired".']);
});

it("reports a picture that leaves out a metric, which the book may have added since", async () => {
  const { markdown } = readRecording(recordings.at(-1)!).chapters.find((chapter) => /^omits:/m.test(chapter.markdown))!;
  const { warnings } = await build({ pages: [{ add: "physics/ours", why }] }, [
    ["pages/physics/ours.md", markdown.replace(/^omits:.*\n(?: .*\n)*/m, "")],
  ]);
  expect(warnings.map(({ problem }) => problem)).toContainEqual(expect.stringContaining(" hides "));
});

it("keeps the anchors of guesses that left a unit's review", async () => {
  const redirects = buildUnitRedirects((await build({})).book);
  expect(redirects["course/production/index.html"]).toContain('id="guess-clean-runs"');
  expect(redirects["course/security/index.html"]).toContain('id="guess-missed-commands"');
});

it("builds no version page for a removed chapter, and none with a draft's history", async () => {
  const { hash, text } = readRecording(recordings[0]!).chapters[0]!.blocks[0]!;
  const [file, draft] = ["pages/operate/queues.md", "---\ndraft: true\n---\n\n"];
  const { book, chapters } = await build(
    { pages: [{ replace: "operate/queues", why }], blocks: [{ after: "operate/gone#a", pin: hash, why, text: why }] },
    [
      [`base/${hash}.txt`, text],
      [file, draft],
    ],
  );
  const { dir } = book.edition!.edition;
  const git = (...args: string[]) =>
    execFileSync("git", ["-C", dir, "-c", "user.name=Us", "-c", "user.email=us@example.org", ...args]);
  git("init", "-q");
  for (const plan of ["Unannounced.", "Unannounced plan."]) {
    writeFileSync(join(dir, file), draft + plan);
    git("add", ".");
    git("commit", "-qm", plan);
  }
  const own = chapters.filter(({ id }) => id === "operate/queues" || id === "operate/gone");
  const pages = buildVersionPages({ ...book, parts: [{ ...book.parts[0]!, chapters: own }] });
  expect(pages.map(({ html }) => html.includes("Unannounced"))).toEqual([false, false]);
});

it("keeps a course and a drill that name things that are gone, and accepts links to retired pages", async () => {
  const steps = [{ lab: "gone" }, { drill: "shop", needs: ["a/gone"] }];
  const tracks = { manager: [{ chapter: "a/gone", ask: "Why?" }] };
  const { book, warnings } = await build({ course: { why, units: [{ id: "old", before: "older", steps }], tracks } }, [
    ["drills/shop.drill.yaml", shopDrillYaml.replace("operate/on-call-incidents", "a/gone")],
    ["pages/a.md", "[Symptoms](/what-breaks/) and [backups](/guarantees/#backups)"],
  ]);
  expect(book.course.units.at(-1)).toMatchObject({ title: "old", steps: [{ id: "shop" }] });
  expect(readEditionDrills(book)).toMatchObject([{ id: "shop", chapter: { url: "/short-book/" } }]);
  expect(warnings.map(({ problem }) => problem).toSorted()).toEqual([
    'No other unit has the ID "older".',
    `The drill "shop" needs "a/gone", which isn't in the course.`,
    'The new unit "old" needs a title and a goal.',
    'This handbook has no chapter "a/gone".',
    'Unknown chapter "a/gone".',
    'Unknown lab "gone".',
  ]);
});

it("builds the leaders' page from an edition's briefs, swapped questions, and tracks", async () => {
  const brief = (ask: string): string =>
    `:::brief[Why?]\nBecause.\n\n- The fix costs: Time.\n- Ask: ${ask}\n- A good answer: Yes.\n- [ ] was-done: Done. Evidence: the log.\n:::\n`;
  const plan = `title: Ours
owner: Us
base: fieldbook
course:
  why: Ours.
  meeting:
    - { replace: backups, brief: radios, check: radios#testing }
    - { replace: rollouts, brief: change/configuration-rollout, check: radios#testing }
    - { replace: access, brief: robust/caching, check: radios#history }
  tracks: { manager: [{ chapter: robust/overload, ask: "Who sheds load?" }] }
pages: [{ hide: secure/tenants-personal-data-audit, why: Ours. }]
blocks:
  - replace: operate/queues#the-brief
    why: Ours.
    text: |
${brief("What do our racks cost?").replaceAll(/^/gm, "      ")}`;
  const { book, warnings } = await build({}, [
    ["edition.yaml", plan],
    [
      "pages/radios.md",
      `# Radios\n\n${brief("Is loss < noise?")}\n## History\n\nOld.\n\n## Testing\n\n**Check:** It connects.\n`,
    ],
  ]);
  const { html } = buildSummaryPage(book);
  expect(html).toMatch(/"ask-backups">Is loss &lt; noise\?.*radios\/#b-\w+" aria-describedby="ask-backups">How to/s);
  expect(html).toMatch(/"ask-retries">Who can turn off.*"ask-bill">What do our racks cost\?.*Who sheds load\?/s);
  expect(html.match(/(?<=id="ask-)\w+(?="><mark)/g)).toEqual(["rollouts", "breaches"]);
  expect(html).not.toMatch(/ask-tenants|"ask-backups">Rehearse/);
  const problems = warnings.map(({ problem }) => problem).filter((problem) => !problem.includes("isn't pinned"));
  expect(problems).toEqual(['"radios#history" has no check.']);
});

it("reports a meeting's check that names a cut heading, instead of using another section's", async () => {
  const meeting = [{ replace: "access", brief: "robust/caching", check: "robust/service-discovery#troubleshooting" }];
  const { warnings } = await build({ course: { why, meeting } });
  expect(warnings.map(({ problem }) => problem)).toEqual([expect.stringContaining('heading "troubleshooting"')]);
});

it("keeps 0.8.0's overrides in the rearranged lessons, and drops our questions about what they replace", async () => {
  const { chapters: released } = readRecording("0.8.0.json.br");
  const targets = [
    ["operate/fleet", "someone tightens a firewall rule"],
    ["operate/fleet", "Here comes the thundering herd"],
    ["operate/delivery", "Many companies take all this as proof"],
    ["secure/tenants-personal-data-audit", "Every table has a tenant_id column"],
  ].map(([page, words]) => ({
    page: page!,
    ...released.find(({ id }) => id === page)!.blocks.find(({ text }) => text.includes(words!))!,
  }));
  const { book, html, pages } = await build(
    {
      blocks: targets.map(({ page, id, hash }) => ({
        replace: `${page}#${id}`,
        pin: hash,
        why,
        text: `Ours ${hash}.`,
      })),
    },
    targets.map(({ hash, text }) => [`base/${hash}.txt`, text]),
  );
  expect(book.edition!.overrides.map(({ state }) => state)).toEqual(["base gone", "base changed", "fits", "fits"]);
  for (const { hash } of targets) expect(html).toContain(`Ours ${hash}.`);
  expect(pages.get("operate/fleet")!.match(/(?<=;)monday-[a-z-]+/g)).toEqual([
    "monday-locked-out",
    "monday-deadline",
    "monday-missed-change",
  ]);
}, 300_000);

it("hides the headings that 0.8.0 editions name, and a scene's heading with the last of its text", async () => {
  const { chapters: released } = readRecording("0.8.0.json.br");
  const listBlocks = (page: string) =>
    released.find(({ id }) => id === page)!.blocks.map((block) => ({ page, ...block }));
  const fleet = listBlocks("operate/fleet");
  const findIndex = (heading: string): number => fleet.findIndex(({ id }) => id === heading);
  const targets = [
    ...fleet.slice(findIndex("cached-logins"), findIndex("token-and-certificate-expiration")),
    ...listBlocks("operate/delivery").filter(({ id }) =>
      /^(?:a-link-without-a-cause|what-a-survey-is-good-for)$/.test(id),
    ),
  ];
  const { pages, warnings } = await build(
    { blocks: targets.map(({ page, id, hash }) => ({ hide: `${page}#${id}`, pin: hash, why })) },
    targets.map(({ hash, text }) => [`base/${hash}.txt`, text]),
  );
  expect(warnings.map(({ problem }) => problem).filter((problem) => problem.includes("formerly"))).toEqual([]);
  expect(pages.get("operate/delivery")).not.toMatch(/<h\d[^>]* id="a-link-without-a-cause"/);
  // The other heading was cut, and only its links lead here.
  expect(pages.get("operate/delivery")).toMatch(/<h\d[^>]* id="what-the-dora-surveys-can-show"/);
  expect(pages.get("operate/fleet")).toMatch(/<h2[^>]* id="a-second-clock"/);
  expect(pages.get("operate/fleet")).not.toContain("a-feature-that-should-have-helped");
}, 300_000);
