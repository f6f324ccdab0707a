import { keyedRandom, milliseconds, naturalLogarithm, seconds } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { defineGraphExperiment, flag, integer } from "@fieldbook/lab";
import type { Call, GraphRun, Service, ServiceGraph, Source } from "@fieldbook/load";
import { smallModel } from "../../modeling/small-model.ts";

const outage = { from: seconds(15), to: seconds(60) } as const;

const createService = (instances: number, concurrency: number, mean: number, calls: readonly Call[] = []): Service => ({
  instances,
  concurrency,
  queue: { bound: 500 },
  steps: [
    { kind: "work", time: { kind: "exponential", mean: milliseconds(mean) } },
    ...(calls.length === 0 ? [] : [{ kind: "parallel" as const, calls }]),
  ],
});

const createTrafficSource = (rate: number, to: string): Source => ({
  arrivals: { kind: "poisson", rate },
  calls: { to, timeout: seconds(5), network: { kind: "constant", value: milliseconds(20) } },
});

/** Two regions with one cell each. Only the European cell is broken out into its components. */
const buildCloudGraph = (cachesLogins: boolean): ServiceGraph => ({
  name: "A cloud that manages access points",
  duration: outage.to,
  warmUp: outage.from,
  sources: {
    people: {
      arrivals: { kind: "poisson", rate: 25 },
      keys: { count: 20_000, skew: 0 },
      calls: {
        to: "logins",
        timeout: seconds(3),
        ...(cachesLogins
          ? { cache: { capacity: 20_000, timeToLive: seconds(1), warm: 0.98, staleIfError: seconds(96 * 3_600) } }
          : {}),
      },
    },
    "devices, Europe": createTrafficSource(250, "Europe"),
    "devices, America": createTrafficSource(50, "America"),
    staff: createTrafficSource(5, "pages"),
  },
  services: {
    logins: createService(2, 64, 3, [{ to: "directory", timeout: seconds(1) }]),
    directory: createService(2, 16, 20),
    Europe: createService(4, 64, 1, [{ to: "telemetry" }, { to: "settings" }]),
    America: createService(2, 64, 1, [{ to: "cell 6" }]),
    telemetry: createService(4, 8, 5),
    settings: createService(4, 8, 4),
    "cell 6": createService(4, 8, 5),
    pages: createService(2, 16, 10, [
      { to: "telemetry", optional: true },
      { to: "settings", optional: true },
    ]),
  },
  incidents: [
    {
      kind: "partition",
      between: ["logins", "directory"],
      at: outage.from,
      until: outage.to,
      description: "the directory is down",
    },
  ],
});

const computeSuccessRate = (run: GraphRun, source: string): number => {
  const { successes, failures } = run.sources[source]!.totals;
  const failed = Object.values(failures).reduce((sum, count) => sum + count, 0);
  return (100 * successes) / (successes + failed);
};

/** A device management cloud that can't reach a customer's directory. */
export const managedCloud: AnyExperiment = defineGraphExperiment({
  id: "managed-cloud",
  title: "A cloud that manages access points",
  summary:
    "The 30,000 devices in a European cell report every two minutes through their region's front door. People log in through a service that queries the customer's directory. After 15 s, the directory becomes unreachable.",
  leavesOut:
    "Eight of the ten cells, firmware, and the certificate issuer. One customer's directory stands in for all of them.",
  parameters: {
    remembers: flag(
      "sites cache logins",
      false,
      "A site admits everyone who has logged in there in the last four days.",
    ),
  },
  properties: { letsIn: { description: "At least 90% of people can log in while the directory is down." } },
  metrics: {
    people: { label: "successful logins", unit: "%", digits: 0 },
    devices: { label: "device reports received", unit: "%", digits: 0 },
  },
  graph: ({ remembers: cachesLogins }) => buildCloudGraph(cachesLogins),
  findings(_, run) {
    const people = computeSuccessRate(run, "people");
    const devices = computeSuccessRate(run, "devices, Europe");
    const description = `While the directory is down, ${people.toFixed(0)}% of people can log in, and ${devices.toFixed(0)}% of device reports arrive.`;
    const letsIn = { verdict: people >= 90 ? "holds" : "violated", message: description } as const;
    return { verdicts: { letsIn }, metrics: { people, devices }, description };
  },
});

