import { describe, expect, it } from "vitest";
import { anchorChapter, indexRevision, resolveAnchors, selectorsFor } from "../anchors/index.ts";
import type { Chapter } from "../chapter.ts";
import { extractAlertRules } from "../extract/alert-rules.ts";
import { collectSnippetFiles } from "../extract/snippets.ts";
import { renderChapterMarkdown } from "../render/chapter-markdown.ts";
import { renderChapter } from "../render/render-chapter.ts";
import { catchContentError, fixtureOptions, readFixture } from "../small-book.fixture.ts";
import { parseChapter } from "./parse-chapter.ts";

const rules = "groups:\n  - rules:\n      - alert: Lag\n        annotations: { summary: Behind }\n";
const files = new Map([
  ["operate/recipes/series/lag.yaml", rules],
  [
    "operate/recipes/series/retired.yaml",
    "old.sh: { why: Use Patroni., see: limits }\nlag.yaml: { why: No., see: limits }",
  ],
  [
    "operate/figures/log.svg",
    '<svg viewBox="0 0 360 40"><text class="ok">a &lt;b&gt;</text><g class="bad"><path class="arrow" d="M0 0H9"/></g></svg>',
  ],
]);
const base = readFixture("operate/series.md");
const firstLine = base.split("\n").length + 1;

const parse = (markdown: string): Chapter =>
  parseChapter(`${base}\n${markdown}\n`, {
    ...fixtureOptions,
    readFile: (path) => (files.has(path) ? { path, text: files.get(path)! } : undefined),
  });
const render = (markdown: string, medium?: "paper"): string =>
  renderChapter(parse(markdown), { glossary: fixtureOptions.glossary, renderClaim: () => "", medium }).html;

const recipe = '::recipe[Pages on **lag**.]{file="lag.yaml" test="lag.alerts.yaml"}';
const tabs = ":::tabs\n```js file=a.mjs test=t\none\n```\n\n```go file=a.go test=t\ntwo\n```\n:::";
const figure = "![A log keeps records.](figures/log.svg)";

describe("a runbook", () => {
  const runbook =
    '## Full disk\n\n1. Stop `cron`.\n\n::runbook[We ran it.]{test="t"}\n\nThen wait.\n\n## Other\n\nText.';

  it("gives its test the whole section, and no other", () => {
    expect(collectSnippetFiles(parse(runbook))).toEqual(
      new Map([["t", { "full-disk.runbook": "Stop cron.\nBasis: We ran it.\nThen wait.\n" }]]),
    );
  });

  it.each([
    ['::runbook{test="t"}', "whether it was run"],
    ['::runbook[Ran.]{test="../t"}', "Invalid file name"],
  ])("rejects %s", (markdown, problem) => {
    expect(() => parse(markdown)).toThrow(problem);
  });
});

describe("a recipe", () => {
  it("becomes an untested notice once its file is retired", () => {
    const chapter = parse('::recipe[Fails over.]{file="old.sh" test="t"}');
    expect(chapter.blocks.at(-1)?.text).toContain("old.sh is retired and does nothing. Use Patroni.");
    expect(collectSnippetFiles(chapter).size).toBe(0);
  });

  it("keeps the ID, test files, and alerts of the code block that it replaces", () => {
    const printed = parse(`\`\`\`yaml file=lag.yaml test=lag.alerts.yaml\n${rules}\`\`\``);
    const moved = parse(recipe);
    expect(moved.blocks.at(-1)?.id).toBe(printed.blocks.at(-1)?.id);
    expect(collectSnippetFiles(moved)).toEqual(new Map([["lag.alerts.yaml", { "lag.yaml": rules }]]));
    expect(extractAlertRules(moved)).toEqual(extractAlertRules(printed));
    expect(extractAlertRules(moved)).toHaveLength(1);
  });

  it("is collapsed on a page and open on paper", () => {
    expect(render(recipe)).toMatch(/class="recipe".*<strong>lag<\/strong>.*<details.*Show lag\.yaml.*Behind/su);
    expect(render(recipe, "paper")).toMatch(/<strong>lag<\/strong>.*Behind/su);
    expect(render(recipe, "paper")).not.toContain("<details");
  });
});

