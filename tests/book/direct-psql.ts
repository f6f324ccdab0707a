import { delimiter } from "node:path";
import { afterAll, beforeAll, vi } from "vitest";

/**
 * Moves Debian's PostgreSQL directory to the front of PATH for one test file, if it's on PATH. `/usr/bin/psql` is a Perl
 * wrapper that takes four times as long to start as psql does, and these tests start psql for every query.
 */
export function useDirectPsql(): void {
  const dirs = (process.env["PATH"] ?? "").split(delimiter);
  const direct = dirs.filter((dir) => dir.startsWith("/usr/lib/postgresql/"));
  beforeAll(() => void vi.stubEnv("PATH", [...direct, ...dirs].join(delimiter)));
  afterAll(() => void vi.unstubAllEnvs());
}
