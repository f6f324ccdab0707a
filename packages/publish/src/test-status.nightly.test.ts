import { EditionDir, IncidentFinder, readRunbookTest, setPass } from "@fieldbook/content/runbook-tests";
import type { ValidTest } from "@fieldbook/content/runbook-tests";
import { sourceDir } from "@fieldbook/installation";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { bookHtml, bookInOne, readSiteBook } from "./index.ts";

const runbook = "---\ntestedBy: redis-full\n---\n\nFree some memory.\n\n~~~sh\nfix\n~~~\n\n~~~sh manual\ncall\n~~~\n";

it("prints the status of a tested chapter and a tested answer", async () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-printed-status-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const { digest } = readRunbookTest(
    new IncidentFinder(new EditionDir(dir), join(sourceDir, "book")),
    "a.md",
    runbook,
  ) as ValidTest;
  const record = (on: string): string => setPass(runbook, { on, skipped: [2], restored: 1, of: digest }, "a.md");
  const files = {
    "edition.yaml": "title: Ours\nowner: Us\nbase: fieldbook\npages: [{ add: operate/memory, why: Ours. }]\n",
    "pages/operate/memory.md": record("2027-01-04"),
    "answers/redis-is-out-of-memory-what-do-i-do-now.md": record("2027-01-05"),
  };
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, file)), { recursive: true });
    writeFileSync(join(dir, file), text);
  }
  const html = bookHtml(bookInOne(await readSiteBook(dir)));
  const days = [...html.matchAll(/Passed in the sandbox on (\w+ \d), 2027\. 1 of 2 steps run/g)].map(([, day]) => day!);
  // The answer is in its chapter, and in the list of defaults.
  expect(days.toSorted()).toEqual(["January 4", "January 5", "January 5"]);
  expect(html.split('untested-step"')).toHaveLength(3);
}, 180_000);
