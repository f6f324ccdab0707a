/** Draws the still figures that illustrate a claim, so they can't drift from its model or its evidence. */
import { readFileSync } from "node:fs";
import { keyedRandom } from "@fieldbook/kernel";
import type { Evidence } from "@fieldbook/lab";
import { expect, it } from "vitest";
import { getMixedIncident } from "../operate/hunt/plot.ts";
import type { Shape } from "../operate/hunt/plot.ts";
import { mixedIncidents } from "../operate/scenarios/finding-the-cause.scenario.ts";
import { repairTimes, sampleDiagnosisMinutes } from "../operate/scenarios/on-call-incidents.scenario.ts";
import { rollOutLeak, waveSizes } from "../operate/scenarios/progressive-delivery.scenario.ts";
import { readStorms, simulateStorm } from "./storms.fixture.ts";
import { box, dot, line, svg, text } from "./svg.fixture.ts";
import type { Point } from "./svg.fixture.ts";

const readSides = (id: string): Evidence["sides"] =>
  (JSON.parse(readFileSync(new URL(`../evidence/${id}.json`, import.meta.url), "utf8")) as Evidence).sides;
const range = (length: number): number[] => Array.from({ length }, (_, index) => index);
const average = (values: readonly number[]): number => values.reduce((sum, value) => sum + value) / values.length;

it("draws a partition with and without a majority", async () => {
  const { claim, control } = readSides("old-answers-or-no-answers");
  // The picture shows that everyone gets a response, or that one server's users in three don't.
  expect(claim.metrics["unanswered"]!.mean).toBeCloseTo(0, 1);
  expect(claim.metrics["staleReads"]!.mean).toBeGreaterThan(100 / 3);
  expect(control.metrics["unanswered"]!.mean / 100).toBeCloseTo(1 / 3, 1);
  expect(control.metrics["staleReads"]!.mean).toBe(0);
  const outcomes = { bad: "often stale", ok: "up to date", retry: "no response" };
  const drawPanel = (top: number, title: string, tones: readonly (keyof typeof outcomes)[]) => [
    text(8, top, "bold", title),
    line("muted", [88, top + 26], [124, top + 26]),
    line("muted", [196, top + 26], [222, top + 26]),
    line("muted", [242, top + 26], [268, top + 26]),
    line("dashed", [232, top + 8], [232, top + 106]),
    text(232, top, "center small muted", "partition"),
    ...tones.flatMap((tone, server) => {
      const x = [52, 160, 304][server]!;
      const responds = tone !== "retry";
      return [
        box([x - 36, top + 12], 72, 28, "muted"),
        text(x, top + 31, "center", `Server ${server + 1}`),
        line("muted arrow", [x - 8, top + 65], [x - 8, top + 45]),
        ...(responds ? [line(`${tone} arrow`, [x + 8, top + 45], [x + 8, top + 65])] : []),
        ...[x - 18, x, x + 18].flatMap((user) => {
          const style = responds ? `${tone} solid` : tone;
          return [dot(user, top + 75, 3.5, style), box([user - 6, top + 80], 12, 8, style)];
        }),
        text(x, top + 104, `center ${tone}`, outcomes[tone]),
      ];
    }),
  ];
  await expect(
    svg("What each server’s users get", 300, [
      ...drawPanel(48, "Every server responds", ["bad", "bad", "bad"]),
      ...drawPanel(186, "Wait for a majority", ["ok", "ok", "retry"]),
    ]),
  ).toMatchFileSnapshot("../physics/figures/stale-or-unavailable.svg");
});