describe("a thread on printed code", () => {
  const old = anchorChapter(parse(`\`\`\`yaml file=lag.yaml test=lag.alerts.yaml\n${rules}\`\`\``));
  const anchor = selectorsFor(old, { kind: "text", block: old.blocks.at(-1)!.id, start: 0, end: 6 });
  const resolve = (markdown: string) =>
    resolveAnchors([anchor], indexRevision([anchorChapter(parse(markdown))]), indexRevision([old]))[0];

  it("follows the code into a recipe", () => {
    expect(resolve(`## In production\n\n${recipe}`)?.state).toBe("moved");
  });

  it("keeps its quotation when a figure replaces the code", () => {
    expect(resolve(figure)).toMatchObject({
      state: "earlier text",
      oldText: expect.stringContaining("groups") as string,
    });
  });
});

describe("tabs", () => {
  it("are tested like other code blocks", () => {
    expect(collectSnippetFiles(parse(tabs)).get("t")).toEqual({ "a.mjs": "one\n", "a.go": "two\n" });
  });

  it("are one radio group each on a page, and plain blocks on paper", () => {
    const html = render(`${tabs}\n\n${tabs}`);
    expect(new Set(html.match(/name="[^"]+-tabs"/gu)).size).toBe(2);
    expect(html.match(/ checked/gu)).toHaveLength(2);
    expect(html).toMatch(/>JavaScript<\/label>.*one.*>Go<\/label>.*two/su);
    expect(render(tabs, "paper")).not.toContain("<input");
  });
});

describe("a figure", () => {
  it("is inlined with its alt text, escaped labels, and an arrowhead in its group's tone", () => {
    const html = render(figure);
    expect(html).toContain('role="img"><title>A log keeps records.</title>');
    expect(html).toContain('<text class="d-ok">a &#x3C;b></text>');
    expect(html).toMatch(/<marker id="([^"]+-bad)".*marker-end="url\(#\1\)"/u);
  });

  it("has its alt text and labels as its text, so diffs and threads see them", () => {
    expect(parse(figure).blocks.at(-1)?.text).toBe("A log keeps records.\na <b>");
  });

  it("becomes its alt text in plain Markdown", () => {
    const markdown = renderChapterMarkdown(parse(figure), () => ({ description: "", control: "", leavesOut: "" }));
    expect(markdown).toContain("*Figure: A log keeps records.*");
  });
});

it.each([
  ["![](figures/log.svg)", "no alt text"],
  ["![A](figures/gone.svg)", "operate/figures/gone.svg is missing"],
  ["![A](figures/../../log.svg)", "isn't an SVG file in figures/"],
  ["![A](https://example.com/log.svg)", "isn't an SVG file in figures/"],
  [`- ${figure}`, "A figure isn't allowed here"],
  ['::recipe[A]{file="gone.sh" test="t"}', "operate/recipes/series/gone.sh is missing"],
  ['::recipe[A]{file="../../series.md" test="t"}', "Invalid file name"],
  ['::recipe[A]{file="lag.yaml"}', "exactly one of"],
  ['::recipe{file="lag.yaml" test="t"}', "no description"],
  [":::tabs\nText\n:::", "only contain code blocks"],
])("rejects %s", (markdown, problem) => {
  const error = catchContentError(() => parse(markdown));
  expect(error.problem).toContain(problem);
  expect(error.line).toBe(firstLine);
});

it("marks web-only text without changing its block's ID", () => {
  expect(render("Look. :web[Drag _it_.]")).toContain('Look. <span class="web-only">Drag <em>it</em>.</span>');
  expect(parse("Look. :web[Drag _it_.]").blocks.at(-1)!.id).toBe(parse("Look. Drag _it_.").blocks.at(-1)!.id);
  expect(() => parse("Deploy app:web now.")).toThrow('":web" has no text');
});
