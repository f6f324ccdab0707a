import { keyedRandom } from "@fieldbook/kernel";
import { flag, integer } from "@fieldbook/lab";
import type { AnyExperiment } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";
import { withBound } from "../../modeling/with-bound.ts";

/** Requests per second. */
const normalLoad = 2_500;
const warmCapacity = 4_000;
const coldCapacity = 800;
/** A cache's miss rate falls by a factor of e for each of this many requests served. */
const requestsToWarm = 200_000;

/** Seconds. */
const maxQueueWait = 5;
const checkInterval = 10;
const checkTimeout = 2;
const switchTime = 20;
const incidentLength = 5_400;

const failedChecksToSwitch = 3;

interface Policy {
  readonly automatic: boolean;
  readonly responseMinutes: number;
  readonly warmStandby: boolean;
  readonly onlyOnce: boolean;
}

type Incident =
  | { readonly kind: "crash" }
  | { readonly kind: "spike"; readonly load: number; readonly seconds: number };

/** The database that currently gets the requests. */
interface Primary {
  readonly upAt: number;
  missRate: number;
  queue: number;
  failedChecks: number;
}

const startPrimary = (upAt: number, missRate: number): Primary => ({ upAt, missRate, queue: 0, failedChecks: 0 });

/** Serves one second of requests. Returns the number that failed, and how long the next one would wait. */
function serve(primary: Primary, load: number): { readonly failed: number; readonly wait: number } {
  const capacity = 1 / (primary.missRate / coldCapacity + (1 - primary.missRate) / warmCapacity);
  const served = Math.min(capacity, primary.queue + load);
  const waiting = primary.queue + load - served;
  primary.queue = Math.min(waiting, capacity * maxQueueWait);
  primary.missRate *= 1 - served / requestsToWarm;
  return { failed: waiting - primary.queue, wait: primary.queue / capacity };
}

/** Plays one incident, second by second. Whether a health check fails depends only on the queue that it waits in. */
function playIncident(incident: Incident, policy: Policy): { readonly failed: number; readonly failovers: number } {
  let primary = startPrimary(incident.kind === "crash" ? Infinity : 0, 0);
  let failed = 0;
  let failovers = 0;
  const failOver = (now: number): void => {
    // The replaced primary restarts as the next standby, so only the first standby can be warm.
    primary = startPrimary(now + switchTime, policy.warmStandby && failovers === 0 ? 0 : 1);
    failovers += 1;
  };
  const personArrives = 60 * policy.responseMinutes;
  for (let now = 0; now < incidentLength; now += 1) {
    if (now === personArrives && primary.upAt === Infinity) failOver(now);
    const load = incident.kind === "spike" && now < incident.seconds ? incident.load : normalLoad;
    const second = now < primary.upAt ? { failed: load, wait: Infinity } : serve(primary, load);
    failed += second.failed;
    const isSwitching = now < primary.upAt && primary.upAt < Infinity;
    const isEnabled = policy.automatic && now < personArrives && !(policy.onlyOnce && failovers > 0);
    if (!isEnabled || isSwitching || now % checkInterval !== 0) continue;
    primary.failedChecks = second.wait > checkTimeout ? primary.failedChecks + 1 : 0;
    if (primary.failedChecks === failedChecksToSwitch) failOver(now);
  }
  return { failed, failovers };
}

/** A year of crashes and load spikes, with failover decided by a health check or by a person. */
const oneYear = smallModel({
  id: "failover-policy",
  title: "Who decides to fail over",
  summary:
    "A database gets 2,500 requests per second. It can serve 4,000 with a warm cache and 800 with a cold one, and the cache warms as it's used. A spike multiplies the load by up to 2.2 for two to ten minutes. Every 10 s, a health check joins the same queue as the requests, and fails if it waits over 2 s. Three failures in a row trigger an automatic failover, which takes 20 s and restarts the old primary. A person who responds turns the automation off, and fails over only if the primary has crashed.",
  leavesOut:
    "All rates are assumptions. The standby has every write, clients don't retry, and the person always judges correctly. Incidents never overlap.",
  parameters: {
    automatic: flag("automatic failover", true, "Off: only a person fails over."),
    spikes: integer("load spikes a year", { min: 0, max: 24, default: 12 }, "Not all of them exceed the capacity."),
    crashes: integer("crashes a year", { min: 0, max: 12, default: 2 }, ""),
    responseMinutes: integer("time until a person acts", { unit: "min", min: 5, max: 60, step: 5, default: 20 }, ""),
    onlyOnce: flag("at most one automatic failover per incident", false, "After that, it waits for a person."),
    warmStandby: flag("the standby's cache is warm", false, "For example, because it serves reads."),
  },
  metrics: {
    minutesLost: { label: "failed requests, in minutes of normal traffic", unit: "min", digits: 0 },
    failovers: { label: "failovers", unit: "", digits: 0 },
  },
  chart: { metric: "minutesLost", parameter: "spikes", at: [0, 4, 8, 12, 16, 20, 24] },
  measure({ spikes, crashes, ...policy }, seed) {
    const random = keyedRandom(seed);
    const incidents = [
      ...Array.from({ length: crashes }, (): Incident => ({ kind: "crash" })),
      ...Array.from({ length: spikes }, (_, index): Incident => ({
        kind: "spike",
        load: normalLoad * (1 + 1.2 * random.unit(1, index)),
        seconds: 120 + random.below(481, 2, index),
      })),
    ];
    const results = incidents.map((incident) => playIncident(incident, policy));
    return {
      minutesLost: results.reduce((sum, { failed }) => sum + failed, 0) / normalLoad / 60,
      failovers: results.reduce((sum, { failovers }) => sum + failovers, 0),
    };
  },
});

export const failoverPolicy: AnyExperiment = withBound(oneYear, "tolerable", {
  description: "A year's failed requests add up to at most 75 minutes of traffic.",
  metric: "minutesLost",
  atMost: 75,
});
