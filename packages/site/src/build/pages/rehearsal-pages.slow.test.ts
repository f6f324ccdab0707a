import { bookDir } from "@fieldbook/book/dir";
import { listVariations } from "@fieldbook/content/incident-file";
import { listStockIncidentFiles, loadStockIncident } from "@fieldbook/content/stock-incidents";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { book } from "../data/site-book.fixture.ts";
import { listAllPages, readSiteBook } from "../data/site-book.ts";
import { escapeHtml } from "../html.ts";
import { buildChapterPage } from "./chapter-page.ts";
import type { Page } from "./page.ts";
import { listPlayPageGroups } from "./play-pages.ts";
import { buildPracticePage } from "./practice-page.ts";
import { buildRehearsalPages } from "./rehearsal-pages.ts";
import { listPublishedTracks } from "./track-pages.ts";

const pages = buildRehearsalPages(book);
const practice = buildPracticePage(book).html;

it.each(listStockIncidentFiles(bookDir))("offers %s with its command, and with no chart or spoiler", (name) => {
  const file = loadStockIncident(bookDir, name);
  const link = `href="/practice/rehearse-${name}/"`;
  const chapter = listAllPages(book).find(({ id }) => id === file.lesson!.split("#")[0])!;
  expect(practice).toContain(link);
  expect(buildChapterPage(chapter, book).html.split('<section id="practice"')[1]).toContain(link);
  const { html, eyebrow } = pages.find(({ id }) => id === `practice/rehearse-${name}`)!;
  const flag = file.on === "ours" && file.archives !== undefined ? " --fetch" : "";
  expect(html).toContain(`>fieldbook rehearse ${name}${flag}</code>`);
  expect(html).toContain(`href="/${chapter.id}/"`);
  expect(eyebrow).toContain(`${listVariations(file).length} variations`);
  expect(html).not.toMatch(/<svg[^>]*timeline|timeline like|the runbook/u);
  const spoilers = listVariations(file).flatMap(({ whatHappened, hints }) => [
    whatHappened,
    ...hints.map(({ text }) => text),
  ]);
  const text = html.replaceAll(/<[^>]+>/gu, "");
  expect(spoilers.filter((spoiler) => text.includes(escapeHtml(spoiler)))).toEqual([]);
});

it("lets a track name a stock Markdown incident, unless the edition has an incident with that name", async () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-incident-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const steps = ["split-brain", "reconnect-storm", "kafka-replicas"].map((rehearsal) => ({ rehearsal }));
  const course = { why: "Ours.", tracks: { ops: { title: "Ops", steps } } };
  writeFileSync(join(dir, "edition.yaml"), JSON.stringify({ title: "Ours", owner: "Us", base: "fieldbook", course }));
  mkdirSync(join(dir, "pages"));
  const causes = ["a", "b", "c"].map(
    (name) => `## Secret ${name}\n\n~~~sh fault variation=${name}\nsecret\n~~~\n\n### Hints\n\nSecret.\n`,
  );
  writeFileSync(
    join(dir, "pages/split-brain.md"),
    `## Alert\n\nDown.\n\n## Briefing\n\n- Call \`<b>\`.\n\n${causes.join("\n")}`,
  );
  writeFileSync(join(dir, "pages/reconnect-storm.md"), "# A page without a fault\n");

  const edition = await readSiteBook(dir);
  expect(edition.course.warnings).toEqual([]);
  expect(listPublishedTracks(edition.course)[0]!.steps.map(({ keys }) => keys.passPrefixes)).toEqual([
    ["fieldbook-pass:pages/split-brain:"],
    ["fieldbook-pass:reconnect-storm:"],
    ["fieldbook-pass:kafka-replicas:"],
  ]);
  expect(edition.course.tracks[0]!.steps.map(({ rehearsal }) => rehearsal)).toMatchObject([
    { name: "split-brain", command: "npx --no-install fieldbook rehearse pages/split-brain", variations: 3 },
    { command: "fieldbook rehearse reconnect-storm", playUrl: "/practice/rehearse-reconnect-storm/" },
    { name: "stock:kafka-replicas", command: "fieldbook rehearse kafka-replicas --fetch" },
  ]);
  expect(buildPracticePage(edition).html).not.toContain("rehearse-split-brain");
  const { html, eyebrow } = listPlayPageGroups(edition)[0]!.render() as Page;
  expect(eyebrow).toContain("3 variations");
  expect(html).toContain("<li><p>Call <code>&lt;b&gt;</code>.</p></li>");
  expect(html).not.toMatch(/secret/iu);
});
