import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { readSiteBook } from "../data/site-book.ts";
import { listOrdinaryPageGroups } from "./ordinary-pages.ts";
import type { Page } from "./page.ts";

it("plays an incident's page by its file's name, which may differ from its URL", async () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-incident-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  writeFileSync(join(dir, "edition.yaml"), "title: Ours\nowner: Us\nbase: fieldbook\n");
  mkdirSync(join(dir, "pages"));
  writeFileSync(join(dir, "pages/May Outage.md"), "# Outage\n\n## Alert\n\nDown.\n\n~~~sh fault\ntrue\n~~~\n");
  const group = listOrdinaryPageGroups(await readSiteBook(dir)).at(-1)!;
  expect((group.render() as Page).html).toContain("npx --no-install fieldbook rehearse 'pages/May Outage.md'");
});
