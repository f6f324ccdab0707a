import { expect, it } from "vitest";
import { assemble, useEdition, writeEdition } from "../editions/edition.fixture.ts";
import { fixtureOptions } from "../small-book.fixture.ts";
import { renderOrdinaryPage } from "./render-chapter-tabs.ts";

useEdition();

function render(markdown: string) {
  writeEdition("", { "pages/a.md": markdown });
  const book = assemble();
  const { html } = renderOrdinaryPage(book.pages[0]!, { ...fixtureOptions, renderClaim: (id) => id });
  const folds = /<details class="incident-spoiler.*?<\/details>/gs;
  return { book, html, visible: html.replaceAll(folds, ""), folded: html.match(folds) ?? [] };
}

const page = (fence: string): string =>
  `# Outage\n\n## Alert\n\nDown.\n\n~~~${fence}\nbreak-it\n~~~\n\n## Hints\n\n- Look.\n\n### More\n\nFix.\n\n## Actions\n\nLater.\n`;

it("links to the play view, and folds the fault and the hints", () => {
  const { book, html, visible, folded } = render(page("sh fault may-change=orders.id"));
  expect(book.warnings).toEqual([]);
  expect(folded).toEqual([expect.stringContaining("break-it"), expect.stringMatching(/Look\..*More.*Fix\./s)]);
  expect(visible).toMatch(/href="\/practice\/pages\/a\/".*Down\..*Hints.*Actions.*Later\./s);
  expect(visible).not.toMatch(/break-it|Look\.|Fix\./);
  // Threads find a block by its ID.
  for (const { id } of book.pages[0]!.blocks) expect(html).toContain(`id="${id}"`);
});

it.each(["What happened", "📖 Root cause"])("shows %j, and folds the setup and check blocks", (title) => {
  const scripts = "~~~sh fault setup\nadd-it\n~~~\n\n~~~sh fault check\ntest-it\n~~~";
  const markdown = `${page("sh fault")}\n## ${title}\n\nCause.\n\n### Detection\n\nLate.\n\n## Scripts\n\n${scripts}\n`;
  const { book, visible, folded } = render(markdown.replace("sh fault\n", "sh fault on=checkout\n"));
  expect(book.warnings).toEqual([]);
  expect(folded.slice(2)).toEqual([expect.stringMatching(/add-it.*test-it/s)]);
  expect(visible).not.toMatch(/add-it|test-it/);
  expect(visible).toMatch(/Cause\..*Detection.*Late\..*Scripts/s);
});

it("folds the archives under a caption, without their credentials", () => {
  const archives = `~~~text fault archives\nkafka https://a:SECRET@example.com/k.tgz?SECRET sha256=${"a".repeat(64)}\n~~~`;
  const scripts = "~~~sh fault setup\nadd-it\n~~~\n\n~~~sh fault request\nask\n~~~";
  const { book, html, folded } = render(`${page("sh fault on=ours")}\n${archives}\n\n${scripts}\n`);
  expect(book.warnings).toEqual([]);
  expect(folded.at(-1)).toMatch(/Archives, each unpacked at.*kafka https:\/\/example\.com\/k\.tgz sha256=.*add-it/s);
  expect(html + JSON.stringify(book.pages)).not.toContain("SECRET");
});

it("reads a title and sections that have no-break spaces after the #", () => {
  const { book } = render(page("sh fault").replaceAll("# ", "#\u00A0"));
  expect(book.warnings).toEqual([]);
  expect(book.pages[0]).toMatchObject({ title: "Outage", incident: { alert: "Down.", variations: 1 } });
});

it.each(["##", "###"])("folds each variation's fault and hints, below %s", (marks) => {
  const variation = (name: string): string =>
    `${marks} Cause ${name}\n\n~~~sh fault variation=${name}\nbreak-${name}\n~~~\n\n${marks}# Hints\n\nFix ${name}.\n\n${marks}# What happened\n\nStory ${name}.\n\n`;
  const shared = "# Outage\n\n## Alert\n\nDown.\n\n## Briefing\n\nTwo hosts.\n\n## Hints\n\nLook.\n\n## Causes\n\n";
  const { book, visible, folded } = render(shared + variation("a") + variation("b"));
  expect(book.warnings).toEqual([]);
  expect(book.pages[0]!.incident).toMatchObject({ variations: 2, briefing: [{ spans: [{ text: "Two hosts." }] }] });
  const secrets = ["Look.", "break-a", "Fix a.", "break-b", "Fix b."];
  expect(folded).toEqual(secrets.map((text) => expect.stringContaining(text) as string));
  expect(visible).toMatch(/Two hosts\..*Story a\..*Story b\./s);
});

const steps = "1. Run:\n\n   ~~~sh fault\n   break-it\n   ~~~\n";

it.each(["## Alert", "# Alert"])("folds a list that has the fault in it, below %j", (heading) => {
  expect(render(`${heading}\n\nDown.\n\n## Fault\n\n${steps}`).folded).toEqual([expect.stringContaining("break-it")]);
});

it.each([
  ["no alert", `${steps}\n## Hints\n\nLook.\n`],
  ["an empty alert", `## Alert\n\n## Steps\n\n${steps}`],
  ["two faults", `${page("sh fault")}\n${steps}`],
  ["a hidden check", `${page("sh fault")}\n{#\n~~~sh fault check\ntest-it\n~~~\n#}\n`],
  ["an unknown option", page("sh fault quietly")],
])("leaves a page alone if it can't be played, because it has %s", (_, markdown) => {
  const { html } = render(markdown);
  expect(html).toContain("break-it");
  expect(html).not.toMatch(/<details|play this incident/);
});

it.each(["sh", "sh faulty", "text fault"])("leaves a page alone if its block is marked %j", (fence) => {
  expect(render(page(fence)).html).not.toMatch(/<details|play this incident/);
});

const check = "~~~sh fault check\ntest-it\n~~~";
const prefixLines = (prefix: string): string => check.replaceAll(/^/gm, prefix);

it.each([
  `> [!NOTE]\n${prefixLines("> ")}`,
  `- One\n  - Two\n\n${prefixLines("    ")}`,
  `<details><summary>Ours</summary>\n\n${check}\n\n</details>`,
  `:::note\n${check}\n:::`,
  `:::lens{for=manager}\n- [ ] Done.\n\nThen:\n\n1. Run this.\n\n${prefixLines("   ")}\n:::`,
  `A note.[^1]\n\n[^1]: This:\n\n${prefixLines("    ")}`,
])("folds a nested check, and leaves it out of the summary: %j", (nested) => {
  const { book, html, visible } = render(page("sh fault").replace("# Outage", `# Outage\n\n${nested}`));
  expect(book.warnings).toEqual([]);
  expect(html).toContain("test-it");
  expect(visible + book.pages[0]!.summary).not.toContain("test-it");
});
