import { keyedRandom, RunningHash } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { choice, defineExperiment, flag, integer } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";
import { recordCertificate } from "./record-certificate.ts";

const instances = 40;
const calls = 1_200;

/** When instances start accepting the new key, using it, and rejecting the old one, in units of one rollout. */
const phaseStarts = { one: [0, 0, 0], three: [0, 1, 2], hurried: [0, 0.5, 1] } as const;

/** Rotates a key that all of a service's instances share while they keep calling each other. */
export const keyRotation: AnyExperiment = smallModel({
  id: "key-change",
  title: "Key rotation",
  summary:
    "Forty instances authenticate each other with a shared key, which is being rotated. Each config change " +
    "reaches each instance at a random time during its rollout. A call fails if one side doesn’t accept the " +
    "other’s key.",
  leavesOut: "Every instance gets every config change, none uses a stale one, and failed calls aren’t retried.",
  parameters: {
    minutes: integer(
      "config rollout time",
      { unit: "min", min: 1, max: 240, default: 60 },
      "Each instance gets the change at a random time within this period.",
    ),
    steps: choice(
      "key rotation",
      { one: "in one step", three: "in three steps", hurried: "in three overlapping steps" },
      "one",
      "The three steps are to accept the new key, use it, and stop accepting the old one.",
    ),
    hops: integer(
      "calls per request",
      { min: 1, max: 8, default: 1 },
      "The calls are sequential, and all of them must succeed.",
    ),
  },
  metrics: { lost: { label: "downtime seen by a user", unit: "min", digits: 0 } },
  chart: { metric: "lost", parameter: "minutes", at: [1, 15, 30, 60, 120, 240] },
  measure({ minutes, steps, hops }, seed) {
    const random = keyedRandom(seed);
    const starts = phaseStarts[steps];
    const sampleArrivalTime = (step: 0 | 1 | 2, instance: number): number =>
      starts[step] + random.unit(1, instance, steps === "one" ? 0 : step);
    const usesNewKey = (instance: number, now: number): boolean => sampleArrivalTime(1, instance) <= now;
    const accepts = (instance: number, isNew: boolean, now: number): boolean =>
      isNew ? sampleArrivalTime(0, instance) <= now : sampleArrivalTime(2, instance) > now;
    const duration = starts[2] + 1;
    let failed = 0;
    for (let call = 0; call < calls; call += 1) {
      const now = (duration * (call + 0.5)) / calls;
      let from = random.below(instances, 2, call);
      for (let hop = 1; hop <= hops; hop += 1) {
        const to = (from + 1 + random.below(instances - 1, 2, call, hop)) % instances;
        if (!accepts(to, usesNewKey(from, now), now) || !accepts(from, usesNewKey(to, now), now)) {
          failed += 1;
          break;
        }
        from = to;
      }
    }
    return { lost: (failed / calls) * duration * minutes };
  },
});

const factoryCertificateDays = 3_650;

