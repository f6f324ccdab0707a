import { DeclarationError } from "@fieldbook/load/declare";
import { describe, expect, it } from "vitest";
import { playAndScore, shopDrillYaml } from "./drill.fixture.ts";
import type { DrillState } from "./index.ts";
import {
  applyRole,
  joinTeam,
  computeOutcomes,
  createPlayer,
  readDrill,
  readMoves,
  formatPostmortem,
  listRoles,
  listRolesWithClue,
  serializeMoves,
} from "./index.ts";

const drill = readDrill(shopDrillYaml, "shop.drill.yaml");
const outcomes = computeOutcomes(drill);
const play = (text: string): DrillState => createPlayer(drill, outcomes).play(readMoves(text, drill));

describe("a drill", () => {
  it("advances the clock only on a move and reports the success rate", () => {
    const getVisibleState = (text: string): readonly unknown[] => {
      const { clock, served, phase } = play(text);
      return [clock, served, phase];
    };
    expect(getVisibleState("")).toEqual(["3:04", 0, "paged"]);
    expect(getVisibleState("phone")).toEqual(["3:05", 0, "working"]);
    expect(getVisibleState("phone,look.services")).toEqual(["3:06", 0, "working"]);
    expect(getVisibleState("phone,look.services,tell.2,act.clean.all")).toEqual(["3:08", 1, "working"]);
  });

  it("reaches the same state whether it's played step by step or all at once", () => {
    const moves =
      "phone,look.services,look.customer,act.add.some,look.mara,tell.2,wait,act.clean.all,tell.0,hand-over,tell.0,explain.0";
    const all = readMoves(moves, drill);
    const player = createPlayer(drill, outcomes);
    const steps = all.map((_, index) => player.play(all.slice(0, index + 1)));
    expect(steps.at(-1)).toEqual(play(moves));
    // Rewind.
    expect(player.play(all.slice(0, 4))).toEqual(steps[3]);
    expect(serializeMoves(all)).toBe(moves);
  });

  it("reaches the same state after running ahead, even if the player chooses differently", () => {
    const player = createPlayer(drill, outcomes);
    const before = readMoves("phone,look.services", drill);
    player.play(before);
    while (!player.prepare([...before, ...readMoves("act.clean.all", drill)]));
    for (const end of ["act.clean.none", "wait,act.add.all,hand-over,tell.0,explain.1"]) {
      const moves = [...before, ...readMoves(end, drill)];
      expect(player.play(moves)).toEqual(play(serializeMoves(moves)));
    }
  });

  it("delivers a colleague's reply while the player keeps working", () => {
    const { open, now } = play("phone,look.mara");
    expect(open[0]?.content).toEqual({ kind: "pending", arrivesAt: "3:07" });
    expect(now).toBe(play("phone").now);
    expect(play("phone,look.mara,wait,wait").open[0]?.content).toEqual({
      kind: "text",
      text: "The disk is full.",
      at: "3:07",
    });
  });

  it("shows each role a different view of the same drill", () => {
    const roles = listRoles(drill);
    expect(roles.map(({ name }) => name)).toEqual([
      "Incident commander",
      "Customer liaison",
      "Engineer for shop",
      "Scribe",
    ]);
    const states = roles.map((role) => {
      const roleDrill = applyRole(drill, role);
      const panels = roleDrill.panels.map(({ id }) => `look.${id}`);
      return createPlayer(roleDrill, outcomes).play(readMoves(["phone", ...panels, "act.clean.all"].join(), roleDrill));
    });
    expect(states.map(({ clock }) => clock)).toEqual(["3:07", "3:07", "3:07", "3:07"]);
    expect(roles.map(({ panels }) => panels.map(({ kind }) => kind))).toEqual([
      [],
      ["trace"],
      ["services"],
      ["changes", "text"],
    ]);
    expect(states.map(({ open }) => open.length)).toEqual([0, 0, 0, 1]);
    expect(new Set(states.map(({ customers }) => JSON.stringify(customers))).size).toBe(1);
  });

  it("shows a service's servers to its engineer, unless the panel names another service", () => {
    const withServersPanel = shopDrillYaml.replace("looks:", "looks:\n  disks: { name: Each server, servers: shop }");
    const listViewers = (text: string): readonly string[] =>
      listRoles(readDrill(text, "shop.drill.yaml")).flatMap(({ name, panels }) =>
        panels.some(({ id }) => id === "disks") ? [name] : [],
      );
    const twoServices = withServersPanel.replace(
      "services: { shop",
      "services: { disk: { instances: 1, concurrency: 1, steps: [{ work: 1 ms }] }, shop",
    );
    expect(listViewers(twoServices)).toEqual(["Engineer for shop"]);
    expect(listViewers(twoServices.replace("servers: shop", "servers: shop, seenBy: disk"))).toEqual([
      "Engineer for disk",
    ]);
  });

  it("keeps a player's panels open when the team advances or undoes a step", () => {
    const playerMoves = readMoves("phone,look.mara,wait,tell.2", drill);
    const joinMoves = (team: string): string => serializeMoves(joinTeam(playerMoves, readMoves(team, drill)));
    expect(joinMoves("phone,wait,look.services,act.clean.all")).toBe("phone,look.mara,wait,tell.2,act.clean.all");
    expect(joinMoves("phone")).toBe("phone,look.mara");
    expect(joinMoves("")).toBe("");
    expect(listRolesWithClue(drill).map(({ name }) => name)).toEqual(["Engineer for shop"]);
  });

  it("scores each action by replaying the drill without it", () => {
    const moves = readMoves("phone,act.add.all,act.clean.all,tell.0,hand-over,tell.0,explain.1", drill);
    const debrief = playAndScore(createPlayer(drill, outcomes), moves);
    expect(debrief.steps.map(({ effect }) => effect)).toEqual(["no effect", "helped"]);
    expect(debrief.steps[1]?.saved).toBe(outcomes.single.at(-1)!.turnedAway - debrief.actual.turnedAway);
    expect(debrief.best).toMatchObject({ id: "clean", over: 420_000_000 });
    expect(debrief.answer.isCorrect).toBe(false);
    // The status page was wrong while the shop was down.
    expect(debrief.inaccurateStatusMinutes).toBe(3);
  });

  it("scores a prediction as no change if the service was already healthy", () => {
    expect(play("phone,act.clean.all,act.add.all").done.map(({ result }) => result)).toEqual(["all", "none"]);
  });

  it("fails again the next night if the root cause remains", () => {
    const [best] = outcomes.single;
    expect(best!.nextNight).toBeGreaterThan(1_000);
  });

  it("exports a postmortem", () => {
    const moves = readMoves("phone,tell.2,act.clean.all,hand-over,tell.0,explain.0", drill);
    const debrief = playAndScore(createPlayer(drill, outcomes), moves);
    const text = formatPostmortem(drill, moves, debrief, "The images were new.");
    expect(text).toContain("started 3:02 · detected 3:04 · acknowledged 3:05 · first mitigation 3:05 · resolved 3:06");
    expect(text).toContain(
      "- 3:05 Cleaned up the disk. We expected a recovery. In the minute after it took effect at 3:06, the error rate was 0%, compared with 100%",
    );
    expect(text).toContain("The images were new.");
  });
});

