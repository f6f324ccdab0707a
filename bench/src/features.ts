// Times tested runbooks, an edition's incidents, tracks, executive pages, and backups, at a usual size and at ten times
// that. A ratio above 10 means that a feature grows faster than its job. See ../README.md.
//
// Commands count their child processes, and MB is the largest process's peak memory. `edition test` and `rehearse NAME`
// stop before they prepare a sandbox, because a rehearsal takes the same time in any edition. An incident has 50 files
// and 500 kB. The server's rows are its CPU time per request, on SQLite, and the browser's row is its main thread's
// time. It needs Linux, GNU time, PostgreSQL, and Chromium.
import { startPostgres } from "@fieldbook/test-servers";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { loadavg, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { measureExecutivePages, measureRunbooks } from "./features/edition-commands.ts";
import { Cli } from "./features/run-cli.ts";
import type { Cost, Costs } from "./features/run-cli.ts";
import { measureTeam } from "./features/team-server.ts";
import { formatMarkdownTable } from "./table.ts";

const [tarball, ...rest] = process.argv.slice(2);
if (tarball === undefined || rest.length > 0) {
  process.stderr.write("Usage: node bench/src/features.ts TARBALL\n");
  process.exit(2);
}
const root = mkdtempSync(join(tmpdir(), "fieldbook-features-bench-"));
process.stderr.write(`Working in ${root}, which is kept if a step fails.\n`);
execFileSync("tar", ["-xzf", resolve(tarball), "-C", root]);
const cli = new Cli(join(root, "package/lib/fieldbook.js"), root);
cli.run(["edition", "new", "starter"], { cwd: root });

async function measureAll(scale: number): Promise<Costs> {
  process.stderr.write(`Measuring at ${scale}×. Load average: ${loadavg()[0]!.toFixed(1)}\n`);
  const dir = join(root, `${scale}x`);
  const postgres = await startPostgres();
  try {
    return {
      ...measureRunbooks(cli, dir, scale),
      ...measureExecutivePages(cli, dir, scale, join(root, "starter")),
      ...(await measureTeam(cli, dir, scale, postgres)),
    };
  } finally {
    await postgres.stop();
  }
}

const formatCost = ({ seconds, megabytes }: Cost): string =>
  seconds.toFixed(seconds < 0.1 ? 3 : 2) + (megabytes === undefined ? "" : ` / ${megabytes.toFixed(0)}`);

const [usual, large] = [await measureAll(1), await measureAll(10)];
const rows = Object.entries(usual).map(([task, cost]) => {
  const ratio = large[task]!.seconds / cost.seconds;
  return [task, formatCost(cost), formatCost(large[task]!), ratio.toFixed(1)];
});
process.stdout.write(formatMarkdownTable(["Task, at 1×", "1×: CPU s / MB", "10×: CPU s / MB", "Ratio"], rows));
rmSync(root, { recursive: true });