it("draws each rollout's race with the first crash", async () => {
  const { claim, control } = readSides("an-hour-does-not-show-a-leak");
  const lastHour = 26;
  const toX = (hour: number): number => 46 + (304 * hour) / lastHour;
  const panels = [claim, control].flatMap(({ parameters }, index) => {
    const bakeHours = Number(parameters["watched"]);
    const { reached, firstCrash } = rollOutLeak(bakeHours, 1);
    const bottom = 132 + 128 * index;
    const toY = (instances: number): number => bottom - (70 * instances) / waveSizes.at(-1)!;
    const listSteps = (until: number): Point[] =>
      waveSizes
        .filter((_, wave) => wave * bakeHours < until)
        .flatMap((size, wave, started): Point[] => [
          [toX(wave * bakeHours), toY(size)],
          [toX(wave === started.length - 1 ? until : (wave + 1) * bakeHours), toY(size)],
        ]);
    const isEverywhere = reached === waveSizes.at(-1);
    const [crash, tone] = [toX(firstCrash), isEverywhere ? "bad" : "ok"];
    return [
      text(8, bottom - 86, "bold", `${bakeHours}-hour bake`),
      line("rule", [toX(0), bottom - 70], [toX(0), bottom], [toX(lastHour), bottom]),
      ...[0, 500, 1_000].map((count) => text(40, toY(count) + 4, "end small muted", count.toLocaleString("en-US"))),
      ...[0, 6, 12, 18, 24].map((hour) => text(toX(hour), bottom + 18, "center small muted", `${hour} h`)),
      ...(isEverywhere
        ? []
        : [
            line("muted dashed", ...listSteps(lastHour)),
            text(toX(18), bottom - 13, "center small muted", "canceled waves"),
          ]),
      line(`${tone} zone`, [toX(0), bottom], ...listSteps(firstCrash), [crash, bottom]),
      line("muted", [crash, bottom - 78], [crash, bottom]),
      line(tone, ...listSteps(firstCrash)),
      dot(crash, toY(reached), 3.5, `${tone} solid`),
      text(crash + 10, bottom - 62, "muted", `First crash, at ${firstCrash.toFixed(1)} h`),
      text(crash + 10, bottom - 44, `${tone} bold`, `${reached.toLocaleString("en-US")} have the leak`),
    ];
  });
  await expect(svg("Instances updated, in one run", 286, panels)).toMatchFileSnapshot(
    "../operate/figures/bake-time-race.svg",
  );
});

it("draws eight quarters of incidents", async () => {
  const { parameters } = readSides("the-mean-hides-the-improvement").claim;
  const [incidents, faster] = [Number(parameters["incidents"]), Number(parameters["faster"])];
  const random = keyedRandom(1);
  const quarters = range(8).map((quarter) =>
    range(incidents).map(
      (incident) => sampleDiagnosisMinutes(random, quarter + 1, incident) * (quarter < 4 ? 1 : 1 - faster / 100),
    ),
  );
  expect(average(quarters[0]!)).toBeCloseTo(repairTimes.run(parameters, 1).metrics["before"]!);
  const toY = (minutes: number): number => 250 - (190 * minutes) / Math.max(...quarters.flat());
  const columns = quarters.flatMap((durations, quarter) => {
    const [x, mean] = [67 + 38 * quarter, average(durations)];
    return [
      ...durations.map((minutes, incident) =>
        dot(x - 11 + (24 * incident) / incidents, toY(minutes), 2.2, "muted solid"),
      ),
      box([x - 15, toY(mean) - 1.5], 30, 3, "ok solid"),
      text(x, 268, "center small muted", `Q${(quarter % 4) + 1}`),
      text(x, 286, "center ok bold", mean.toFixed(0)),
    ];
  });
  await expect(
    svg("Minutes to repair, with a dot for each incident", 294, [
      ...[0, 200, 400, 600].flatMap((minutes) => [
        line("rule", [48, toY(minutes)], [352, toY(minutes)]),
        text(42, toY(minutes) + 4, "end small muted", String(minutes)),
      ]),
      line("dashed", [200, 36], [200, 288]),
      text(192, 47, "end muted", "Before"),
      text(208, 47, "bold", `${faster}% faster`),
      text(8, 286, "ok bold", "Mean"),
      ...columns,
    ]),
  ).toMatchFileSnapshot("../operate/figures/quarterly-repair-times.svg");
});

it("draws each attacker's most likely outcome", async () => {
  const { claim, control } = readSides("an-intruder-waits-for-temporary-access");
  // An example month. The attackers' stays and outcomes have to match the evidence.
  const [grantDays, breakInDay] = [[1.5, 13, 22.5, 26], 5] as const;
  expect(grantDays).toHaveLength(Number(claim.parameters["grants"]));
  const toX = (day: number): number => 12 + 12 * day;
  const attackers = Object.entries({ Session: control, Malware: claim }).flatMap(([name, side], index) => {
    const days = Number(side.parameters["stayHours"]) / 24;
    const grant = grantDays.find((day) => day >= breakInDay && day < breakInDay + days);
    expect(grant !== undefined).toBe(side.metrics["reached"]!.mean > 50);
    const [y, tone] = [104 + 34 * index, grant === undefined ? "ok" : "bad"];
    return [
      text(12, y + 13, "bold", name),
      box([toX(breakInDay), y], toX(days) - toX(0), 18, tone),
      text(toX(breakInDay + days) + 7, y + 13, tone, grant === undefined ? "expires first" : "gets the role"),
      ...(grant === undefined
        ? []
        : [line("retry dashed", [toX(grant), 78], [toX(grant), y + 9]), dot(toX(grant), y + 9, 4.5, "bad solid")]),
    ];
  });
  await expect(
    svg("Two attackers break in on the same day", 196, [
      text(12, 48, "retry bold", "She borrows the role for an hour"),
      box([toX(0), 56], toX(28) - toX(0), 22, "zone"),
      ...grantDays.map((day) => box([toX(day) - 1.5, 56], 3, 22, "retry solid")),
      ...attackers,
      ...range(4).flatMap((week) => {
        const [from, to] = [toX(7 * week), toX(7 * week + 7)];
        return [
          line("rule", [from, 176], [from, 170], [to, 170], [to, 176]),
          text((from + to) / 2, 187, "center small muted", `Week ${week + 1}`),
        ];
      }),
    ]),
  ).toMatchFileSnapshot("../secure/figures/waiting-for-a-grant.svg");
});

