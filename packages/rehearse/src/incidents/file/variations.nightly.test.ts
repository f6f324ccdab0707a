import { parseIncidentFile } from "@fieldbook/content/incident-file";
import { describe, expect, it } from "vitest";
import { combineVerdicts } from "../../grade/grade.ts";
import { Game } from "../../play/game.ts";
import { listMissingPackages } from "../../sandbox/programs.ts";
import { createFileIncident } from "./file-incident.ts";
import { addService } from "./own/play.fixture.ts";
import { block, withFault } from "./play.fixture.ts";

const canRun = process.platform === "linux" && listMissingPackages([]).length === 0;

const createIncident = (...parts: string[]) => createFileIncident(parseIncidentFile(parts.join(""), "ours.md"));

describe.skipIf(!canRun)("variations and quick starts (needs Linux)", { concurrent: true, timeout: 400_000 }, () => {
  /** The first fault ends by itself, so a control that ran the wrong variation would leave the second with no verdict. */
  const twoFaults = createIncident(
    withFault("touch /srv/down; (sleep 15; rm /srv/down) &> /srv/log &", "on=ours variation=brief start=quick"),
    block("variation=lasting", 'echo "fault $VARIATION" >> /srv/seen; touch /srv/down'),
    block("setup", 'echo "setup $VARIATION" > /srv/seen'),
    block("request", '[ -z "$VARIATION" ]; [ ! -e /srv/down ]'),
    block("check", '[ "$VARIATION" = lasting ]'),
  );

  it("runs the same variation in every block, and in the control", async ({ onTestFinished }) => {
    const game = await Game.start(twoFaults, 3, { getWidth: () => 80 });
    onTestFinished(() => game.stop());
    const { output } = await game.type('cat /srv/seen; echo "[$VARIATION]"; rm /srv/down');
    expect(output.trim()).toBe("setup lasting\nfault lasting\n[]");
    const { checks } = await game.grade();
    expect([combineVerdicts(checks), checks.at(-1)?.name]).toEqual(["passed", "control"]);
  });

  it("runs a short fault with nothing in flight after a quick start", async ({ onTestFinished }) => {
    const incident = createIncident(
      withFault("ls /srv > /tmp/seen; sleep 1; ls /srv >> /tmp/seen; touch /srv/down", "on=ours start=quick"),
      block("setup", "true"),
      block("request", "[ ! -e /srv/down ]; touch /srv/busy; sleep 2; rm /srv/busy"),
    );
    const game = await Game.start(incident, 0, { getWidth: () => 80 });
    onTestFinished(() => game.stop());
    expect(await game.type("! grep busy /tmp/seen && [ -e /tmp/seen ]")).toMatchObject({ ok: true });
  });

  it.for([
    ["doesn't survive a reboot", "ssh one touch /run/up", /The request block fails after a reboot of the healthy/u],
    [
      "has a service that exits",
      `${addService("one", "up", "touch /run/up; sleep infinity")}\n${addService("one", "loader", "sleep 8")}`,
      /With start=quick, have the setup wait/u,
    ],
  ] as const)("gives no verdict after a quick start if the system %s", async ([, setup, error], { onTestFinished }) => {
    const incident = createIncident(
      withFault("touch /srv/down", "on=ours hosts=one start=quick"),
      block("setup", setup),
      block("request", "ssh -n one test -e /run/up; [ ! -e /srv/down ]"),
    );
    const game = await Game.start(incident, 0, { getWidth: () => 80 });
    onTestFinished(() => game.stop());
    await game.type("rm /srv/down");
    await expect(game.grade()).rejects.toThrow(error);
  });

  it("works in the shop too", async ({ onTestFinished }) => {
    const incident = createIncident(
      withFault("psql -c 'REVOKE INSERT ON orders FROM app'", "variation=grant"),
      block("variation=stopped", "ssh db1 systemctl stop postgresql"),
    );
    const game = await Game.start(incident, 1, { getWidth: () => 80 });
    onTestFinished(() => game.stop());
    await game.type("ssh db1 systemctl start postgresql");
    expect(combineVerdicts((await game.grade()).checks)).toBe("passed");
  });
});
