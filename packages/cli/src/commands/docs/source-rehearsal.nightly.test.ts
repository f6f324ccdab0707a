// These pages have SQL for psql above their steps, which a rehearsal mustn't run or reject.
import { listMissingPackages } from "@fieldbook/rehearse";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { runFieldbookWith, useTempDir } from "../../fieldbook.fixture.ts";

const { dir, writeTempFile } = useTempDir();
const runFieldbook = (...args: string[]) => runFieldbookWith({ XDG_STATE_HOME: dir }, ...args);
const canRun =
  process.platform === "linux" && listMissingPackages(["postgres", "pgbouncer", "pgbackrest"]).length === 0;

describe.skipIf(!canRun)("a copy from docs --source (needs Linux, PostgreSQL, PgBouncer, and pgBackRest)", () => {
  it.each([
    ["disk-full", "the-database-s-disk-is-full-what-do-i-do-now"],
    ["connections", "the-database-has-too-many-connections-what-do-i-do-now"],
    ["blocked-table", "when-a-migration-blocks-a-table"],
  ])("passes the %s rehearsal", { timeout: 600_000 }, async (incident, page) => {
    const { out: source } = await runFieldbook("docs", "--source", `answers/${page}`);
    expect(source).toMatch(/^```text.*\nSELECT /mu);
    writeTempFile(`${page}.md`, source);
    const { code, out, err } = await runFieldbook(
      "rehearse",
      incident,
      "--runbook",
      join(dir, `${page}.md`),
      "--seed",
      "0",
    );
    expect(code, out + err).toBe(0);
    expect(out).not.toMatch(/untested/iu);
  });
});
