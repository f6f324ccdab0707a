import fc from "fast-check";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { assemble, editBase, paths, useEdition, write, writeEdition } from "../editions/edition.fixture.ts";
import { toCanonicalText } from "../parse/canonical-text.ts";
import { flattenNodes } from "../parse/flatten-nodes.ts";
import type { EditOptions } from "./edit-block.ts";
import { applyEdit, draftSuggestion, getEditedFile, planEdit } from "./plan-edit.ts";
import { findTargets, listPages } from "./suggest.fixture.ts";

useEdition();

const accept = { rejectsMarkup: true };
const propose = { allowsMarkup: true };
const old = "https://old.example.org/d/1";

/** Changes some words in the block that has "Open", and returns the built page's text and links. */
function edit(from: string, to: string, options: EditOptions) {
  const found = findTargets(assemble(), paths.book, "Open")[0]!;
  const target = { ...found, quote: { start: 0, end: found.block.text.length } };
  const suggestion = draftSuggestion(target).replace(from, () => to);
  const { edit: planned, lostMarkup } = planEdit(target, suggestion, options);
  const current = readFileSync(join(paths.dir, getEditedFile(planned)), "utf8");
  for (const [file, text] of applyEdit(planned, current)) write(file, text);
  const blocks = listPages(assemble()).flatMap((page) => page.blocks);
  const block = blocks.find(({ text }) => text.includes("Open"))!;
  const nodes = flattenNodes("content" in block ? [block.content].flat() : []);
  const links = nodes.flatMap((node) => (node.type === "link" ? [[toCanonicalText(node), node.url] as const] : []));
  return { text: block.text, links, warns: lostMarkup !== undefined };
}

const writePage = (markdown: string): void => writeEdition("", { "pages/gateway.md": `# Gateway\n\n${markdown}\n` });

describe.each([
  ["Accept", accept],
  ["propose", propose],
])("%s", (_, options) => {
  it.each([
    [`[old dashboard](${old})`, "old dashboard", "https://new.example.org/d/2"],
    [`[dashboard](${old})`, "dashboard", "https://new.example.org/dashboard"],
    ["[dashboard](http://old.example.org/d/1)", "dashboard", old],
    [`[${old}](${old})`, old, `${old}/errors`],
    [`<${old}>`, old, `${old}?tab=2`],
    [`<a href="${old}">dashboard</a>`, "dashboard", "https://new.example.org/d/2"],
    [`[dashboard][d] now.\n\nMore.\n\n  [d]:\n  ${old}\n\nEnd`, "dashboard", "https://new.example.org/d/2"],
  ])("makes a URL that's typed over %s link to itself", (link, from, to) => {
    writePage(`Open ${link} now.`);
    expect(edit(from, to, options)).toEqual({ text: `Open ${to} now.`, links: [[to, to]], warns: true });
  });

  it.each([
    ["old.example.org", old, "new.example.org"],
    ["old.example.org/d/1", old, "old.example.org/d"],
    ["dashboard", old, "new.example.org/dashboard"],
    ["the old.example.org dashboard", old, "the 10.0.0.7 dashboard"],
    ["go/oncall", "https://go/oncall", "go/on-call"],
    ["wiki", "https://wiki/", "wiki2"],
    ["docs/a.md", "https://git.example.org/docs/a.md", "docs/b.md"],
    ["@org/owners", "https://git.example.org/org/teams/owners", "@org/admins"],
    ["#123", "https://git.example.org/issues/123", "#124"],
    ["v1.2", "https://git.example.org/tags/v1.2", "v1.3"],
    ["the guide", "https://git.example.org/docs/setup.md", "README.md"],
    ["dashboard", "https://grafana.acme/d/1", "metrics.acme"],
    ["dashboard", old, "grafana.corp"],
    ["dashboard", old, "see go/oncall"],
    ["runbook", "https://git.example.org/runbooks/db", "runbooks/cache"],
    ["dashboard", old, "example.de"],
    ["grafana", old, "metrics.corp.zone"],
    ["grafana", old, "the Metrics.NET board"],
    ["grafana", old, "пример.рф"],
    ["grafana", old, "metrics．zone"],
    ["grafana", old, "localhost:3000"],
    ["the guide", old, "the values.yaml guide"],
    ["OPS-123", "https://jira.example.org/browse/OPS-123", "OPS-124"],
  ])("removes the link when its label %s no longer names %s", (label, url, to) => {
    writePage(`Open [${label}](${url}) now.`);
    expect(edit(label, to, options)).toEqual({ text: `Open ${to} now.`, links: [], warns: true });
  });

  it.each([
    ["old dashboard", "new dashboard"],
    ["dashboard", "dashboard: errors, mostly (per team). Really"],
    ["dashboard", "old.example.org"],
    ["dashboard", "old.example.org/d/1"],
    ["Node.js dashboard", "board for Node.js"],
    ["old.example.org", "our dashboard"],
    ["the other.example.org mirror", "our other.example.org mirror"],
  ])("keeps the link when its label %s becomes %s", (label, to) => {
    writePage(`Open [${label}](${old}) now.`);
    const { text, links, warns } = edit(label, to, options);
    expect([text, links.map(([, url]) => url), warns]).toEqual([`Open ${to} now.`, [old], false]);
  });

  it("keeps a link that the same suggestion only rewords", () => {
    writePage(`Open [it](${old}), then [logs](https://b.org).`);
    expect(edit("it, then logs", "https://c.org, then traces", options).links).toEqual([
      ["https://c.org", "https://c.org"],
      ["traces", "https://b.org"],
    ]);
  });

  it("leaves the other links alone", () => {
    writePage(`Open [it](${old}), then [this one](${old}), then [a.org](https://b.org).`);
    expect(edit("it", "https://c.org", options).links).toEqual([
      ["https://c.org", "https://c.org"],
      ["this one", old],
      ["a.org", "https://b.org"],
    ]);
  });

  it.each([
    [`[read](${old})/[write](https://b.org)/[sync](https://c.org)`, "write", "save", 3],
    [`詳細は[old.example.org/](${old})を参照`, "参照", "確認", 1],
  ])("doesn't read %s as one address", (markdown, from, to, linkCount) => {
    writePage(`Open ${markdown} now.`);
    expect(edit(from, to, options).links).toHaveLength(linkCount);
  });

  it("fixes a link in the handbook's text", () => {
    editBase("operate/series.md", "Failures are independent here.", `Open [the dashboard](${old}) now.`);
    writeEdition("");
    expect(edit("the dashboard", "https://b.org", options).links).toEqual([["https://b.org", "https://b.org"]]);
  });
});

