/** Times tracks, from the build to the lead's table, and then the commands that copy that team's data. */
import { formatPassLink } from "@fieldbook/content/progress";
import type { PublishedTrack } from "@fieldbook/content/progress";
import type { TestPostgres } from "@fieldbook/test-servers";
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { readCpuSeconds } from "../cpu-seconds.ts";
import { startServer } from "../start-server.ts";
import type { StartedServer } from "../start-server.ts";
import { leadAddress, listIndexes, writeTrackEdition } from "./editions.ts";
import type { Cli, Cost, Costs } from "./run-cli.ts";
import { addLearner, copyLearner, joinTeam, saveWork, toCopyId } from "./team.ts";
import type { Member } from "./team.ts";
import { measurePassLink } from "./track-page.ts";

/**
 * Returns the server's mean CPU time for a request, after the same number of requests to warm it up.
 *
 * @param count CPU time is counted in 10 ms ticks, so use as many requests as the server's rate limit allows.
 */
async function measureRequest(
  server: StartedServer,
  count: number,
  send: (index: number) => Promise<unknown>,
): Promise<Cost> {
  const pid = String(server.process.pid);
  for (const index of listIndexes(count)) await send(count + index);
  const before = readCpuSeconds(pid);
  for (const index of listIndexes(count)) await send(index);
  const kilobytes = /VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))![1];
  return { seconds: (readCpuSeconds(pid) - before) / count, megabytes: Number(kilobytes) / 1_000 };
}

/** Completes the first 20 steps of a track, and adds 80 other items. */
function saveProgress(learner: Member, { steps }: PublishedTrack): Promise<string> {
  return saveWork(learner, [
    ...steps
      .slice(0, 20)
      .map(({ keys }): [string, string] =>
        keys.mark === undefined ? [`${keys.passPrefixes![0]}earlier`, "2026-01-05"] : [keys.mark, "done"],
      ),
    ...listIndexes(80).map((index) => [`fieldbook-step:page:other-${index}`, "done"] as const),
  ]);
}

async function measureTracks(server: StartedServer, lead: Member, learner: Member, scale: number): Promise<Costs> {
  const readTable = (track: string) => async (): Promise<void> => {
    const html = await lead.request(`/account/tracks/${track}/`);
    if (!html.includes(`${50 * scale} people share`)) throw new Error(`The table for ${track} is missing people.`);
  };
  const passes = listIndexes(5 * scale).map((index) => ({
    incident: `postmortems/outage-${index}`,
    variation: "fault",
    day: "2026-02-05",
  }));
  const link = formatPassLink(`${server.url}/tracks/long/`, passes);
  const savePass = (index: number) => saveWork(lead, [[`fieldbook-pass:redis-full:v${index}`, "2026-01-05"]]);
  await saveWork(
    lead,
    listIndexes(100 * scale).map((index) => [`fieldbook-pass:other-${index}:fault`, "2026-01-05"]),
  );
  return {
    "Browser, adding 5 passes to a 20-step track": await measurePassLink(link, learner.cookie),
    "Syncing a pass, with 100 saved": await measureRequest(server, 25, savePass),
    "The lead's table, 50 people (20 steps at both sizes)": await measureRequest(server, 100, readTable("team-0")),
    "The lead's table, 50 people and 20 steps (100× the cells)": await measureRequest(server, 100, readTable("long")),
  };
}

/** Erases 4% of the people, and blocks another 4%, so that the journal has something to reapply. */
async function changePeople(lead: Member, scale: number): Promise<void> {
  for (const index of listIndexes(2 * scale)) {
    await lead.request(`/api/v1/people/${toCopyId(2 * index)}?texts=deleted`, "DELETE");
    await lead.request(`/api/v1/people/${toCopyId(2 * index + 1)}`, "PATCH", { change: "shut-out" });
  }
}

export async function measureTeam(cli: Cli, dir: string, scale: number, postgres: TestPostgres): Promise<Costs> {
  const edition = writeTrackEdition(join(dir, "tracks"), scale);
  const build = cli.run(["edition", "build", "--strict"], { cwd: edition });
  const site = join(edition, "dist");
  const tracks = JSON.parse(readFileSync(join(site, "published/tracks.json"), "utf8")) as readonly PublishedTrack[];
  const dataDir = join(dir, "data");
  const runData = (args: readonly string[], data = dataDir) =>
    cli.run(["data", ...args], { cwd: dir, env: { FIELDBOOK_DATA: data } });
  mkdirSync(join(dir, "backups"));
  const settings = { ...cli.env, FIELDBOOK_DATA: dataDir, FIELDBOOK_LOG: "off" };
  const server = await startServer(settings, { program: cli.program, args: ["serve", site], oneCore: false });
  let trackCosts: Costs;
  try {
    const lead = await joinTeam(
      server.url,
      runData(["owner-link", "--email", leadAddress]).output,
      "Lead",
      leadAddress,
    );
    const learner = await addLearner(server.url, lead, ["team-0", "long"]);
    await saveProgress(
      learner,
      tracks.find(({ id }) => id === "long")!,
    );
    copyLearner(dataDir, learner.id, 50 * scale - 1);
    trackCosts = await measureTracks(server, lead, learner, scale);
    runData(["backup", "-o", "backups/old.backup"]);
    await changePeople(lead, scale);
  } finally {
    await server.stop();
  }
  return {
    "`edition build`, 4 tracks with 80 steps": build,
    ...trackCosts,
    "`data backup`, 50 people and 1,000 threads": runData(["backup", "-o", "backups/new.backup"]),
    "`data restore`, reapplying 4 changes": runData(["restore", "backups/old.backup"], join(dir, "restored")),
    "`data move`, without PostgreSQL's time": runData(["move", "--to", await postgres.newDatabase()]),
  };
}
