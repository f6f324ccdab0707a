import { findLensBlock, parseChapter, renderChapter } from "@fieldbook/content";
import type { Chapter } from "@fieldbook/content";
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { calculateDecision, fillPlain, pickAnswer, readInputs } from "../../features/decision/calculate.ts";
import type { DecisionData } from "../../features/decision/decision-data.ts";
import { renderConclusion, renderDecisionForm, renderRollUpRow } from "../../features/decision/decision-view.ts";
import { applyEdit, formatFragment, mergeEntries, parseFragment, readRecord } from "../../features/decision/entries.ts";
import type { Entries } from "../../features/decision/entries.ts";
import { formatMemo } from "../../features/decision/memo.ts";
import { describeTotalCost } from "../../features/decision/total-cost.ts";
import { assertLeadersPagesHonest, listExtraRuns } from "../data/leader-checks.ts";
import { readStoredRuns } from "../data/leader-runs.ts";
import { book } from "../data/site-book.fixture.ts";
import { formatLeadersNumbers, listDecisions, renderComparison } from "./leaders-section.ts";
import { renderOptions } from "./render-options.ts";

const chapters = book.parts.flatMap((part) => part.chapters);
const decisions = listDecisions(chapters, book);
const findDecision = (id: string) => decisions.find((decision) => decision.id === id)!;
const saved = findDecision("what-saved-means");
const today = "2027-03-01";

it("has a stored result for every extra run, and no others", () => {
  const keys = listExtraRuns(book).map(({ key }) => key);
  expect(Object.keys(readStoredRuns()), "Run: npm run store-runs").toEqual(keys);
});

it("says that a brief's numbers are an example before it shows any", () => {
  const pictures = chapters.flatMap((chapter) =>
    chapter.blocks.flatMap((block) =>
      block.kind === "lens" && block.comparison ? renderComparison(block.comparison, chapter, book) : [],
    ),
  );
  expect(pictures.length).toBeGreaterThan(0);
  for (const html of pictures) expect(html.split("<table>")[0]).toContain("numbers that we chose");
});

it("gives every chapter one brief or one decision", () => {
  const forms = chapters.map(({ blocks }) =>
    blocks.flatMap((block) => (block.kind === "lens" ? [block.form] : [])).join(),
  );
  expect(new Set(forms)).toEqual(new Set(["brief", "decision"]));
});