/** Devices are turned off for a while, and their certificates expire in the meantime. */
export const offlineDevices: AnyExperiment = smallModel({
  id: "long-holiday",
  title: "Certificates after a long break",
  summary:
    "A thousand devices, up to ten years old, renew their certificates two-thirds of the way through their " +
    "lifetime. They’re all turned off for a while. To get a new certificate, a device presents either its " +
    "current one or its factory one.",
  leavesOut: "Renewal succeeds on the first attempt, and every clock is accurate.",
  parameters: {
    life: integer(
      "certificate lifetime",
      { unit: "days", min: 7, max: 400, default: 47 },
      "From issuance to expiration.",
    ),
    off: integer(
      "turned off for",
      { unit: "days", min: 0, max: 200, default: 42 },
      "All devices are off at the same time.",
    ),
    factory: flag(
      "factory certificate as a fallback",
      false,
      "It’s valid for ten years and only lets the device request a new certificate.",
    ),
  },
  metrics: { lockedOut: { label: "devices that can’t reconnect, out of 1,000", unit: "", digits: 0 } },
  chart: { metric: "lockedOut", parameter: "life", at: [30, 47, 60, 90, 120, 200, 365] },
  measure({ life: lifetimeDays, off: daysOff, factory }, seed, record) {
    const random = keyedRandom(seed);
    let lockedOut = 0;
    for (let device = 0; device < 1_000; device += 1) {
      const daysLeft = lifetimeDays - random.unit(1, device) * lifetimeDays * (2 / 3);
      const factoryDaysLeft = factory ? factoryCertificateDays * random.unit(2, device) : 0;
      const isLockedOut = Math.max(daysLeft, factoryDaysLeft) < daysOff;
      if (isLockedOut) lockedOut += 1;
      if (record)
        recordCertificate(
          record,
          { device, issuedAt: daysLeft - lifetimeDays, expiresAt: daysLeft, isLockedOut },
          daysOff,
        );
    }
    record?.({ kind: "state", at: daysOff, of: "locked", value: lockedOut, tone: lockedOut > 0 ? "bad" : "ok" });
    return { lockedOut };
  },
});

const services = 100;
const tool = services;

/** Returns how many services an attacker can reach after compromising one. */
function countReachable(users: number, seed: number): number {
  const random = keyedRandom(seed);
  const stack = [random.below(services, 1, 0)];
  const seen = new Set(stack);
  for (let from = stack.pop(); from !== undefined; from = stack.pop()) {
    const grants = Array.from({ length: 4 }, (_, grant) => grant)
      .filter((grant) => random.unit(2, from, grant) < 0.2)
      .map((grant) => (from + 1 + random.below(services - 1, 3, from, grant)) % services);
    // Grants are random for each seed, so it makes no difference which service is compromised.
    if (from < users) grants.push(tool);
    const targets = from === tool ? Array.from({ length: services }, (_, service) => service) : grants;
    for (const to of targets) {
      if (seen.has(to)) continue;
      seen.add(to);
      stack.push(to);
    }
  }
  return [...seen].filter((service) => service !== tool).length - 1;
}

const describeReach = (reachableCount: number): string =>
  `The attacker can reach ${reachableCount} of 99 other services.`;

/** One service is compromised, and a deployment tool has access to all of them. */
export const compromisedService: AnyExperiment = defineExperiment({
  id: "stolen-service",
  title: "The blast radius of a stolen identity",
  summary:
    "A hundred services have only the grants they use, so most can access one other service or none. A " +
    "deployment tool can access them all, and some services can use the tool. An attacker compromises one " +
    "service.",
  leavesOut: "Grants are random, and every grant lets the attacker take over its target.",
  parameters: {
    users: integer(
      "services that can use the tool",
      { min: 0, max: 50, default: 5 },
      "Services that are allowed to start a deployment.",
    ),
  },
  properties: { limited: { description: "The attacker can’t reach every service." } },
  metrics: { reached: { label: "services the attacker can reach", unit: "", digits: 0 } },
  run({ users }, seed) {
    const reachableCount = countReachable(users, seed);
    const hash = new RunningHash();
    hash.add(reachableCount);
    return {
      verdicts: {
        limited: {
          verdict: reachableCount < services - 1 ? "holds" : "violated",
          message: describeReach(reachableCount),
        },
      },
      metrics: { reached: reachableCount },
      traceHash: hash.digest(),
      events: services,
    };
  },
  picture({ users }, seed) {
    const reachableCount = countReachable(users, seed);
    const points = [0, 1, 2, 5, 10, 20, 50].map((x) => ({ x, y: countReachable(x, seed) }));
    return {
      kind: "curve",
      title: "Services the attacker can reach",
      x: { label: "services that can use the tool", unit: "" },
      y: { label: "reached", unit: "", scale: "linear" },
      series: [{ label: "this run", role: "run", points }],
      here: users,
      description: describeReach(reachableCount),
    };
  },
});
