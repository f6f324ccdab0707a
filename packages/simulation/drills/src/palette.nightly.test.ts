import { keyedRandom } from "@fieldbook/kernel";
import { DeclarationError } from "@fieldbook/load/declare";
import { describe, expect, it } from "vitest";
import { playAndScore, shopDrillYaml as customActionsYaml } from "./drill.fixture.ts";
import type { Debrief, DrillState, Scores } from "./index.ts";
import {
  checkDrill,
  applyRole,
  getImpactName,
  selectNotableOutcomes,
  computeOutcomes,
  listPaletteVerbs,
  createPlayer,
  readDrill,
  readMoves,
  listRoles,
  shuffle,
  serializeMoves,
} from "./index.ts";

const yaml = `drill: Orders are failing.
graph:
  sources: { people: { arrivals: constant 2/s, calls: { to: shop, timeout: 1 s } } }
  services:
    shop: { instances: 2, concurrency: 2, steps: [{ work: 20 ms }, { call: database }] }
    database: { instances: 1, concurrency: 2, steps: [{ work: 10 ms }] }
ends: 26 min
faults:
  bad-config: { errors: $service, share: 100 %, at: 1 min, for: 1 h }
changes:
  - { at: "3:01", service: $service, kind: config, what: Changed a limit, who: Tom, causes: [bad-config] }
  - { at: "23:00", service: shop, flag: banner, what: Turned on banner, who: Ines }
  - { at: "3:09", service: shop, what: Rotated logs, who: schedule }
logs: [{ service: $service, during: bad-config, text: limit exceeded }]
formerly: { undo: [restart shop all, roll-back shop config] }
variants: [{ service: shop }, { service: database }]
`;

const read = (text: string) => readDrill(text, "shop.drill.yaml");
const drill = read(yaml);
const { outcomes, problems, sweeps } = checkDrill(drill);
const play = (moves: string): DrillState => createPlayer(drill, outcomes).play(readMoves(moves, drill));
const playToDebrief = (moves: string): Debrief & Scores =>
  playAndScore(createPlayer(drill, outcomes), readMoves(`${moves},hand-over,tell.0,explain.0`, drill));

describe("a palette drill", () => {
  it("needs only a graph, a fault, and a few changes", () => {
    expect(problems).toEqual([]);
    expect(sweeps.map(({ winners }) => winners)).toEqual([
      ["Roll back the last shop config change"],
      ["Roll back the last database config change"],
    ]);
    expect(play("").clock).toBe("3:05");
    expect(playToDebrief("phone.1").correctAnswer.text).toBe("In database");
  });

  it("groups its actions by verb, target, and amount", () => {
    const scale = listPaletteVerbs(drill).find(({ verb }) => verb === "scale")!;
    expect(scale.targets.map(({ target }) => target)).toEqual(["shop", "database"]);
    expect(scale.targets[0]!.options.map(({ amount }) => amount)).toEqual(["−1", "+1", "+3", "+10"]);
  });

  it("plays the variant that the link names", () => {
    const fix = "act.roll-back:shop:config";
    expect(["phone", "phone.1", "phone.2"].map((page) => play(`${page},${fix}`).served)).toEqual([1, 0, 1]);
    expect(serializeMoves(readMoves(`phone.7,${fix},${fix}.all`, drill))).toBe(`phone.7,${fix},${fix}.all`);
    const commander = applyRole(drill, listRoles(drill)[0]);
    expect(commander.variants.map(({ panels }) => panels)).toEqual([[]]);
  });

  it("translates the actions in an old link", () => {
    expect(serializeMoves(readMoves("phone,act.undo.all,act.constructor.all", drill))).toBe(
      "phone,act.restart:shop:all.all,act.roll-back:shop:config.all",
    );
  });

  it("lists changes in order, and only once they've happened", () => {
    const listChangeTimes = (moves: string): readonly string[] => play(moves).changes.map(({ at }) => at);
    expect(listChangeTimes("phone")).toEqual(["23:00", "3:01"]);
    expect(listChangeTimes("phone,act.scale:shop:1,wait,act.scale:shop:1")).toEqual([
      "23:00",
      "3:01",
      "3:06",
      "3:09",
      "3:09",
    ]);
  });

  it("stops a fault's log line when the fault ends", () => {
    const { logs } = play("phone,act.roll-back:shop:config,wait,wait").telemetry;
    expect(Math.floor(logs.find(({ message }) => message === "limit exceeded")!.at / 60e6)).toBe(6);
  });

  it("scores a prediction only after the action has taken effect", () => {
    const listResults = (moves: string): readonly unknown[] => play(moves).done.map(({ result }) => result);
    expect(listResults("phone,act.scale:shop:1.all")).toEqual([undefined]);
    expect(listResults("phone,act.scale:shop:1.all,wait,wait")).toEqual(["none"]);
    expect(listResults("phone,act.roll-back:shop:config,act.shed-load:shop:50")).toEqual(["all", "worse"]);
  });

  it("gets a reply from any team it escalates to", () => {
    expect(play("phone.1,act.escalate:database,wait,wait").open[0]!.content).toMatchObject({
      text: "We see 2.0 requests per second, 100% errors, and 1% utilization. Our last change (3:01): Changed a limit.",
    });
  });

  it("runs any sequence of actions, with the same result step by step as from its link", () => {
    const random = keyedRandom(1);
    for (let attempt = 0; attempt < 8; attempt += 1) {
      const ids = [0, 1, 2, 3, 4, 5].map(
        (step) => drill.actions[random.below(drill.actions.length, attempt, step)]!.id,
      );
      const link = [`phone.${attempt}`, ...ids.map((id) => `act.${id}`), "hand-over,tell.0,explain.0"].join();
      const moves = readMoves(link, drill);
      const stepwise = createPlayer(drill, outcomes);
      const last = moves.map((_, index) => stepwise.play(moves.slice(0, index + 1))).at(-1)!;
      expect(last, link).toEqual(play(link));
      const { timeline, steps } = playAndScore(stepwise, moves);
      expect(JSON.stringify([timeline, steps]), link).not.toMatch(/NaN|undefined|null/);
    }
  });
});

