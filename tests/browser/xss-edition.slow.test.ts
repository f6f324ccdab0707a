import { readSiteBook } from "@fieldbook/site/static";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { prepareContent } from "../../packages/site/src/build/builder/site-content.ts";
import { renderFrame } from "../../packages/site/src/build/frame/render-frame.ts";
import { connectToChromium, whyNoChromium } from "./chromium.ts";
import { companyFiles } from "./company-edition.ts";
import { payloads } from "./xss/payloads.ts";

/** Breaks out of text, a title, or either kind of attribute. */
const breakout = `'"></title><img src=x onerror=window.ran=1>`;
const quoted = JSON.stringify(breakout);
/** `edition.yaml` rejects tags, which leaves attributes. */
const setting = JSON.stringify(`'" onfocus=window.ran=1 x="`);
const facts = ["title", "description", "owner", "status", "date"].map((key) => `${key}: ${quoted}`).join("\n");
const runbook = `---\n${facts}\nreviewed: 2020-01-01\n---\n[Why](/robust/overload/) ${breakout}\n`;

const inTitles = (text: string): string =>
  [`~~~sh title="${text}"\nls\n~~~`, `!!! note "${text}"\n    Text.`, `??? note "*a* ${text}"\n    Text.`].join("\n\n");

const files = {
  "edition.yaml": `{ title: ${setting}, company: ${setting}, owner: ${setting}, base: fieldbook,
  pages: [{ add: operate/ours, why: Ours. }],
  course: { why: Ours., units: [{ id: ours, title: ${setting}, goal: ${setting}, steps: [{ chapter: operate/ours }] }],
    tracks: { start: { title: ${setting}, steps: [{ chapter: robust/overload }, { page: a }] } } } }`,
  "pages/README.md": runbook,
  "pages/operate/ours.md": `${runbook}\n## In production\n\n### \`${breakout}\`?\n\n\`${breakout}\`\n`,
  "pages/a.md": runbook,
  [`pages/${breakout.replace("/", "")}/b.md`]: runbook,
  "pages/decision.md": companyFiles["pages/postmortems/checkout.md"]!.replace("VP", "<img src=x onerror=window.ran=1>"),
  ...Object.fromEntries(
    payloads.map((text, index) => [
      `pages/payloads/${index}.md`,
      `${inTitles(text.replaceAll(/\s/g, " "))}\n\n${text}`,
    ]),
  ),
};

/** Runs in the browser, so that its own parser decides what's markup. */
const findActiveMarkup = `(html) => [...new DOMParser().parseFromString(html, "text/html").querySelectorAll("*")]
  .filter((element) =>
    element.matches("iframe, object, embed, base, script:not([src^='/'], [type$=json])") ||
    [...element.attributes].some(({ name, value }) =>
      name.startsWith("on") || (/href|src|action/.test(name) && URL.parse(value)?.protocol === "javascript:")))
  .map((element) => element.outerHTML.slice(0, 200))`;

it.skipIf(whyNoChromium !== undefined)("keeps XSS payloads in an edition inert", { timeout: 300_000 }, async () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-xss-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, file)), { recursive: true });
    writeFileSync(join(dir, file), text);
  }
  const { book, navigation, groups } = prepareContent(await readSiteBook(dir));
  const showsOwnText =
    /^(?:index|summary|changes|due|edition|course|course\/\*|short-book|tracks\/start|answers|pages(?:\/.*)?)$|onerror/;
  const own = groups.filter(({ ids: [id = ""] }) => showsOwnText.test(id) || book.edition?.citations?.has(id) === true);
  const pages = (await Promise.all(own.map(async ({ render }) => render()))).flat();
  expect(pages.map(({ id }) => id)).toEqual(
    expect.arrayContaining([
      "index",
      "answers/title-img-src-x-onerror-window-ran-1",
      "course/ours",
      "short-book",
      "tracks/start",
      "due",
      "pages",
      "pages/payloads/199",
      "robust/overload",
    ]),
  );
  const browser = await connectToChromium();
  onTestFinished(() => browser.close());
  const tab = await browser.newPage();
  const inspect = (html: string) => tab.evaluate(`(${findActiveMarkup})(${JSON.stringify(html)})`);
  expect(await inspect(breakout)).toHaveLength(1);
  for (const page of pages) {
    const html = renderFrame(page, { book, navigation, assets: { styles: [], scripts: [] } });
    expect(await inspect(html), page.id).toEqual([]);
  }
});
