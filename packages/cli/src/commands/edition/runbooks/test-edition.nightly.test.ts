import { listMissingPackages } from "@fieldbook/rehearse";
import { sourceDir } from "@fieldbook/installation";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../../fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();
const canRun = process.platform === "linux" && listMissingPackages(["postgres", "pgbouncer"]).length === 0;

/** This example's last hint has its fix, so it's also a runbook. */
const example = readFileSync(join(sourceDir, "docs/examples/incidents/forgotten-job.md"), "utf8");
const optionalSteps = "\n~~~sh may-fail\nno-such-program\n~~~\n\n~~~sh manual\ntell-support\n~~~\n";
const runbook = `---\ntestedBy: job\n---\n${example}${optionalSteps}`;

it.skipIf(!canRun)(
  "records a pass on real servers, and removes it once the incident is broken",
  async () => {
    writeTempFile("edition.yaml", "");
    const file = writeTempFile("pages/job.md", runbook);
    const first = await runFieldbook("edition", "test", dir, "--record");
    expect([first.code, first.out]).toEqual([0, expect.stringContaining("Passed. 1 of 3 steps run.")]);
    const recorded = readFileSync(file, "utf8");
    expect(recorded).toMatch(/^passed: \{ on: [\d-]+, skipped: \[2, 3\], restored: 1, with: "?PostgreSQL/mu);
    writeTempFile("pages/job.md", recorded.replace("sh may-fail", "sh"));
    const { out } = await runFieldbook("edition", "test", dir, "--json");
    expect(JSON.parse(out)).toMatchObject({
      runbooks: [{ verdict: "unknown", message: expect.stringContaining("no-such-program") as string }],
    });
    const breakFault = (text: string): string => text.replace(/(sh fault(?! setup| check).*\n)/u, "$1false\n");
    writeTempFile("pages/job.md", breakFault(recorded));
    expect((await runFieldbook("edition", "test", dir, "--record")).code).toBe(2);
    expect(readFileSync(file, "utf8")).toBe(breakFault(runbook));
  },
  600_000,
);
