import { parseIncidentFile } from "@fieldbook/content/incident-file";
import type { Debrief, GradedCheck, Verdict } from "@fieldbook/rehearse";
import { createHash } from "node:crypto";
import { appendFileSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { useTempDir } from "../../fieldbook.fixture.ts";
import { saveDebrief } from "./debrief-file.ts";
import { renderDebriefPage } from "./debrief-page.ts";

const { dir, writeTempFile } = useTempDir();

const createCheck = (verdict: Verdict, saw: string): GradedCheck => ({
  name: `${verdict} check`,
  verdict,
  saw,
  isDamage: false,
  consequence: "Orders are lost.",
  preventedBy: "Check",
});

/** Returns a debrief with this text in every field that a player can influence. */
const createDebrief = (text: string): Debrief => ({
  incident: "failover",
  summary: "The primary is down",
  alert: "Checkout is failing.",
  seed: 3,
  verdict: "failed",
  headline: "Not yet.",
  failures: [{ checks: [createCheck("failed", text)], clue: "db2 was ahead.", fix: "Promote db2.", commands: [] }],
  unknown: [createCheck("unknown", text)],
  passed: [createCheck("passed", text)],
  changes: [text],
  timeline: {
    start: -10,
    bucketSeconds: 100,
    buckets: [[3, 1]],
    failedRequests: 1,
    commands: [{ at: 65, text, output: `\u001B[31m${text}` }],
  },
  events: [],
  recovery: "Checkout is still down.",
  whatHappened: "db1 lost power.",
  replayCommand: "fieldbook rehearse failover --seed 3",
});

it("leads with what failed, and only folds away the checks that passed", () => {
  expect(renderDebriefPage(createDebrief("uptime"))).toMatch(
    /Not yet.*failed check.*db2 was ahead.*Promote db2.*unknown check.*<details>.*passed check.*db1 lost power.*still down.*1:05.*uptime.*--seed 3/su,
  );
});

it("keeps commands, output, and evidence as text", () => {
  const html = renderDebriefPage(createDebrief("</pre><script>"));
  expect(html).not.toContain("<script");
  expect(html).not.toContain("[31m");
  expect(html.match(/&lt;\/pre&gt;&lt;script&gt;/gu)).toHaveLength(6);
});

it("shows a check's label in place of its name", () => {
  const debrief = createDebrief("");
  const checks = [{ ...createCheck("passed", "intact"), name: "nothing lost", label: "orders" }];
  const html = renderDebriefPage({ ...debrief, passed: checks, failures: [{ ...debrief.failures[0]!, checks }] });
  expect(html.match(/orders:|nothing lost/gu)).toEqual(["orders:", "orders:"]);
});

const readSection = (markdown: string): NonNullable<Debrief["richWhatHappened"]> =>
  parseIncidentFile(`## Alert\n\nDown.\n\n~~~sh fault\nx\n~~~\n\n## Root cause\n\n${markdown}`, "a.md").richText
    .whatHappened;

it("keeps a file's paragraphs, lists, tables, and links", () => {
  const markdown = "See [it](https://t.example/1).\n\n### Whys\n\n2. `db1` was **off**.\n\n| A |\n| - |\n| b |";
  expect(renderDebriefPage({ ...createDebrief(""), richWhatHappened: readSection(markdown) })).toContain(
    '<p>See <a href="https://t.example/1" rel="noreferrer">it</a>.</p><h3>Whys</h3>' +
      '<ol start="2"><li><p><code>db1</code> was <strong>off</strong>.</p></li></ol>' +
      '<div class="table-frame" tabindex="0" role="group" aria-label="Table"><table><tr><th>A</th></tr><tr><td>b</td></tr></table></div>',
  );
});

it.each([
  "[a](javascript:alert(1))",
  "[a](JaVa&#x53;cript:alert(1))",
  "[a]\n\n[a]: data:text/html,x",
  "![a](javascript:alert(1))",
  'a <img src=x onerror="alert(1)"> <script>alert(1)</script>',
  "<script>alert(1)</script>\n\na",
  "~~~\n</pre><script>alert(1)</script>\n~~~",
  "| <script> |\n| - |\n| <img src=x> |",
])("keeps %j in a file from running or loading anything", (markdown) => {
  const section = readSection(markdown);
  const html = renderDebriefPage({ ...createDebrief(""), richAlert: section, richWhatHappened: section });
  expect(html).not.toMatch(/<(?:script|img|a)\b/u);
});

it("keeps a quote in a link's address from starting another attribute", () => {
  const richWhatHappened = readSection(`[a](<mailto:a" onfocus="x>)`);
  expect(renderDebriefPage({ ...createDebrief(""), richWhatHappened })).not.toContain('onfocus="');
});

it("loads nothing, and only allows its own stylesheet", () => {
  const html = renderDebriefPage(createDebrief("uptime"));
  const styles = /<style>(.*)<\/style>/su.exec(html)![1]!;
  expect(html).toContain(`style-src 'sha256-${createHash("sha256").update(styles).digest("base64")}'`);
  expect(html).not.toMatch(/ (?:src|href|style)=|url\((?!"data:)|@import/u);
});

it("has no label for a fix or a cause that's left out", () => {
  const { whatHappened: _, ...debrief } = createDebrief("uptime");
  const failures = [{ checks: [createCheck("failed", "4 missing")], clue: "db2 was ahead.", commands: [] }];
  expect(renderDebriefPage({ ...debrief, failures })).not.toMatch(/Fix:|What happened/u);
});

it("shows a new failure, the events among the commands, and a lesson that opens offline", () => {
  const html = renderDebriefPage({
    ...createDebrief("uptime"),
    failures: [{ checks: [createCheck("failed", "down")], diagnosis: "A new failure: <b>", commands: [] }],
    events: [{ at: 70, text: "Billing lost its session" }],
    takeaway: { clue: "db2 was behind.", rule: "Fence first.", lessonCommand: "fieldbook docs physics/replication" },
  });
  expect(html).toMatch(/failure: &lt;b&gt;.*db2 was behind.*Fence first.*docs physics.*1:05.*1:10.*Billing lost/su);
  expect(html).not.toContain("Clue:");
});

it("numbers the commands as the chart does, and leaves the events between them unnumbered", () => {
  const debrief = createDebrief("uptime");
  const commands = ["before", "fix", "after"].map((text, index) => ({ at: 20 * index, text }));
  const events = [{ at: 25, text: "Checkout recovered" }];
  const html = renderDebriefPage({ ...debrief, timeline: { ...debrief.timeline, commands }, events });
  const items = html.split('<ol class="commands">')[1]!.matchAll(/<li ([^>]+)>.*?<(?:pre|b)>([\w ]+)/gu);
  expect([...items].map(([, attribute, text]) => `${attribute} ${text}`)).toEqual([
    'value="1" before',
    'value="2" fix',
    'class="event" Checkout recovered',
    'value="3" after',
  ]);
});

it("replaces an earlier debrief, unless notes were appended to it", async () => {
  const bystander = writeTempFile("page.html.tmp", "mine");
  const page = join(dir, "page.html");
  const terminal = { out: () => undefined, err: () => undefined, interactive: false };
  await saveDebrief(page, createDebrief("first attempt"), terminal);
  await saveDebrief(page, createDebrief("second attempt"), terminal);
  appendFileSync(page, "My notes");
  await saveDebrief(page, createDebrief("third attempt"), terminal);
  expect(readFileSync(page, "utf8")).toMatch(/second attempt.*My notes$/su);
  expect(readFileSync(bystander, "utf8")).toBe("mine");
  expect(readdirSync(dir)).toEqual(["page.html", "page.html.tmp"]);
});
