// People may have copied a released runbook, so it has to keep its verdict. Set REHEARSE_ALL_SEEDS=1 to run every seed.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { formatRun } from "../format.ts";
import { parseRunbook } from "../runbook/read-runbook.ts";
import { runRunbook } from "../runbook/run-runbook.ts";
import { listMissingPackages } from "../sandbox/programs.ts";
import { incidents } from "./index.ts";

/** Each incident's complications in 0.7.0, and the seeds that its runbook restored. It stopped safely at the others. */
const released = [
  { name: "failover", complications: "behind report restarted standby-down drifted purged", restored: [0, 1, 2] },
  {
    name: "deleted-data",
    complications: "trigger erased children no-foreign-key twice set-null unlinked reentered",
    restored: [0, 1, 2],
  },
  {
    name: "disk-full",
    complications: "abandoned-slot import consumer-down archive wal-mount standby-down tablespace standby-slot",
    restored: [0, 1, 2, 6],
  },
  {
    name: "blocked-table",
    complications: "waiting idle rewrite prepared on-startup unique-index other-table",
    restored: [0, 1, 2, 6],
  },
  {
    name: "connections",
    complications: "leak superuser shared-role pileup database-limit advisory-lock",
    restored: [0, 1, 2],
  },
  {
    name: "certificate",
    complications: "second-certificate intermediate no-reload wrong-key other-site dropped-name",
    restored: [0, 1, 2],
  },
  {
    name: "etcd-quorum",
    complications: "two-lost stale config-file used-spare powered-off alarm client-url",
    restored: [0, 1, 2, 3],
  },
  { name: "redis-full", complications: "no-ttl backlog subscriber volatile-lru startup-flag", restored: [0, 1, 2] },
];

describe.each(released)("0.7.0's $name runbook", { concurrent: true, timeout: 600_000 }, (release) => {
  const incident = incidents.find(({ name }) => name === release.name)!;
  const seeds = process.env["REHEARSE_ALL_SEEDS"] === "1" ? [...incident.complications.keys()] : [0];

  it("gets the same complication at each seed, and may still stop where it did", () => {
    expect(incident.complications.map(({ name }) => name).join(" ")).toBe(release.complications);
    expect(incident.complications.flatMap(({ mayStop }, seed) => (mayStop ? [] : seed))).toEqual(release.restored);
  });

  it.skipIf(listMissingPackages(incident.programs).length > 0).for(seeds)("passes at seed %i", async (seed) => {
    const markdown = readFileSync(new URL(`testdata/0.7.0/${release.name}.md`, import.meta.url), "utf8");
    const run = await runRunbook(incident, parseRunbook(incident, markdown, release.name), seed, { hasTraffic: false });
    const outcome = release.restored.includes(seed) ? "restored" : "stopped";
    expect([run.verdict, run.outcome], formatRun(run, true)).toEqual(["passed", outcome]);
  });
});
