import { bookDir } from "@fieldbook/book/dir";
import { EditionDir, IncidentFinder, readRunbookTest, setPass } from "@fieldbook/content/runbook-tests";
import type { ValidTest } from "@fieldbook/content/runbook-tests";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { startPreview } from "../browser/start-preview.ts";

it("drops a runbook's pass when any of its incident's files changes", { timeout: 600_000 }, async () => {
  const dir = mkdtempSync(join(tmpdir(), "fieldbook-preview-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  mkdirSync(join(dir, "pages", "queue"), { recursive: true });
  const write = (file: string, text: string): void => writeFileSync(join(dir, file), text);
  const files = ["worker.ts", "status.css", ".env"].map((name) => `pages/queue/${name}`);
  for (const file of files) write(file, "old");
  write("edition.yaml", "title: Ours\nowner: Us\nbase: fieldbook\n");
  const blocks = ["on=ours files=queue", "setup", "request"].map((options) => `~~~sh fault ${options}\ntrue\n~~~\n`);
  write("pages/stuck.md", `## Alert\n\nJobs hang.\n\n${blocks.join("\n")}`);
  const [runbook, text] = ["pages/fix.md", "---\ntestedBy: stuck\n---\n\n~~~sh\nfix\n~~~\n"];
  const { digest } = readRunbookTest(new IncidentFinder(new EditionDir(dir), bookDir), runbook, text) as ValidTest;
  write(runbook, setPass(text, { on: "2027-01-05", skipped: [], restored: 1, of: digest }, runbook));

  const url = await startPreview(dir);
  const pollPage = () => expect.poll(async () => (await fetch(`${url}/pages/fix/`)).text(), { timeout: 60_000 });
  for (const file of files) {
    await pollPage().toContain("Passed in the sandbox");
    write(file, "new");
    await pollPage().toContain("The steps or the incident changed");
    write(file, "old");
  }
});