describe("a drill file", () => {
  const listProblems = (text: string): readonly string[] => {
    try {
      readDrill(text, "shop.drill.yaml");
    } catch (error) {
      if (error instanceof DeclarationError)
        return error.problems.map(({ line, message, hint }) => `${line}: ${message} ${hint}`);
      throw error;
    }
    return [];
  };

  it.each([
    ["end: fault", "end: falt", '15: There\'s no fault named "falt". Use fault.'],
    [
      "text: The disk is full.",
      'text: "GET /orders/{id} waits: {busy shopp}"',
      "13: {busy shopp}: there's no such service. Use {busy shop}.",
    ],
    [
      "after: 1 min",
      "at: 1 min",
      '15: An action can\'t have the key "at". Use after and for, which are relative to the action.',
    ],
    [
      "end: fault, after: 1 min",
      "restart: shop",
      '15: An action has an unknown kind "restart". Use one of end, roll-back, rollout, scale-on, slow,',
    ],
    [
      "end: fault, after: 1 min",
      "slow: shop",
      '15: An action of kind slow is missing the key "factor": the slowdown multiplier.',
    ],
    [
      "end: fault, after: 1 min",
      "down: shop, twice: 2",
      "Valid options: after, for, description, service, instances, instance.",
    ],
    [
      "errors: shop, share: 100 %, at",
      "breaks: shop, at",
      '9: An incident has an unknown kind "breaks". Use one of slow,',
    ],
    ["correct: true, ", "", "19: Exactly one answer must be correct. Add correct: true to one of them."],
    ["text: The disk is full.", "servers: shop", "13: Only a text panel can be delayed. Use takes"],
    ["customers: people", "customers: peple", `5: There's no source "peple". Use people.`],
    ["work: 20 ms", "work: 20", '4: "20" has no unit. Use 20 ms, 20 s, or 20 min.'],
    [
      "add-instances: shop, instances: 1",
      "speed: shop, factor: 2",
      "16: An action can't change speed. Use slow or add-instances.",
    ],
    [
      "errors: shop, share: 100 %, at: 2 min, for: 30 min, description: a full disk",
      "traffic: people, factor: 3, at: 2 min, for: 30 min",
      '15: An action can\'t end "fault", because traffic and speed are fixed before the drill starts.',
    ],
    ["errors: shop, share: 100 %,", "down: shop, instance: 9,", "9: shop has 2 instances, so there's no instance 9."],
    ["mara: {", "changes: {", '13: Every drill already has a panel named "changes". Rename yours.'],
    [
      "look: services",
      "look: mara, seenBy: shop",
      '22: The panel "mara" already determines who sees it. Remove seenBy.',
    ],
    ["look: services", "look: graphs", '22: The drill has no panel "graphs".'],
  ])("reports the line and a fix when %s becomes %s", (original, replacement, message) => {
    expect(listProblems(shopDrillYaml.replace(original, replacement)).join("\n")).toContain(message);
  });

  it("accepts the older key for order", () => {
    expect(readDrill(`${shopDrillYaml}order: 3\n`, "shop.drill.yaml").order).toBe(3);
  });

  it("can reference a service graph file", () => {
    const before = shopDrillYaml.indexOf("graph:");
    const after = shopDrillYaml.indexOf("customers:");
    const graph = `name: Shop\nduration: 1 min\n${shopDrillYaml.slice(before + 7, after).replaceAll(/^ {2}/gm, "")}`;
    const withGraphFile = `${shopDrillYaml.slice(0, before)}graph: shop.yaml\n${shopDrillYaml.slice(after)}`;
    const parsed = readDrill(withGraphFile, "shop.drill.yaml", () => graph);
    expect(parsed.graph.services).toEqual(drill.graph.services);
  });
});