describe("the build", () => {
  const manual = readFileSync(new URL("../../../../../docs/reference/leaders.md", import.meta.url), "utf8");
  const [brief = "", smallest = "", decision = ""] = [...manual.matchAll(/^````markdown\n(.*?)^````/gms)].map(
    ([, text]) => text,
  );

  function build(block: string): Chapter {
    const claim = /claim: ([\w-]+)/.exec(block)![1]!;
    const text = `---\ntitle: T\nsubtitle: S\nsummary: S\n---\n\n${block}\n::claim{id="${claim}"}\n\n## Limits\n\nNone.\n`;
    const chapter = parseChapter(text, { ...book, path: "book/part/page.md" });
    assertLeadersPagesHonest({ ...book, parts: [{ ...book.parts[0]!, chapters: [chapter] }] });
    return chapter;
  }

  it("accepts the manual's examples, links numbers to their runs, and prints a table without controls", () => {
    expect(renderChapter(build(brief), renderOptions(book)).html).toMatch(/patience=60&amp;cut=90#[\w-]+">900</);
    const { html } = renderChapter(build(decision), { ...renderOptions(book), renderClaim: () => "", medium: "paper" });
    expect(html).toMatch(/<table class="decision-table.*short=\w+#[\w-]+">17%</s);
    expect(html).not.toMatch(/<input|<button/);
  });

  const buildSmallest = (block: string): Chapter =>
    parseChapter(`---\ntitle: T\nsubtitle: S\nsummary: S\n---\n\n${block}\n## Limits\n\nNone.\n`, {
      ...book,
      path: "book/part/page.md",
    });

  it("needs exactly the keys that the manual marks as required, which are its smallest example's", () => {
    const table = manual.slice(manual.indexOf("| `applies`"), manual.indexOf("Name the baseline"));
    const required = [...table.matchAll(/^\| `(\w+)` +\| Required\./gm)].map(([, key]) => key!);
    expect(smallest.match(/^\w+(?=:)/gm)).toEqual(required);
    expect(listDecisions([buildSmallest(smallest)], book)).toHaveLength(1);
    for (const key of required) {
      const without = smallest.replace(new RegExp(`^${key}:.*\\n(?: .*\\n)*`, "m"), "");
      expect(() => buildSmallest(without)).toThrow(new RegExp(`"${key}".*missing`));
    }
  });

  it("counts a decision as an edition's own if it's on the edition's page or in its passage", () => {
    const stock = buildSmallest(smallest);
    const location = { path: "ours/edition.yaml", line: 1 };
    const override = {
      edition: "Ours",
      target: "block",
      id: "a",
      action: "add",
      why: "",
      location,
      state: "fits",
    } as const;
    const inPassage = { ...stock, blocks: stock.blocks.map((block) => ({ ...block, override })) };
    const listed = listDecisions([stock, { ...stock, isEditionPage: true }, inPassage], book);
    expect(listed.map(({ isOwn }) => isOwn)).toEqual([undefined, true, true]);
  });

  it("takes an edition's values as facts, its advice as its own, and its costs as the first year's", () => {
    const priced = smallest
      .replace("rows:", "numbers: { often: { ask: Outages, value: 2, min: 0, max: 9 } }\nrows:")
      .replace("id: queue,", "id: queue, advised: true, total: 500, costs: { work: 500 },")
      .replace("id: double,", "id: double, total: 400 * often,");
    const page = buildSmallest(priced);
    const [stock, own] = listDecisions([page, { ...page, isEditionPage: true }], book);
    const readForm = (data: DecisionData) => renderDecisionForm(data).replace(/data-decisions=".*?"/, "");
    expect(readForm(stock!)).toMatch(/The queue is cheaper.*Usual advice.*Outages: 2 \(the handbook/s);
    expect(readForm(own!)).toMatch(/\$500 in the first year, against \$800.*Recommended.*Outages: 2\./s);
    expect(renderConclusion(own!, {})).not.toContain("still recommend");
    expect(renderConclusion(own!, { "checkout-fix.often": "1" })).toMatch(/favor “Double.*still recommend “Shorten/);
    const chosen = { "checkout-fix.chosen-option": "queue" };
    expect(describeTotalCost([stock!], chosen, today)).toContain("$500 a year");
    expect(describeTotalCost([own!], chosen, today)).toContain("$500 in the first year");
  });

  it("only explains the kinds of numbers that a decision shows", () => {
    const findLegend = (chapter: Chapter) =>
      /"decision-legend">(.*?)<\/p>/.exec(renderDecisionForm(listDecisions([chapter], book)[0]!))?.[1];
    const typed = buildSmallest(smallest);
    expect(findLegend(typed)).toBeUndefined();
    expect(formatLeadersNumbers(findLensBlock(typed, "executive")!, typed, book)).not.toContain("†");
    const computed = smallest.replace("rows:", "let: { days: 3 }\nrows:").replace("Three days", '"{days} days"');
    expect(findLegend(buildSmallest(computed))).toBe("<mark>Shaded</mark> numbers are arithmetic.");
    expect(findLegend(build(decision))).toMatch(/Underlined.*simulated.*Shaded.*arithmetic/);
  });

  it("rejects a picture that hides a metric, unless it says why", () => {
    const hiding = brief.replace(/^.*of: refused.*\n/m, "");
    expect(() => build(hiding)).toThrow(/page\.md:\d+.*The picture hides refused = 100\./s);
    const explained = build(hiding.replace("runs:", "omits: { refused: Customers retry. }\nruns:"));
    expect(renderChapter(explained, renderOptions(book)).html).not.toContain("Customers retry.");
  });

  it("rejects an option that hides a metric which another option shows", () => {
    const { path } = chapters.find(({ id }) => id === "physics/replication")!;
    const source = readFileSync(new URL(`../../../../../${path}`, import.meta.url), "utf8");
    const block = /^:::decision.*?^:::\n/ms.exec(source)![0];
    expect(() => build(block.replace("{waitRefused} time out", "Fine"))).toThrow('"always-two" hides refused = 6,000');
  });

  it("rejects arithmetic that disagrees with its run, and parameters that don't exist", () => {
    const agrees = "agrees: [{ formula: guess, with: fails, input: busy, at: [80], within: 1 }]\nlet:\n  guess: 5";
    expect(() => build(decision.replace("let:", agrees))).toThrow(
      /"guess" is 5 at busy = 80, but the run gives 16\.\d/,
    );
    expect(() => build(decision.replace("short: true", "shrot: true"))).toThrow('Unknown parameter "shrot"');
  });
});

describe("a decision", () => {
  const company: Entries = {
    servers: "120",
    serverCost: "$400",
    hourLow: "100,000",
    hourHigh: "400000",
    hours: "8",
    "what-saved-means.databaseCost": "3,000",
    "separate-releases.ready": "80",
    "release-freeze.target": "99.9",
    "release-freeze.releases": "120",
    "release-freeze.down": "72",
    "separate-releases.changes": "50",
    "separate-releases.splitCost": "700,000",
  };
  const conclude = (id: string, entries: Entries): string => {
    const values = calculateDecision(findDecision(id), entries);
    return fillPlain(pickAnswer(findDecision(id).answers, values).say, values);
  };

  it.each([
    // $36,000 is 0.36 hours at $100,000.
    ["what-saved-means", /\$36,000 a year.*22 minutes.*5 minutes/],
    // 41 servers cost $196,800. They save all of $800,000, or a sixth of it once the excess is turned away.
    ["lost-data-center", /\$200,000 a year.*once in 4\.1 years.*once in 16 years.*once in 8 months/],
    ["blast-radius", /fewer than one in a thousand of the others/],
    // The target allows 43.2 of the 72 minutes, and each release causes 0.6.
    ["release-freeze", /29 minutes.*48 of this team's 120 releases.*\$1,000\..*\$4,000/],
    // 50 changes each ship 1.3 weeks sooner.
    ["separate-releases", /1\.3 weeks sooner.*\$11,000/],
  ])("computes the conclusion of %s", (id, expected) => {
    expect(conclude(id, company)).toMatch(expected);
  });

  it("has an answer for every cell, and no dollars, until the reader enters some", () => {
    for (const decision of decisions) {
      const values = calculateDecision(decision, {});
      for (const answers of [decision.answers, ...decision.options.flatMap(({ cells }) => Object.values(cells))]) {
        expect(fillPlain(pickAnswer(answers, values).say, values)).not.toMatch(/\$|\?|Needs your/);
      }
    }
  });

  it.each(["abc", "1,2", "-5", "0x10", "1e3", "0"])("reports the cost %j and calculates nothing from it", (text) => {
    const entries = { ...company, "what-saved-means.databaseCost": text };
    expect([...readInputs(saved, entries).errors.keys()]).toEqual(["what-saved-means.databaseCost"]);
    expect(conclude(saved.id, entries)).not.toContain("$");
  });

  const chosen = { ...company, "what-saved-means.chosen-option": "two-of-three" };
  const signed = applyEdit(chosen, "what-saved-means.decided-by", 'Ann "<b>" Lee', today, saved);

  it("is signed for one option, until its review is due", () => {
    const getStatus = (entries: Entries, day = today): string => readRecord(saved, entries, day).status;
    expect([company, chosen, signed].map((entries) => getStatus(entries))).toEqual(["Open", "Proposed", "Decided"]);
    expect(getStatus(signed, "2028-03-02")).toBe("Review due");
    expect(getStatus(applyEdit(signed, "what-saved-means.chosen-option", "always-two", today))).toBe("Proposed");
    expect(getStatus(mergeEntries(signed, { "what-saved-means.chosen-option": "always-two" }))).toBe("Proposed");
  });

  it("puts only its own numbers in a link", () => {
    expect(formatFragment([saved], signed)).not.toContain("serverCost");
    expect(parseFragment([saved], `${formatFragment([saved], chosen)}&servers=1`)).toEqual(
      Object.fromEntries(Object.entries(chosen).filter(([key]) => /^(?:hour[LH]|what-saved)/.test(key))),
    );
  });

  it("has an owner, a price, and a date in the memo and the roll-up, with the reader's text escaped", () => {
    const memo = formatMemo(saved, signed, {
      today,
      link: "https://a.example/",
      checked: new Set(["backup-was-restored"]),
    });
    expect(memo).toContain(
      '---\nstatus: accepted\ndate: 2027-03-01\nowner: "Ann \\"<b>\\" Lee"\nrevisit: 2028-03-01\n---',
    );
    expect(memo).toContain('- **Owner:** Ann "\\<b\\>" Lee');
    expect(memo).toContain("- **Price:** $36,000 a year, plus engineering time.");
    expect(memo.match(/^- \[x\] .*/gm)).toEqual([expect.stringContaining("We restored a backup")]);
    expect(renderRollUpRow(saved, signed, today)).toMatch(/&lt;b&gt;.*2028-03-01.*\$36,000.*both standbys.*Decided/s);
  });
});
