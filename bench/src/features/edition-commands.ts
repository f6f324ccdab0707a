/** Times the commands that read an edition. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { writeExecutiveEdition, writeRunbookEdition } from "./editions.ts";
import type { Cli, Costs } from "./run-cli.ts";

/** A rehearsal takes the same time in any edition, so these commands stop where one would start. */
export function measureRunbooks(cli: Cli, dir: string, scale: number): Costs {
  const tested = writeRunbookEdition(join(dir, "tested"), scale, true);
  const plain = writeRunbookEdition(join(dir, "plain"), scale, false);
  const stateDir = join(cli.env.HOME, ".local/state/fieldbook");
  mkdirSync(stateDir, { recursive: true });
  writeFileSync(join(stateDir, "rehearsals.json"), JSON.stringify({ "redis-full": ["no-ttl"] }));
  const run = (command: string, prints: string, exitCode = 0) =>
    cli.run(command.split(" "), { cwd: tested, prints, exitCode });
  const runbookCount = 20 * scale;
  return {
    "`edition check`, 75 pages with no tests": cli.run(["edition", "check"], { cwd: plain }),
    "The same, with 20 tested runbooks and 5 incidents": run("edition check --strict", ""),
    "`edition build`, 75 pages with no tests": cli.run(["edition", "build"], { cwd: plain }),
    "The same, with the runbooks and incidents": run("edition build", ""),
    "`edition test`, without its rehearsals": run("edition test --container", `${runbookCount} of ${runbookCount}`, 2),
    "The same, for one runbook": run("edition test runbooks/runbook-0 --container --junit", "Podman", 2),
    "`rehearse`, listing the 5 incidents": run("rehearse", `postmortems/outage-${5 * scale - 1}`),
    "`rehearse NAME`, until the sandbox starts": run("rehearse postmortems/outage-0 --container", "no terminal", 2),
    "`rehearse --link`, printing a link again": run("rehearse --link https://example.org/tracks/long/", "#passed:"),
  };
}

export function measureExecutivePages(cli: Cli, dir: string, scale: number, starter: string): Costs {
  const cwd = writeExecutiveEdition(join(dir, "executive"), scale, starter);
  return { "`edition build`, 3 executive pages": cli.run(["edition", "build"], { cwd }) };
}
