import { choice, flag, integer } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";
import {
  cleanBox,
  countEvictions,
  eviction,
  runSteps,
  startAfterFlawedEviction,
  startCleanup,
} from "../breach/cleanup.ts";
import type { CleanupStep } from "../breach/cleanup.ts";
import {
  budget,
  buildCompany,
  countWeeks,
  defenseIds,
  defenses,
  isContained,
  listLostAssets,
  listPlans,
} from "../breach/company.ts";
import { breakIn } from "../breach/intruder.ts";

const leavesOut =
  "The company and its prices are invented. Every key gives complete control, and the intruder is instant, " +
  "but never finds a second flaw or adds a key.";

const count = (label: string) => ({ label, unit: "", digits: 0 });

const countOrders = (items: number): number => (items <= 1 ? 1 : items * countOrders(items - 1));

export const breachReach = smallModel({
  id: "breach-reach",
  title: "What one stolen machine leads to",
  summary:
    "Eight machines and a DNS account hold keys to each other. An intruder reads everything on the machines they " +
    "hold, and enters any machine that accepts what they've read.",
  leavesOut,
  parameters: {
    start: choice(
      "first machine",
      { Portal: "Portal", Wiki: "Wiki", Build: "Build", Bastion: "Bastion" },
      "Build",
      "Where the intruder starts.",
    ),
    theft: choice(
      "the intruder has",
      { machine: "the running machine", disk: "its old disk", wire: "its traffic" },
      "machine",
      "What was stolen.",
    ),
    tls: flag("mutual TLS", false, "Calls are encrypted, and need any company certificate."),
    disk: flag("disk encryption", false, "A disk can only be read with a key that's in the machine's memory."),
    callers: flag("allowed callers", false, "Each service accepts only its caller's certificate. Needs mutual TLS."),
    spares: flag("no spare keys", false, "A machine stores only the keys that it uses."),
    forwarding: flag("no forwarding", false, "Administrators' keys don't visit servers."),
    approval: flag("deploy approval", false, "Deploy also asks for a person's hardware key."),
    secondBuild: flag("second build", false, "An image ships only if a separate machine builds the same bytes."),
    steps: integer("steps", { min: 0, max: 5, default: 5 }, "The number of steps that the intruder has time for."),
  },
  metrics: {
    held: count("boxes held"),
    lost: count("protected boxes lost"),
    weeks: count("weeks of work"),
  },
  chart: { metric: "held", parameter: "steps", at: [0, 1, 2, 3, 4, 5] },
  measure(values) {
    const plan = defenseIds.filter((id) => values[id]);
    const breach = breakIn(buildCompany(plan), values.start, values.theft);
    const held = new Map([...breach.held].filter(([, { hop }]) => hop <= values.steps));
    return { held: held.size, lost: listLostAssets({ ...breach, held }).length, weeks: countWeeks(plan) };
  },
});

const allWeeks = defenseIds.reduce((sum, id) => sum + defenses[id].weeks, 0);

export const breachBudget = smallModel({
  id: "breach-budget",
  title: "Plans that contain a breach",
  summary:
    "Tries every set of defenses that fits a budget. A plan works if neither Wiki nor Build leads to the customer " +
    "data, DNS, or firmware.",
  leavesOut,
  parameters: { weeks: integer("weeks", { min: 0, max: allWeeks, default: budget }, "An engineer's time.") },
  metrics: { working: count("plans that work"), affordable: count("affordable plans") },
  chart: { metric: "working", parameter: "weeks", at: Array.from({ length: allWeeks + 1 }, (_, weeks) => weeks) },
  measure({ weeks }) {
    const affordable = listPlans().filter((plan) => countWeeks(plan) <= weeks);
    return { working: affordable.filter(isContained).length, affordable: affordable.length };
  },
});

export const rollingCleanup = smallModel({
  id: "rolling-cleanup",
  title: "Cleaning up a breach one machine at a time",
  summary:
    "Build fell, and the intruder holds seven boxes. Each is rebuilt once and gets new keys, and the intruder " +
    "moves in between. Tries every order.",
  leavesOut: `${leavesOut} A slower intruder can lose the race.`,
  parameters: {
    visited: integer(
      "machines that see the admin key",
      { min: 0, max: 2, default: 2 },
      "During the cleanup, administrators forward their key to Build and Deploy (2), only Build (1), or neither (0).",
    ),
  },
  metrics: { working: count("orders that work"), orders: count("orders") },
  chart: { metric: "working", parameter: "visited", at: [0, 1, 2] },
  measure({ visited }) {
    const start = startCleanup(buildCompany());
    const unvisited = ["Build", "Deploy"].slice(visited);
    const copies = start.world.copies.filter(({ on, reason }) => reason !== "visitor" || !unvisited.includes(on));
    const held = [...start.held.keys()];
    const working = countEvictions({ ...start, world: { ...start.world, copies } }, held, cleanBox);
    return { working, orders: countOrders(held.length) };
  },
});

export const evictionOrder = smallModel({
  id: "eviction-order",
  title: "Isolate, rebuild, rotate, and reconnect",
  summary: "Build fell, and the intruder holds seven boxes and moves after each of four steps. Tries every order.",
  leavesOut: `${leavesOut} Rebuilds and rotations always succeed.`,
  parameters: {
    missed: integer(
      "servers left connected",
      { min: 0, max: 3, default: 0 },
      "How many of Deploy, Bastion, and Build, in that order, the isolation misses.",
    ),
  },
  metrics: { working: count("orders that work"), orders: count("orders") },
  chart: { metric: "working", parameter: "missed", at: [0, 1, 2, 3] },
  measure({ missed }) {
    const unisolated = ["Deploy", "Bastion", "Build"].slice(0, missed);
    const start = startCleanup({ ...buildCompany(), unisolated });
    const working = countEvictions(start, eviction, (state, step) => runSteps(state, [step]));
    return { working, orders: countOrders(eviction.length) };
  },
});

export const rotationChecks = smallModel({
  id: "rotation-checks",
  title: "Checking a key rotation",
  summary:
    "After an eviction, one stolen key wasn't on the list, and another's rotation failed silently. Each round runs " +
    "the chosen checks, and then rotates every listed key.",
  leavesOut: "An audit finds every key that a lock accepts, and a rotation that was seen to fail works the next time.",
  parameters: {
    audit: flag("audit the locks", true, "Ask each machine and provider which keys it accepts."),
    test: flag("test the old keys", false, "Try the old value of each listed key."),
    search: flag("search the disks", false, "Look for keys on the rebuilt machines."),
    rounds: integer("rounds", { min: 0, max: 3, default: 3 }, "How many times to check and rotate."),
  },
  metrics: { working: count("stolen keys that still work") },
  chart: { metric: "working", parameter: "rounds", at: [0, 1, 2, 3] },
  measure(values) {
    const round: CleanupStep[] = [...(["audit", "test", "search"] as const).filter((step) => values[step]), "rotate"];
    const plan = Array.from({ length: values.rounds }, () => round).flat();
    return { working: runSteps(startAfterFlawedEviction(), plan).stolen.size };
  },
});
