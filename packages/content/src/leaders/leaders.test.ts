import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { assemble, findChapter, paths, pin, useEdition, writeEdition } from "../editions/edition.fixture.ts";
import { collectChapterChecks } from "../extract/chapter-checks.ts";
import { renderChapter } from "../render/render-chapter.ts";
import { renderLensBox } from "../render/render-lens-box.ts";
import { catchContentError, fixtureOptions, parseFixture, readFixture } from "../small-book.fixture.ts";

const check = "- [ ] list-exists: We have a list. Evidence: the list.";

const brief = `:::brief[Are we reliable?]
Not very.

- The fix costs: Fallbacks.
- Ask: What can we run without?
- A good answer: A list.
${check}
:::`;

const decision = `:::decision[Do we pay?]{id=pay by=CTO}
Suppose we can.

\`\`\`yaml
uses: [servers]
numbers:
  cost: { ask: Cost, unit: $, min: 1, max: 9 }
simulated:
  up: { claim: twenty, of: availability }
let:
  price: servers * cost
answers: { say: "It's {price:dollars}." }
rows: { price: Price }
options:
  - { id: wait, name: Wait, accepts: Outages., cells: { price: { say: Nothing } } }
  - { id: buy, name: Buy, accepts: Waste., cells: { price: { say: "{price}" } } }
\`\`\`

Staff time is left out.

${check}
:::`;

const withBlock = (text: string, block: string): string =>
  text.replaceAll(/^:::lens.*?^:::$/gms, "").replace("## Limits", () => `${block}\n\n## Limits`);
const parse = (block: string) => parseFixture(withBlock(readFixture("operate/series.md"), block));

it.each([brief, decision])("one block serves both audiences and keeps their links and checks (%#)", (block) => {
  const chapter = parse(block);
  const box = chapter.blocks.find(({ kind }) => kind === "lens")!;
  expect(box.lenses).toEqual(["engineer", "manager", "executive"]);
  expect([chapter.formerIds.get("for-manager"), chapter.formerIds.get("for-executive")]).toEqual([box.id, box.id]);
  expect(collectChapterChecks([chapter]).map(({ id }) => id)).toEqual(["operate/series#list-exists"]);
  expect(renderLensBox(chapter, "manager", fixtureOptions)).toContain('data-check="list-exists"');
  expect(renderLensBox(chapter, "executive", fixtureOptions)).not.toContain("data-check");
});

it("lets a brief say what goes wrong without the fix", () => {
  const chapter = parse(brief.replace("- The fix", "- Without the fix: Outages.\n- The fix"));
  expect(renderLensBox(chapter, "executive", fixtureOptions)).toContain("Without the fix:</span> Outages.");
});

it.each([
  [brief, "- Ask:", "- Without the fix: Outages.\n- Ask:", "The lines are: - Without the fix: …, - The fix costs"],
  [brief, "- The fix costs: Fallbacks.\n", "", "doesn't belong here"],
  [brief, "Not very.", "Only 98% of the time.", "without a claim"],
  [decision, "min: 1, max: 9", "value: 5, min: 1, max: 9", "is money"],
  [decision, "say: Nothing", "say: About 5", "literal number 5"],
  [decision, "price:dollars", "price:euros", 'Unknown format "euros"'],
  [decision, "servers * cost", "server * cost", 'doesn\'t define "server"'],
  [decision, "{ price: Price }", "{ price: Price, bad: A bad day }", 'nothing for "bad"'],
  [decision, "claim: twenty", "claim: new-then-old", "isn't on this page"],
  [decision, "claim: twenty", "claim: new-then-old", 'add ::claim{id="new-then-old"}'],
  [decision, "id: buy", "id: wait", "used twice"],
])("rejects an invalid block (%#)", (block, passage, replacement, problem) => {
  expect(catchContentError(() => parse(block.replace(passage, replacement))).message).toContain(problem);
});

