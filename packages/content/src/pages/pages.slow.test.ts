import { readdirSync, readFileSync, symlinkSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { formatWarning } from "../content-error.ts";
import {
  assemble,
  catchErrorMessage,
  findChapter,
  paths,
  useEdition,
  write,
  writeEdition,
} from "../editions/edition.fixture.ts";
import { renderOrdinaryPage } from "../render/render-chapter-tabs.ts";
import { fixtureOptions } from "../small-book.fixture.ts";
import type { PageEntry } from "./ordinary-pages.ts";

useEdition();

const options = { ...fixtureOptions, renderClaim: (id: string) => id };

/** Publishes `pages/a.md` next to other files. The HTML leaves out the blocks' generated IDs. */
function publish(markdown: string, files: Readonly<Record<string, string>> = {}, plan = "") {
  writeEdition(plan, { "pages/a.md": markdown, ...files });
  const book = assemble();
  const page = book.pages.find(({ id }) => id === "pages/a")!;
  const html = renderOrdinaryPage(page, options).html.replaceAll(/ id="b-[\da-f-]+"| data-lenses="[^"]*"/g, "");
  return { book, page, html, warnings: book.warnings.map(formatWarning) };
}

describe("a page renders", () => {
  it.each([
    [
      "colons",
      "At 09:12, redis:6379 and a:b[link](https://a.example).",
      'At 09:12, redis:6379 and a:b<a href="https://a.example">link</a>.',
    ],
    [
      "a closed MkDocs section",
      '??? note "More"\n    One.',
      '<details data-callout="note" class="print-expanded"><summary>More',
    ],
    ["an open MkDocs warning", '???+ warning "Production"\n    One.', '<details open data-callout="warning"'],
    ["a capitalized kind", '!!! Danger "Production"\n    One.', '<blockquote data-callout="caution"'],
    ["an MkDocs tab", '=== "Go"\n    One.', '<details open class="print-expanded"><summary>Go'],
    ["an unknown directive", "::before", "<p>::before</p>"],
    ["a reference link", "[this][a]\n\n[a]: https://a.example", '<a href="https://a.example">this</a>'],
    ["a footnote", "Text.[^n]\n\n[^n]: Note.", '<li id="footnote-1">Note. <a href="#footnote-ref-1"'],
    [
      "an alert",
      "> [!WARNING]\n> Hot.",
      '<blockquote data-callout="warning">\n<p><strong>Warning</strong></p>\n<p>Hot.</p>',
    ],
    [
      "a GitBook hint",
      '{% hint style="danger" %}\n*Hot.*\n{% endhint %}',
      'data-callout="caution"><p><strong>Danger</strong></p><p><em>Hot.</em></p></blockquote>',
    ],
    [
      "a GitBook tab",
      '{% tabs %}\n{% tab title="Go" %}\n```\n{% x %}\n```\n{% endtab %}\n{% endtabs %}',
      '<details open class="print-expanded"><summary>Go</summary><pre',
    ],
    [
      "an MkDocs admonition",
      '!!! tip "Try"\n    One.\n\nTwo.',
      "<strong>Try</strong></p><p>One.</p></blockquote>\n<p>Two.</p>",
    ],
    ["a Docusaurus admonition", ":::note Read\nOne.\n:::", "<strong>Read</strong></p><p>One.</p></blockquote>"],
    [
      "Markdown in details",
      "<details>\n<summary>More</summary>\n\n**Bold**\n\n</details>",
      "<summary>More</summary><p><strong>Bold</strong></p></details>",
    ],
    ["a placeholder", "Run it on <host>.", "Run it on &#x3C;host>."],
    ["straight quotes", 'Run echo "a".', 'Run echo "a".'],
    ["a link with MkDocs's attributes", '[x](slack://open){:target="_blank"}.', '<a href="slack://open">x</a>.'],
    ["an admonition without a space", "!!!tip\n    One.", 'data-callout="tip"'],
    ["a finished task", "- [x] Done", "data-checked"],
    ["a diagram", "```mermaid\ngraph LR\na --> b\n```", "data-diagram"],
    ["a page that starts with a rule", "---\nText.\n\n---\n", "Text."],
    ["a claim from the handbook", '::claim{id="twenty"}', 'id="twenty"'],
    ["a link to a chapter", "[x](operate/series.md#multiply)", 'href="/operate/series/#multiply"'],
    ["a link to the playground", "[x](/playground/#graph=AbC_1)", 'href="/playground/#graph=AbC_1"'],
    ["a link with GitHub's anchor", "## A & B\n## A & B\n[x](#a--b-1)", 'href="#a-b-2">x'],
    ["a link to an HTML anchor", '<a name="Old"></a>Text [x](#Old)', 'href="#user-content-Old">x'],
  ])("%s", (_, markdown, expected) => {
    const { html, warnings } = publish(markdown);
    expect(html).toContain(expected);
    expect(warnings).toEqual([]);
  });
});

it("takes the title from the first heading, and ignores other tools' front matter", () => {
  const { page, warnings } = publish(
    "---\nlayout: doc\nowner: Ops\ntags:\n- a\n---\n# Failover\n\nDo it. Now.\n\n# Steps\n",
  );
  expect(page).toMatchObject({ title: "Failover", summary: "Do it.", owner: "Ops" });
  expect(page.blocks.at(-1)).toMatchObject({ depth: 2, id: "steps", line: 11 });
  expect(warnings).toEqual([]);
});

it("reports every problem with its line, and still publishes the page", () => {
  const text =
    '{% hint %}\n[a](gone.md)\n{% endhint %}\n![b](gone.png)\n\n[c](#gone)\n\n::claim{id="twenti"}\n\n{% include x %}\n';
  const { html, warnings } = publish(text);
  expect(warnings.map((warning) => /^ours\/pages\/a.md:(\d+): warning/.exec(warning)?.[1] ?? "").toSorted()).toEqual([
    "10",
    "2",
    "4",
    "6",
    "8",
  ]);
  expect(html).toContain("<span>a</span>");
  expect(html).toContain('::claim{id="twenti"}');
});

it.each(['::incident {graph="a.yaml"}', '::incident{graph="a.yaml"', ':incident{graph="a.yaml"}', "![x](My Shot.png)"])(
  "warns that %s is shown as text",
  (markdown) => expect(publish(markdown).warnings).toEqual([expect.stringContaining("shown as text")]),
);

it("reports the errors of all pages together", () => {
  const twice = '::claim{id="twenty"}\n\n::claim{id="twenty"}\n';
  writeEdition("", { "pages/a.md": twice, "pages/b.md": twice });
  expect(catchErrorMessage()).toMatch(/pages\/a.md:3: .*\n.*pages\/b.md:3: /);
});

it("lets nothing run, in any combination of tags and Markdown", () => {
  const pieces = [
    "<script>alert(1)</script>",
    '<img src="x" onerror="alert(1)">',
    '<a href="java&#9;script:alert(1)">x</a>',
    '<a href=" javascript:alert(1)">x</a>',
    "[x](javascript:alert(1))",
    "[x](data:text/html,a)",
    '<iframe src="javascript:alert(1)"></iframe>',
    '<svg onload="alert(1)">',
    '<p style="color:red" class="claim" data-diagram>',
    "<fieldbook-claim>",
    "<!--markdown 0-->",
    ..."<!-- --> <textarea> <table> <math> </p> <style> *a* `b`".split(" "),
    "\n\n",
    "\n\n",
  ];
  let seed = 1;
  const pick = (): string => pieces[(seed = (seed * 48_271) % 2_147_483_647) % pieces.length]!;
  const files = Array.from({ length: 60 }, (_, index) => [
    `pages/${index}.md`,
    Array.from({ length: 8 }, pick).join(""),
  ]);
  writeEdition("", Object.fromEntries(files) as Record<string, string>);
  const tags = assemble().pages.flatMap((page) => renderOrdinaryPage(page, options).html.match(/<[^>]+>/g) ?? []);
  expect(tags.length).toBeGreaterThan(200);
  const unsafe =
    /^<(?:script|iframe|svg|style|math|textarea|fieldbook)| (?:on\w+|style|data-diagram)\b|href="(?!#)|class="claim/;
  expect(tags.filter((tag) => unsafe.test(tag))).toEqual([]);
});

describe("files", () => {
  it("are published only if a page uses them, and never as HTML or SVG", () => {
    const files = {
      "pages/.gitbook/assets/A b.png": "png",
      "pages/unused.png": "",
      "pages/x.svg": "<svg/>",
      "pages/x.html": "<b>",
    };
    const { book, html } = publish("![](<.gitbook/assets/A b.png>) ![](x.svg) [a](x.svg) [b](x.html)", files);
    expect([...book.files.keys()].map((path) => path.split("/").at(-1))).toEqual([
      "a-b.png",
      "x-svg.txt",
      "x-html.txt",
    ]);
    expect(html).toContain('src="data:image/svg+xml;base64,');
  });

  it.each([
    ["![](../../secret.png)", "is outside the edition"],
    ["![](%2e%2e/%2e%2e/secret.png)", "is outside the edition"],
    ["![](link.png)", "behind a symlink"],
    ["![](up/secret.png)", "behind a symlink"],
    ["[x](../readiness/key.pem)", "isn't in pages/"],
    ["[x](.env)", "is a hidden file"],
    ["![](.env)", "isn't an image"],
    ["![](big.png)", "is larger than 10 MB"],
    ['::incident{graph="../../secret.yaml"}', "no service graph"],
  ])("aren't published by %s", (markdown, problem) => {
    for (const file of ["secret.png", "secret.yaml"]) write(file, "secret", paths.tmp);
    for (const file of ["readiness/key.pem", "pages/.env", "pages/big.png"]) write(file, "secret");
    truncateSync(join(paths.dir, "pages/big.png"), 10_000_001);
    symlinkSync(join(paths.tmp, "secret.png"), join(paths.dir, "pages/link.png"));
    symlinkSync(paths.tmp, join(paths.dir, "pages/up"));
    const { book, warnings } = publish(markdown);
    expect([...book.files]).toEqual([]);
    expect(warnings.join("\n")).toContain(problem);
  });

  it("are ignored if they're hidden or unused", () => {
    const names = [
      ".git/config",
      ".DS_Store",
      "pages/.a.md.swp",
      "pages/.drafts/b.md",
      "pages/node_modules/c.md",
      "run.sh",
      "drills/.x",
    ];
    const { book, warnings } = publish("Text.", Object.fromEntries(names.map((name) => [name, "x"])));
    expect([book.pages.length, warnings]).toEqual([1, []]);
  });
});

const outline = (entries: readonly PageEntry[]): string =>
  entries
    .map(({ title, page = "", children }) => `${title}=${page}${children.length > 0 ? `(${outline(children)})` : ""}`)
    .join(" ");

it("arranges pages by directory, and gives every file its own URL", () => {
  const names = ["db/README.md", "db.md", "db/10_Restore.md", "db/9.md", "障害.md"];
  const { book } = publish(
    "[x](db/) [y](db/10_Restore)",
    Object.fromEntries(names.map((name) => [`pages/${name}`, "Text."])),
  );
  expect(outline(book.contents)).toMatch(
    /^A=pages\/a Db=pages\/db-\w{6}\(9=pages\/db\/9 10 Restore=pages\/db\/10-restore\) Db=pages\/db 障害=pages\/section-\w{6}$/,
  );
  expect(book.warnings.map(formatWarning)).toEqual([expect.stringContaining("because pages/db.md has /pages/db/")]);
});

it("follows SUMMARY.md, and lists what it leaves out", () => {
  const summary = "# Summary\n\n[Intro](c.md)\n\n# Part\n\n- [First](b.md)\n  - [Draft]()\n";
  const { book } = publish("Text.", { "pages/SUMMARY.md": summary, "pages/b.md": "# B", "pages/c.md": "Text." });
  expect(outline(book.contents)).toBe("Intro=pages/c Part=(First=pages/b(Draft=)) Other pages=(A=pages/a)");
});

it("accepts the same Markdown in a page that joins the course", () => {
  const files = { "pages/operate/ours.md": "# Ours\n\nAt 09:12, see [it](../a.md).[^1]\n\n[^1]: Note.\n" };
  const { book, html, warnings } = publish("[x](operate/ours.md)", files, "pages: [{ add: operate/ours, why: w }]");
  expect(findChapter(book, "operate/ours")?.blocks[0]?.text).toBe("At 09:12, see it.1");
  expect(html).toContain('href="/operate/ours/"');
  expect([book.pages.length, warnings]).toEqual([1, []]);
});

it("reads a copy of a chapter as the book does, so existing editions keep their blocks", () => {
  const ids = ["operate", "physics"].flatMap((part) =>
    readdirSync(join(paths.book, part))
      .filter((name) => name.endsWith(".md"))
      .map((name) => `${part}/${name.slice(0, -3)}`),
  );
  const listBlocks = () =>
    ids.map((id) => findChapter(assemble(), id)!.blocks.map(({ id: block, hash, line }) => [block, hash, line]));
  writeEdition("");
  const original = listBlocks();
  const copies = ids.map((id) => [`pages/${id}.md`, readFileSync(join(paths.book, `${id}.md`), "utf8")]);
  writeEdition(
    `pages: [${ids.map((id) => `{ add: ${id}, why: w }`).join(", ")}]`,
    Object.fromEntries(copies) as Record<string, string>,
  );
  expect(listBlocks()).toEqual(original);
});

it("applies the ledger's reviews, and only warns about a page that's gone", () => {
  const entry = (page: string): string =>
    `- { date: 2026-12-01, practice: pages/${page}, to: assess, who: Ops, review: Ran it. }\n`;
  const { page, warnings } = publish("Text.", { "ledger.yaml": entry("a") + entry("old/runbook") });
  expect(page.review).toMatchObject({ by: "Ops", day: "2026-12-01" });
  expect(warnings).toEqual([expect.stringContaining('ledger.yaml:2: warning: There\'s no page "pages/old/runbook"')]);
});

it("adds GitHub's anchors without taking over a released one", () => {
  const { html } = publish("# A\n\n## What's affected\n\n## 復旧\n\n## Verify\n\n## Verify\n\n## Verify");
  const ids = [...html.matchAll(/ id="([^"]+)"/g)].map(([, id]) => id).join(" ");
  expect(ids).toBe("what-s-affected whats-affected section 復旧 verify verify-2 verify-1 verify-3");
});

it("keeps a renamed heading's old URL working, unless the ID is taken or isn't a slug", () => {
  const { html } = publish("# A\n\n## Checks {#before}\n\n## Steps {#checks}\n\n## End {#forms.length}");
  const ids = [...html.matchAll(/ id="([^"]+)"/g)].map(([, id]) => id);
  expect(ids.filter((id) => ["before", "checks", "forms.length"].includes(id!))).toEqual(["checks", "before"]);
});

it.each(["user-content-one", "step-one"])("doesn't repeat another heading's anchor for {#%s}", (id) => {
  const { html } = publish(`# A\n\n## Step {#one}\n\n## End {#${id}}`);
  expect(html.split(` id="${id}"`)).toHaveLength(2);
});

it.each([
  "javascript://a/%0Aalert(1)",
  "javascript:alert('https://a.example')",
  "data:text/html,mailto:a",
  "file:///a",
])("rejects the link %s, although part of it looks safe", (url) => {
  const { html, warnings } = publish(`[Go](<${url}>)`);
  expect(html).not.toContain("href");
  expect(warnings).toEqual([expect.stringContaining("isn't allowed")]);
});

describe("an imported page", () => {
  it.each(["[[_TOC_]]", "[TOC]", "[[toc]]"])("loses the marker %s, except in code", (marker) => {
    const { page, warnings } = publish(`# A\n${marker}\n\nText.\n\n~~~\n${marker}\n~~~\n`);
    expect([page.blocks.map(({ text }) => text), warnings]).toEqual([["Text.", marker], []]);
  });

  it.each(["sum(rate(errors(5m)))%20by(zone)", String.raw`a\)b`, "panel".repeat(600)])(
    "has no warning for query %#",
    (query) => {
      expect(publish(`See [the graph](https://a.example/?q=${query} "Errors") first.`).warnings).toEqual([]);
    },
  );

  it.each([
    ["![Map](map.png#gh-light-mode-only)", "light"],
    ["![Map](map.png#only-dark)", "dark"],
    ['<img alt="Map" src="map.png#gh-dark-mode-only">', "dark"],
    ["[![Map](map.png)](https://a.example#gh-dark-mode-only)", "dark"],
    ["![Map](map.png#dark)", undefined],
  ])("limits %s to the theme %s", (markdown, theme) => {
    const { html, warnings } = publish(markdown, { "pages/map.png": "png" });
    expect([/<img [^>]*data-only-theme="(\w+)"/.exec(html)?.[1], warnings]).toEqual([theme, []]);
  });

  it.each([
    ["![Logo](map.png#only-dark)", true],
    ["[![Logo](map.png#only-dark)](https://a.example)", true],
    ["[![Logo](map.png#only-dark) Dashboard](https://a.example)", false],
  ])("hides the link in %s along with its image: %s", (markdown, isHidden) => {
    const { html } = publish(markdown, { "pages/map.png": "png" });
    expect(/<a [^>]*data-only-theme/.test(html)).toBe(isHidden);
  });

  it("reports the right line below invalid front matter, and never reads it silently", () => {
    expect(publish("---\ntags:\n  - [a\n  - b\nreviewed: 2026-01-01\n---\nText.").warnings).toEqual([
      expect.stringContaining("a.md:2:"),
      expect.stringContaining("a.md:5:"),
    ]);
    expect(publish("---\n  title: A\nowner: B\n---\nText.").warnings).toEqual([expect.stringContaining("valid YAML")]);
  });

  it("separates adjacent footnotes, and no others", () => {
    const { html } = publish("A[^a][^b][^c], and B[^a].\n\n[^a]: One.\n[^b]: Two.\n[^c]: Three.");
    const separated = '<sup class="adjacent-footnote">';
    expect(html.match(/<sup[^>]*>/g)).toEqual(["<sup>", separated, separated, "<sup>"]);
  });

  it.each([
    ["purge.html", "purge.html.md", "/pages/purge-html/"],
    ["/purge.html#undo", "purge.html.md", "/pages/purge-html/#undo"],
    ["purge", "purge.html.markdown", "/pages/purge-html/"],
    ["/cdn/", "cdn/index.html.md", "/pages/cdn/index-html/"],
    ["purge.html", "purge.markdown", "/pages/purge/"],
  ])("follows the link %s to %s, at %s", (link, file, url) => {
    const { html, warnings } = publish(`[x](${link})`, { [`pages/${file}`]: "# Purge\n\n## Undo" });
    expect([html, warnings]).toEqual([expect.stringContaining(`<a href="${url}">x</a>`), []]);
  });

  it.each([
    ["title: Runbook: restart", "Runbook: restart", /a\.md:3: warning: The value of title isn't valid YAML/],
    ["title: [WIP] Restart\n\n# A comment", "[WIP] Restart", /a\.md:3: warning: The value of title/],
    ['title: "Now" or never', '"Now" or never', /a\.md:3: warning: The value of title/],
    ["title: Restart\ntitle: Other", "Restart", /a\.md:4: warning: title is set twice/],
    ["tags:\n  - [a\n  - b\ntitle: Restart", "Restart", /a\.md:3: warning: This isn't valid YAML/],
  ])("keeps the rest of the front matter around %j", (yaml, title, warning) => {
    const { page, warnings } = publish(`---\nsummary: Slowly.\n${yaml}\nowner: Platform\n---\nText.`);
    expect(page).toMatchObject({ title, summary: "Slowly.", owner: "Platform" });
    expect(warnings).toEqual([expect.stringMatching(warning)]);
  });

  it("links an image to its file, unless it's already a link", () => {
    const files = { "pages/map.png": "png" };
    expect(publish("![Map](map.png)", files).html).toMatch(/<a href="([^"]+)" title="[^"]+"><img src="\1"/);
    expect(publish("[**![Map](map.png)**](https://a.example)", files).html.match(/<a /g)).toHaveLength(1);
  });

  it.each([
    ["failover.md", "# Promote the standby\n\nText.\n\n# Undo", "Promote the standby", "Text."],
    ["redis/README.md", "# Our cache\n\nText.\n\n# Alerts", "Our cache", "Text."],
    ["failover.md", "# Fail over the ledger\n\nText.\n\n# Alerts", "Fail over the ledger", "Text."],
    ["redis.md", "# Our cache\n\n# Alerts", "Our cache", "Alerts"],
    ["rb-12.md", "# Our cache\n\nText.\n\n# Alerts", "Our cache", "Text."],
    ["README.md", "# Welcome\n\nText.\n\n# Alerts", "Welcome", "Text."],
  ])("%s with several titles, %j, is called %j", (name, markdown, title, firstBlock) => {
    writeEdition("", { [`pages/${name}`]: markdown });
    const [page] = assemble().pages;
    expect([page?.title, page?.blocks[0]?.text]).toEqual([title, firstBlock]);
  });

  it("heads its directory if it's Hugo's _index.md", () => {
    writeEdition("", { "pages/node/_index.md": "Alerts.", "pages/node/disk.md": "Full." });
    expect(assemble().contents).toMatchObject([
      { title: "Node", page: "pages/node/index", children: [{ title: "Disk" }] },
    ]);
  });

  it("is listed newest first if its name starts with a date", () => {
    const names = ["0001-first", "0002-second", "2026-06-02-certs", "2026-01-09-dns", "template"];
    writeEdition("", Object.fromEntries(names.map((name) => [`pages/${name}.md`, `# ${name}`])));
    expect(assemble().contents.map(({ title }) => title)).toEqual(names);
  });
});