describe("a debrief", () => {
  it("derives each verdict and the timeline from replays", () => {
    const { steps, timeline, won, headline, lasting, bestSummary } = playToDebrief(
      "phone,act.toggle-flag:shop:banner,act.roll-back:shop:config,act.shed-load:shop:50",
    );
    expect(steps.map(({ verdict }) => verdict)).toEqual(["No effect", "Ended the outage", "Made it worse"]);
    expect(steps[1]!.because).toContain("at 3:09, the error rate was 0%, compared with 100% in a replay without it");
    expect(timeline.map(({ at, text }) => `${at} ${text}`)).toEqual(
      expect.arrayContaining(["3:09 Fault ended: bad config", "3:15 Expired: Shed 50% at shop"]),
    );
    expect([won, headline]).toEqual([true, "You ended the outage at 3:15."]);
    expect(lasting).toContain("no fault was still active");
    expect(bestSummary).toContain(
      "starting at 3:07: Roll back the last shop config change. It results in 840 failed requests",
    );
  });

  it("can be displayed before its replays finish, and runs them in chunks", () => {
    const { play: playMoves, score } = createPlayer(drill, outcomes);
    const moves = readMoves("phone,act.scale:shop:1,act.roll-back:shop:config,hand-over,tell.0,explain.0", drill);
    expect(playMoves(moves).debrief!.won).toBe(true);
    let pauses = 0;
    while (score(moves) === undefined) pauses += 1;
    // Two replays of 26 minutes, four minutes at a time.
    expect(pauses).toBe(12);
  });

  it("reports a failover as a workaround, and separates lost orders from failed requests", () => {
    const responses = `responses:
  - { action: fail-over database, ends: [bad-config], loses: 30 s }
  - { action: escalate provider, after: 1 min, reply: We're on it. }`;
    const lossy = read(yaml.replace(/variants:.*/, responses).replaceAll("$service", "database"));
    const link = "phone,act.escalate:provider,act.fail-over:database,hand-over,tell.0,explain.0";
    const { timeline, lasting, bestSummary } = createPlayer(lossy, outcomes).play(readMoves(link, lossy)).debrief!;
    const events = timeline.map(({ text }) => text);
    expect(events).toEqual(expect.arrayContaining(["Fault bypassed: bad config", "Reply from provider"]));
    expect(events).not.toContain("Fault ended: bad config");
    expect(lasting).toContain("a fault that was still active (bad config)");
    expect(bestSummary).toMatch(/Yours had [\d,]+ failed requests and \d+ lost orders\.$/);
    expect([drill, lossy].map(getImpactName)).toEqual(["failed requests", "failed requests and lost orders"]);
  });

  it("doesn't score an escalation", () => {
    const { steps } = playToDebrief(`phone,act.escalate:shop,${"wait,".repeat(17)}act.escalate:database`);
    expect(steps.map(({ effect, verdict }) => [effect, verdict])).toEqual([
      ["not scored", "Got information"],
      ["not scored", "No reply in time"],
    ]);
  });

  it.each([
    ["roll-back:database:deploy", "No database deploy was logged before the page."],
    ["roll-back:database:config", "No database config change was logged before the page."],
    ["flush-cache:shop", "No call to or from shop is cached."],
    ["limit-retries:shop:none", "No call to or from shop is retried."],
  ])("says that %s had nothing to act on", (id, reason) => {
    const { does, means } = drill.actions.find((action) => action.id === id)!;
    expect([does, means]).toEqual([[], `${reason} This will do nothing.`]);
    const { steps, timeline } = playToDebrief(`phone,act.${id}`);
    expect(steps).toMatchObject([{ saved: 0, verdict: "No effect", because: `${reason} Nothing changed.` }]);
    expect(timeline.filter(({ time }) => time > drill.pagedAt).map(({ text }) => text)).toEqual([
      expect.stringMatching(/^Found no /),
      "shop: Rotated logs (schedule)",
    ]);
  });

  it("points out the head start when a player beats the best response", () => {
    expect(playToDebrief("phone,act.roll-back:shop:config").bestSummary).toMatch(
      /only \d+, but you started earlier, at 3:06\.$/,
    );
    expect(playToDebrief("phone,wait,act.roll-back:shop:config").bestSummary).toMatch(/Yours had 840\.$/);
  });

  it("doesn't count a late fix or no fix as a win", () => {
    expect(playToDebrief(`phone,${"wait,".repeat(14)}act.roll-back:shop:config`)).toMatchObject({
      won: false,
      headline: "The service recovered at 3:21, but most of the avoidable damage was already done.",
    });
    expect(playToDebrief("phone").headline).toBe("The incident was still going at the 3:26 handoff.");
  });

  it("credits the first of two fixes that cover for each other", () => {
    const twoFixes = read(
      `${yaml}responses: [{ action: scale shop 1, ends: [bad-config] }]`.replace(
        /variants.*/,
        "variants: [{ service: shop }]",
      ),
    );
    const moves = readMoves("phone,act.scale:shop:1,act.roll-back:shop:config,hand-over,tell.0,explain.0", twoFixes);
    const { steps } = playAndScore(createPlayer(twoFixes, computeOutcomes(twoFixes)), moves);
    expect(steps.map(({ verdict }) => verdict)).toEqual(["Ended the outage", "No effect"]);
  });

  it("picks a few outcomes for a table", () => {
    expect(selectNotableOutcomes(drill, outcomes).map(({ name }) => name)).toEqual([
      "Roll back the last shop config change",
      "Wait",
    ]);
  });
});