describe("a link that's typed for propose", () => {
  const typed = "[new dashboard](https://new.example.org/d/2)";

  it.each([`[old dashboard](${old})`, `<a href="${old}">old dashboard</a>`])("replaces %s", (link) => {
    writePage(`Open the ${link} and look.`);
    expect(edit("old dashboard", typed, propose).links).toEqual([["new dashboard", "https://new.example.org/d/2"]]);
  });

  it("doesn't keep the old target where it's shown as text", () => {
    writePage(`| A | B |\n| - | - |\n| Open | [old dashboard](${old}) |`);
    expect(edit("old dashboard", typed, propose).links.map(([, url]) => url)).not.toContain(old);
  });

  it("can't name another site", () => {
    writePage("Open it now.");
    expect(() => edit("it", "[a.org](https://b.org)", propose)).toThrow("one address and open another");
    expect(edit("it", "[b.org](https://b.org)", propose).links).toEqual([["b.org", "https://b.org"]]);
  });
});

it("never leaves the old target behind a new address, in any syntax", () => {
  const addresses = [
    ["https://old.example.org/d/1", old],
    ["old.example.org/d/1", old],
    ["old.example.org", "https://old.example.org/"],
    ["www.example.org/a_b", "https://www.example.org/a_b"],
    ["ops@example.org", "mailto:ops@example.org"],
    ["/d/1/errors", `${old}/errors`],
  ] as const;
  const syntaxes: readonly ((label: string, url: string) => string)[] = [
    (label, url) => `[${label}](${url})`,
    (label, url) => `[\`${label}\`](${url} "Title")`,
    (label, url) => `[**${label}**](${url})`,
    (label, url) => `**[${label}](<${url}>)**`,
    (label) => `[${label}][ref]`,
    (label, url) => `<a href="${url}">${label}</a>`,
    (label, url) => `<a href='${url}'><code>${label}</code></a>`,
  ];
  const containers = ["@", "- One.\n- @", "## @", "> @", "| A | B |\n| - | - |\n| x | @ |", "!!! note\n    @"];
  const changes: readonly ((address: string) => string)[] = [
    (address) => address.replace(/.$/, "z"),
    (address) => address.replace("e", "a"),
    (address) => (address.includes("@") ? `dev.${address}` : `${address}/next`),
    () => "https://new.example.org/d/2",
    () => "new.example.org",
    () => "https://new.example.org/errors",
    () => "www.example.org/errors",
  ];
  const pick = fc.constantFrom;
  const cases = fc.tuple(pick(...addresses), pick(...syntaxes), pick(...containers), pick(...changes));
  const property = fc.property(cases, pick(accept, propose), fc.boolean(), (parts, options, isOrdinary) => {
    const [[address, url], toLink, container, change] = parts;
    const label = isOrdinary ? "errors" : address;
    writePage(`${container.replace("@", () => `Open ${toLink(label, url)} now`)}\n\nEnd.\n\n[ref]: ${url}`);
    const { text, links } = edit(label, change(address), options);
    expect(text).toContain(`Open ${change(address)} now`);
    for (const [shown, target] of links) expect(target.replace(/^(?:mailto:|http:\/\/)/, "")).toBe(shown);
  });
  const numRuns = Number(process.env["FIELDBOOK_CASES"] ?? 40);
  fc.assert(property, { numRuns, seed: 1 });
});
