import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { readSiteBook } from "../data/site-book.ts";
import type { Page } from "./page.ts";
import { listPlayPageGroups } from "./play-pages.ts";

it("shows only the alert, and a command with the file's name, which may differ from the URL", async () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-incident-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  writeFileSync(
    join(dir, "edition.yaml"),
    "title: Ours\nowner: Us\nbase: fieldbook\ncourse: { why: Ours., tracks: { ops: { title: Ops, steps: [{ rehearsal: May $(Outage) }] } } }\n",
  );
  mkdirSync(join(dir, "pages"));
  const sections = "## Alert\n\n`<b>` is down.\n\n## Root cause\n\nA lock.\n\n~~~sh fault\nbreak-it\n~~~\n";
  writeFileSync(join(dir, "pages/May $(Outage).md"), `# A lock was held\n\nA lock did it.\n\n${sections}`);
  writeFileSync(join(dir, "pages/runbook.md"), "# Not playable\n");
  const pages = listPlayPageGroups(await readSiteBook(dir)).map((group) => group.render() as Page);
  expect(pages.map(({ id }) => id)).toEqual(["practice/pages/may-outage"]);
  const { title, html, description } = pages[0]!;
  expect(html).toMatch(/npx --no-install fieldbook rehearse (?:'|&#39;)pages\/May \$\(Outage\)\.md(?:'|&#39;)/);
  expect(html).toMatch(/&lt;b&gt;.* is down.*href="\/pages\/may-outage\/"/s);
  expect(html).toContain('data-add-link="/tracks/ops/"');
  expect(title + html + description).not.toMatch(/A lock|break-it/);
});
