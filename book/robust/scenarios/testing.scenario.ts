import { keyedRandom, naturalLogarithm } from "@fieldbook/kernel";
import type { KeyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { flag, integer, runSystem, twoPhaseCommitSystem } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";

const exponential = (random: KeyedRandom, mean: number, stream: number, a: number, b = 0): number =>
  -naturalLogarithm(1 - random.unit(stream, a, b)) * mean;

/** Counts how many of a protocol's mutants the tests catch. */
export const knownBugs: AnyExperiment = smallModel({
  id: "known-mistakes",
  title: "Nine known bugs in two-phase commit",
  summary:
    "There are nine versions of a program that transfers money between databases, each with a different known bug. Every run makes several transfers, then checks that no money is lost and no client waits forever. With faults enabled, servers crash and messages are delayed or lost, differently in each run.",
  leavesOut: "The bugs were planted. They aren't a representative sample of the ones in your code.",
  system: twoPhaseCommitSystem.id,
  parameters: {
    faults: flag("inject faults", false, "Random crashes, network partitions, full disks, and clock skew."),
    runs: integer(
      "runs per bug",
      { min: 1, max: 20, default: 10 },
      "The maximum. The search stops as soon as a run finds the bug.",
    ),
  },
  metrics: { found: { label: "bugs found, out of nine", unit: "", digits: 1 } },
  chart: { metric: "found", parameter: "runs", at: [1, 2, 5, 10] },
  measure({ faults, runs }, seed) {
    // Black-box tests check what clients are guaranteed, not the protocol's internal steps.
    const steps = twoPhaseCommitSystem.properties.filter(({ kind }) => kind === "step").map(({ id }) => id);
    const isCaught = (mutant: string): boolean => {
      for (let run = 0; run < runs; run += 1) {
        // Keep seeds within 32 bits, even when the reader picks a large one.
        const settings = { seed: (seed * 50 + run) % 2 ** 32, mutant, faults: faults ? "swarm" : "calm" } as const;
        const { verdict, property } = runSystem(twoPhaseCommitSystem, settings);
        if (verdict === "violated" && !steps.includes(property)) return true;
      }
      return false;
    };
    return { found: twoPhaseCommitSystem.mutants.filter(({ id }) => isCaught(id)).length };
  },
});

/** A load test that ramps up and back down. */
export const rampUpAndDown: AnyExperiment = smallModel({
  id: "up-and-back",
  title: "A load test that returns to normal",
  summary:
    "A service can handle 100 requests per second and queue 1,000. Clients time out after a second and retry up to three times. The test sends 80 per second for a minute, more for 30 seconds, and 80 again for three minutes. Only the last minute is counted.",
  leavesOut: "All requests take 10 ms.",
  parameters: {
    peak: integer("peak load", { unit: "requests/s", min: 80, max: 300, default: 130 }, "Lasts 30 seconds."),
    budget: flag("10% retry budget", false, "Clients retry at most one request in ten."),
  },
  metrics: { answered: { label: "successful requests after the peak", unit: "%", digits: 0 } },
  chart: { metric: "answered", parameter: "peak", at: [80, 90, 100, 110, 120, 130, 150, 200] },
  measure({ peak, budget }, seed) {
    const random = keyedRandom(seed);
    const peakStart = 60;
    const peakEnd = 90;
    const measureFrom = 210;
    const end = 270;
    const starts: number[] = [];
    // Every retry comes exactly one second later, so this list stays sorted.
    const retries: { readonly at: number; readonly first: number; readonly attempts: number }[] = [];
    let next = exponential(random, 1 / 80, 1, 0);
    let started = 0;
    let freeAt = 0;
    let tokens = 10;
    let index = 0;
    let arrivals = 0;
    let sent = 0;
    let served = 0;
    while (next < end || index < retries.length) {
      let attempt = retries[index];
      if (attempt !== undefined && attempt.at <= next) index += 1;
      else if (next < end) {
        attempt = { at: next, first: next, attempts: 1 };
        arrivals += 1;
        if (next >= measureFrom) sent += 1;
        tokens = Math.min(10, tokens + 0.1);
        next += exponential(random, 1 / (next >= peakStart && next < peakEnd ? peak : 80), 1, arrivals);
      } else break;
      const { at, first, attempts } = attempt;
      while (started < starts.length && starts[started]! <= at) started += 1;
      if (starts.length - started < 1_000) {
        const start = Math.max(at, freeAt);
        freeAt = start + 0.01;
        starts.push(start);
        if (freeAt <= at + 1) {
          if (first >= measureFrom) served += 1;
          continue;
        }
      }
      if (attempts > 3 || (budget && tokens < 1)) continue;
      if (budget) tokens -= 1;
      retries.push({ at: at + 1, first, attempts: attempts + 1 });
    }
    return { answered: (100 * served) / sent };
  },
});

/** A chaos experiment with a small group, to limit the blast radius. */
export const smallChaosExperiment: AnyExperiment = smallModel({
  id: "few-people",
  title: "The size of a chaos experiment",
  summary:
    "On a normal day, 2% of users have problems. A fault doubles that. Each of 200 teams injects it for a group of users and compares them with a control group of the same size. A team detects the impact if the difference is significant at the 5% level.",
  leavesOut: "Faults that affect everyone. A handful of users is enough to detect those.",
  parameters: {
    people: integer(
      "users per group",
      { min: 50, max: 10_000, default: 200 },
      "The size of both the experiment group and the control group.",
    ),
  },
  metrics: { seen: { label: "teams that detect the impact", unit: "%", digits: 0 } },
  chart: { metric: "seen", parameter: "people", at: [50, 100, 200, 500, 1_000, 2_000, 5_000] },
  measure({ people: groupSize }, seed) {
    const random = keyedRandom(seed);
    const teams = 200;
    /** Counts the affected users in a group. At a low rate, the gaps between them are nearly exponential. */
    const countAffected = (rate: number, stream: number, team: number): number => {
      let count = 0;
      for (let at = exponential(random, 1 / rate, stream, team); at < groupSize; count += 1)
        at += exponential(random, 1 / rate, stream, team, count + 1);
      return count;
    };
    let detected = 0;
    for (let team = 0; team < teams; team += 1) {
      const fault = countAffected(0.04, 1, team);
      const normal = countAffected(0.02, 2, team);
      if (fault - normal > 1.645 * Math.sqrt(fault + normal)) detected += 1;
    }
    return { seen: (100 * detected) / teams };
  },
});