describe("checking a palette drill", () => {
  const single = yaml.replace(/variants.*/, "variants: [{ service: shop }]");
  const describeProblems = (text: string): string =>
    checkDrill(read(text))
      .problems.map(({ message }) => message)
      .join("\n");

  it("rejects a drill where more than 20% of actions win", () => {
    const fixes = ["restart", "scale", "limit-queue", "limit-retries"].map(
      (verb) => `{ action: ${verb} shop, ends: [bad-config] }`,
    );
    expect(describeProblems(`${single}responses: [${fixes.join()}]`)).toBe(
      "12 of 48 single actions win, which is more than 20%.",
    );
  });

  it("rejects an unwinnable drill", () => {
    expect(describeProblems(single.replace(", causes: [bad-config]", ""))).toContain("No action resolves the incident");
  });

  it.each([
    ["{ service: database }]", "{ servce: database }]", "9: In variant 2, $service has no value."],
    ["variants: [", "variants: [shop, ", "16: Expected a list of 1 to 12 maps."],
    ["Orders are failing.", "$service is failing.", "16: The variants differ in their alert"],
    ["kind: config, ", "", "11: No action reverts this change. Add kind or flag."],
    ["flag: banner", "flag: a.b", '12: "a.b" isn\'t a valid flag name.'],
    ["causes: [bad-config]", "causes: [bad-confg]", "Use bad-config."],
    ["restart shop all", "restart shop al", '15: The palette has no action "restart shop al". Use restart shop all.'],
    [
      "formerly:",
      "responses: [{ action: fail-over shoop }]\nformerly:",
      '15: The palette has no action "fail-over shoop".',
    ],
    ["during:", "instance: 3, during:", "14: shop has no instance 3."],
    ["errors: $service, share: 100 %", "traffic: people, factor: 9", '11: An action can\'t end "bad-config"'],
    ["ends: 26 min", "ends: 4 min", "7: The drill ends before the page fires."],
  ])("reports the line when %s becomes %s", (original, replacement, expected) => {
    const readMessages = (): string => {
      try {
        return read(yaml.replace(original, () => replacement)).name;
      } catch (error) {
        if (!(error instanceof DeclarationError)) throw error;
        return error.problems.map((problem) => `${problem.line}: ${problem.message} ${problem.hint}`).join("\n");
      }
    };
    expect(readMessages()).toContain(expected);
  });
});

it("keeps a legacy drill's custom actions, in an order that changes between attempts", () => {
  const { palette, actions } = read(customActionsYaml);
  const firstActions = Array.from({ length: 20 }, (_, attempt) => shuffle(actions, attempt)[0]!.id);
  expect([palette, new Set(firstActions)]).toEqual([false, new Set(["clean", "add"])]);
});
