import { parseIncidentFile } from "@fieldbook/content/incident-file";
import { existsSync, mkdtempSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { useTempDir } from "../../../fieldbook.fixture.ts";
import { Progress } from "../progress.ts";
import { thisInstallation } from "./build-context.ts";
import { describeImage } from "./image.ts";
import type { Result, Task } from "./protocol.ts";
import { reportResult, runInContainer } from "./rehearse-in-container.ts";
import { createStandIns, createTerminal } from "./stand-in-engine.fixture.ts";

const { dir } = useTempDir();
const game: Task = { incident: "redis-full", seeds: [0], options: {} };

function createPlayer(isJson = false) {
  const environment = { XDG_STATE_HOME: mkdtempSync(join(dir, "state-")) };
  const { terminal, printed } = createTerminal();
  const player = { terminal, isJson, progress: new Progress(environment) };
  return { player, printed, readPasses: () => new Progress(environment).passes };
}

it.each<[string, Task, Result["code"], object]>([
  [
    "a passed game",
    game,
    0,
    { "redis-full": ["no-ttl"], passedOn: { "redis-full": { "no-ttl": expect.any(String) as unknown } } },
  ],
  ["a failed game", game, 1, {}],
  ["no verdict", game, 2, {}],
  ["a runbook", { ...game, runbook: { name: "ours.md" } }, 0, {}],
])("only records a pass, and prints its link, for a game that passed: %s", async (_, task, code, passes) => {
  const { player, printed, readPasses } = createPlayer();
  const options = { trackUrl: "https://example.org/tracks/a/" };
  expect(await reportResult({ ...task, options }, { code, hasPlayed: true }, player)).toBe(code);
  expect(readPasses()).toEqual(passes);
  expect(printed.out.includes("\nhttps://example.org/tracks/a/#passed:redis-full%3Ano-ttl=")).toBe(
    "passedOn" in passes,
  );
});

it.each<[Partial<Result>, string]>([
  [{ error: "\u001b[2Jours.md:3: bad" }, "ours.md:3: bad"],
  [{}, "The container's result has no JSON, so there's no verdict."],
])("records and prints nothing for %j", async (result, message) => {
  const { player, printed, readPasses } = createPlayer(true);
  await expect(reportResult(game, { code: 0, hasPlayed: true, ...result }, player)).rejects.toMatchObject({ message });
  expect([printed.out, readPasses()]).toEqual(["", {}]);
});

it("runs a team's own system in the image that has its packages", async () => {
  const blocks = ["on=ours packages=jq", "setup", "request"].map((meta) => `~~~sh fault ${meta}\nx\n~~~\n`);
  const incident = parseIncidentFile(`## Alert\n\nDown.\n\n${blocks.join("")}`, "ours.md");
  const { environment, listCalls } = createStandIns({ docker: {} });
  await runInContainer({ ...game, incident, runbook: { name: "fix.md" } }, createPlayer().player, environment);
  const { tag } = describeImage(thisInstallation, environment, ["jq"]);
  expect(listCalls().find((call) => call.startsWith("docker run"))).toContain(tag);
});

it("writes no debrief that the user didn't ask for", async () => {
  const { player, printed } = createPlayer();
  const debriefFile = join(dir, "unasked.html");
  const result = { code: 1, hasPlayed: true, debrief: {}, debriefFile } as unknown as Result;
  await reportResult(game, result, player);
  expect([printed.err, existsSync(debriefFile)]).toEqual(["", false]);
});