/** Compares fire-and-forget commands with syncing to a desired state. */
export const commandsVsDesiredState: AnyExperiment = smallModel({
  id: "settings-sent",
  title: "Twenty changes to a fleet",
  summary:
    "Every day, one setting is changed on a thousand devices. At any time, 5% of them are offline, for six hours on average. The change is sent once to the devices that are online. Optionally, each device also syncs with the desired state when it reconnects.",
  leavesOut: "Devices that reject a setting, and manual changes.",
  parameters: {
    changes: integer(
      "changes (one per day)",
      { min: 1, max: 60, default: 20 },
      "Each one changes a different setting.",
    ),
    compares: flag("sync on reconnect", false, "A device that reconnects fetches the changes it missed."),
  },
  metrics: { wrong: { label: "devices with a wrong setting", unit: "%", digits: 0 } },
  chart: { metric: "wrong", parameter: "changes", at: [1, 5, 10, 20, 30, 40, 60] },
  measure({ changes, compares: syncsOnReconnect }, seed) {
    const random = keyedRandom(seed);
    const devices = 1_000;
    let drifted = 0;
    for (let device = 0; device < devices; device += 1) {
      let at = 0;
      let isOffline = random.unit(1, device) < 0.05;
      let missed = false;
      let missedNow = false;
      for (let period = 0; at < changes * 24; period += 1) {
        const until = at - naturalLogarithm(1 - random.unit(2, device, period)) * (isOffline ? 6 : 114);
        // One change happens at noon each day.
        const countChangesBefore = (time: number): number => Math.min(changes, Math.floor((time + 12) / 24));
        missedNow = isOffline && countChangesBefore(until) > countChangesBefore(at);
        missed ||= missedNow;
        [at, isOffline] = [until, !isOffline];
      }
      if (syncsOnReconnect ? missedNow : missed) drifted += 1;
    }
    return { wrong: (100 * drifted) / devices };
  },
});

/** People arrive at work while the login servers are unreachable. */
export const cachedLogins: AnyExperiment = smallModel({
  id: "remembered-logins",
  title: "A morning without the login servers",
  summary:
    "A thousand people log in once a day, between 7:30 and 9:30. One morning, the login servers are unreachable. The site admits everyone whose last login is recent enough. Two people in a hundred are new.",
  leavesOut: "Phones that log in at night or on the weekend, and passwords that have changed since.",
  parameters: {
    hours: integer("login cache TTL", { unit: "h", min: 1, max: 99, default: 24 }, "Measured from the last login."),
    days: integer("days since the last workday", { min: 1, max: 4, default: 3 }, "Three on a Monday."),
  },
  metrics: { out: { label: "failed logins", unit: "%", digits: 0 } },
  chart: { metric: "out", parameter: "hours", at: [8, 24, 48, 70, 71, 72, 73, 74, 96] },
  measure({ hours, days }, seed) {
    const random = keyedRandom(seed);
    const people = 1_000;
    const sampleArrivalTime = (person: number, day: number): number =>
      random.unit(1, person, day) + random.unit(2, person, day);
    let lockedOut = 0;
    for (let person = 0; person < people; person += 1) {
      const since = days * 24 + sampleArrivalTime(person, 1) - sampleArrivalTime(person, 0);
      if (since > hours || random.unit(3, person) < 0.02) lockedOut += 1;
    }
    return { out: (100 * lockedOut) / people };
  },
});

/** Two access points cover each room, and both restart within the hour. */
export const restartingNeighbors: AnyExperiment = smallModel({
  id: "restarting-neighbours",
  title: "New firmware in one building",
  summary:
    "Each of a thousand rooms is covered by two access points. They all get new firmware within an hour, and each is down for five minutes. They restart either at random times or in two halves, one after the other.",
  leavesOut: "Rooms covered by one or three access points, and phones that are slow to roam.",
  parameters: {
    halves: flag(
      "restart in two halves",
      false,
      "Neighbors are in different halves, and the second half starts after the first has finished.",
    ),
    minutes: integer(
      "restart time",
      { unit: "min", min: 1, max: 20, default: 5 },
      "Time until the device is back in service.",
    ),
  },
  metrics: { dark: { label: "rooms that lose coverage", unit: "%", digits: 0 } },
  chart: { metric: "dark", parameter: "minutes", at: [1, 2, 5, 10, 15, 20] },
  measure({ halves, minutes }, seed) {
    const random = keyedRandom(seed);
    const rooms = 1_000;
    const span = (halves ? 30 : 60) - minutes;
    let uncovered = 0;
    for (let room = 0; room < rooms; room += 1) {
      const firstStart = random.unit(1, room) * span;
      const secondStart = random.unit(2, room) * span + (halves ? 30 : 0);
      if (Math.abs(firstStart - secondStart) < minutes) uncovered += 1;
    }
    return { dark: (100 * uncovered) / rooms };
  },
});
