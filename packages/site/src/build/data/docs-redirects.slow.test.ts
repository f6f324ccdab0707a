import { findRenamedId } from "@fieldbook/content/browser";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { buildMarkdownPages } from "./markdown-files.ts";
import { readSiteBook } from "./site-book.ts";

const dir = mkdtempSync(join(tmpdir(), "fieldbook-redirects-"));
afterAll(() => rmSync(dir, { recursive: true }));
mkdirSync(join(dir, "pages"));
writeFileSync(join(dir, "edition.yaml"), "title: Ours\nowner: Us\nbase: fieldbook\n");
writeFileSync(join(dir, "pages/failover.md"), "---\nmovedFrom: promote.md\n---\n# Failover\n\nFence first.\n");
const pages = buildMarkdownPages(await readSiteBook(dir), []);

it.each([
  [
    "a moved heading",
    "physics/replication",
    "replicas-and-backups",
    "robust/regions-and-recovery#replicas-versus-backups",
  ],
  ["a moved claim", "operate/ducks-in-a-row", "copies-share-causes", "robust/failure-domains#common-causes"],
  ["a renamed page", "pages/failover", "pages/promote", "_top"],
])("puts the redirect for %s in the Markdown", (_, page, former, current) => {
  expect(findRenamedId(pages.get(page)!, former)).toBe(current);
});