it("draws which kinds of incident defeat the shortcut", { timeout: 120_000 }, async () => {
  const { claim, control } = readSides("longest-bar-blames-the-wrong-thing");
  const incidents = range(claim.runs).map((index) => ({
    shape: getMixedIncident(index + 1).shape,
    isFixed: mixedIncidents.run(claim.parameters, index + 1).metrics["missed"] === 0,
  }));
  expect(incidents.filter(({ isFixed }) => !isFixed)).toHaveLength(claim.violated!);
  // The full method fixes all of them, so there's no need to rerun it.
  expect(control).toMatchObject({ runs: claim.runs, violated: 0 });
  const names: Record<Shape, string> = {
    rollout: "One change",
    tied: "Two changes",
    server: "One server",
    customer: "One customer",
    flag: "Not in any field",
  };
  const drawOutcome = (x: number, y: number, isFixed: boolean): string => dot(x, y, 4.8, isFixed ? "ok solid" : "bad");
  const rows = Object.entries(names).flatMap(([kind, name], row) => {
    const y = 84 + 26 * row;
    const dots = incidents
      .filter(({ shape }) => shape === kind)
      .flatMap(({ isFixed }, column) => [
        drawOutcome(119 + 14 * column, y, isFixed),
        drawOutcome(249 + 14 * column, y, true),
      ]);
    return [text(8, y + 4, "muted", name), ...dots];
  });
  await expect(
    svg(`The first attempt at ${claim.runs} incidents`, 230, [
      text(114, 46, "bold", "Roll back the"),
      text(114, 63, "bold", "longest bar"),
      text(244, 46, "bold", "Leave out, and"),
      text(244, 63, "bold", "read traces"),
      ...rows,
      drawOutcome(119, 217, true),
      text(129, 221, "small ok", "fixed"),
      drawOutcome(175, 217, false),
      text(185, 221, "small bad", "still slow"),
    ]),
  ).toMatchFileSnapshot("../operate/figures/five-kinds-of-incident.svg");
});

it("draws a recorded storm below the simulated one", async () => {
  const real = readStorms("untouched")[0]!;
  const { stallAt, stallSeconds, endAt, servers, workers, paymentSeconds } = real.settings;
  const capacity = (servers * workers) / paymentSeconds;
  const toX = (second: number): number => 34 + (318 * second) / endAt;
  const drawPanel = (top: number, title: string, series: Record<"attempts" | "goodput", Iterable<number>>) => {
    const [attempts, goodput] = [[...series.attempts], [...series.goodput]];
    const toY = (rate: number): number => top + 112 - 0.6 * rate;
    const plot = (style: string, rates: readonly number[]): string =>
      line(style, ...rates.map((rate, second): Point => [toX(second + 0.5), toY(rate)]));
    const formatFinal = (rates: readonly number[]): string => average(rates.slice(-30)).toFixed(0);
    return [
      text(8, top, "bold", title),
      box([toX(stallAt), top + 12], toX(stallSeconds) - toX(0), 100, "zone"),
      text(toX(stallAt) - 4, top + 24, "end small muted", "Stall"),
      ...[0, capacity, 100].map((rate) => text(29, toY(rate) + 4, "end small muted", String(rate))),
      line("rule", [toX(0), toY(0)], [toX(endAt), toY(0)]),
      line("dashed", [toX(0), toY(capacity)], [toX(endAt), toY(capacity)]),
      text(352, toY(capacity) - 5, "end small muted", "Capacity"),
      plot("retry", attempts),
      plot("ok", goodput),
      text(352, toY(Math.max(...attempts.slice(-30))) - 6, "end retry", `${formatFinal(attempts)} attempts`),
      text(352, toY(0) - 7, "end ok", `${formatFinal(goodput)} served in time`),
    ];
  };
  await expect(
    svg("Requests per second, before and after a stall", 324, [
      ...drawPanel(46, "Simulated", simulateStorm(real)),
      ...drawPanel(186, "Recorded on real servers", real),
      ...[0, 20, 40, 60].map((second) => text(toX(second), 315, "center small muted", `${second} s`)),
    ]),
  ).toMatchFileSnapshot("../robust/figures/simulated-and-real-storm.svg");
});