const withCalculator = (meta: string, from = "servers"): string =>
  brief.replace(
    check,
    `\n\`\`\`yaml ${meta}
numbers:
  fleet: { ask: Servers, value: 2, min: 1, max: 9, from: ${from} }
answers: [{ say: "{fleet} servers." }]
\`\`\`\n\n${check}`,
  );

it("folds a brief's calculator away only if it has its own question", () => {
  const options = { ...fixtureOptions, renderClaim: () => "", renderCalculator: () => "CALCULATOR" };
  const render = (meta: string): string => renderChapter(parse(withCalculator(meta)), options).html;
  expect(render('calculator="How many?"')).toMatch(/<summary>How many\?<\/summary><div[^>]*>CALCULATOR/);
  expect(render("")).toMatch(/brief-calculator[^>]*>CALCULATOR/);
});

it("rejects a calculator input that starts from a number that decisions don't share", () => {
  expect(catchContentError(() => parse(withCalculator("", "server"))).message).toContain('a number named "server"');
});

describe("an edition written for two boxes", () => {
  useEdition();

  const indent = (text: string): string => `|\n${text.replaceAll(/^/gm, "      ")}\n`;
  const boxes = {
    manager: ":::lens{for=manager}\n- [ ] Ours.\n:::",
    executive: ":::lens{for=executive}\nIt's :number[98.0%]{claim=twenty}. Is that enough?\n:::",
  };

  it.each([
    [brief, ["executive"], ["the-brief", "for-executive"], ["We have a list."]],
    [brief, ["manager"], ["for-manager"], ["Ours."]],
    [brief, ["manager", "executive"], ["for-manager", "for-executive"], ["Ours."]],
    [decision, ["manager", "executive"], ["the-decision", "for-manager", "for-executive"], ["Ours."]],
  ] as const)("keeps its text after the base merges them (%#)", (block, replaced, ids, checks) => {
    const entries = replaced.map(
      (lens) => `  - replace: operate/series#for-${lens}\n    why: W.\n    text: ${indent(boxes[lens])}`,
    );
    writeEdition(`blocks:\n${entries.join("")}`);
    pin();
    const path = join(paths.book, "operate/series.md");
    writeFileSync(path, withBlock(readFileSync(path, "utf8"), block));
    const book = assemble();
    const blocks = findChapter(book, "operate/series")!.blocks.filter((item) => item.kind === "lens");
    expect(blocks.map(({ id }) => id)).toEqual(ids);
    expect(blocks.flatMap((box) => box.checks.map(({ text }) => text))).toEqual(checks);
    expect(book.overrides.map(({ state }) => state)).toEqual(replaced.map(() => "base changed"));
  });

  it("can hide a decision that the lesson links to", () => {
    const path = join(paths.book, "operate/series.md");
    writeFileSync(path, withBlock(readFileSync(path, "utf8"), `${decision}\n\n[Decide.](#the-decision)`));
    writeEdition("blocks:\n  - hide: operate/series#for-executive\n    why: W.\n");
    pin();
    expect(findChapter(assemble(), "operate/series")!.blocks.filter(({ kind }) => kind === "lens")).toEqual([]);
  });

  it("can add a decision of its own", () => {
    writeEdition(`blocks:\n  - after: operate/series#for-manager\n    why: W.\n    text: ${indent(decision)}`);
    pin();
    expect(findChapter(assemble(), "operate/series")!.blocks.map(({ id }) => id)).toContain("the-decision");
  });

  it("can use its own words and numbers in a decision on its own page", () => {
    const own = decision
      .replace("Suppose we can.", "We were down for 47 minutes.")
      .replace("say: Nothing", "say: More EC2 in us-east-1")
      .replace("min: 1, max: 9", "value: 5, min: 1, max: 9");
    writeEdition("", { "pages/outage.md": `${own}\n\n::claim{id=twenty}\n` });
    const { pages, warnings } = assemble();
    expect([pages[0]?.blocks[0]?.id, warnings]).toEqual(["the-decision", []]);
  });
});
