import { keyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { flag, integer } from "@fieldbook/lab";
import { generateArrivals, exponential } from "../../modeling/arrivals.ts";
import { smallModel } from "../../modeling/small-model.ts";
import { recordPass } from "./record-controller.ts";

const minutesPerDay = 24 * 60;

/** A controller that applies change events, some of which never arrive. */
export const lostEvents: AnyExperiment = smallModel({
  id: "lost-controller-events",
  title: "A controller that misses some events",
  summary:
    "Each of 1,000 objects changes about once a week. Every change sends an event with the new value, which the " +
    "controller applies unless it’s lost. After 90 days, the objects are compared with their desired state.",
  leavesOut: "Manual changes, which send no event at all, and events that arrive out of order.",
  parameters: {
    resync: flag("periodic resync", false, "The controller also compares every object every ten minutes."),
    lost: integer("events lost", { unit: "%", min: 0, max: 20, default: 1 }, "For example, during restarts."),
  },
  metrics: { wrong: { label: "objects in the wrong state", unit: "", digits: 0 } },
  chart: { metric: "wrong", parameter: "lost", at: [0, 1, 2, 5, 10] },
  measure({ resync, lost: lossPercent }, seed) {
    const random = keyedRandom(seed);
    const end = 90 * minutesPerDay;
    // The worst case: the next resync is just about to run.
    const lastResync = end - 10;
    let drifted = 0;
    for (let object = 0; object < 1_000; object += 1) {
      let desired = 0;
      let actual = 0;
      for (const at of generateArrivals(random, object, 7 * minutesPerDay, end)) {
        desired += 1;
        const isDelivered = random.unit(2, object, desired) >= lossPercent / 100;
        if (isDelivered || (resync && at <= lastResync)) actual = desired;
      }
      if (actual !== desired) drifted += 1;
    }
    return { wrong: drifted };
  },
});

/** A controller that counts replicas in a cache that lags behind its own writes. */
export const laggingCache: AnyExperiment = smallModel({
  id: "controller-cache-lag",
  title: "A controller that can’t see its own writes yet",
  summary:
    "Once a second for a minute, a controller counts the servers in its cache and creates any that are missing. " +
    "The API rejects a name that’s already taken. New servers take a while to appear in the cache.",
  leavesOut: "Scaling back down once the controller sees the extra servers.",
  parameters: {
    stableNames: flag("stable names", false, "Servers are named by number instead of getting a new name each time."),
    wanted: integer("desired servers", { unit: "", min: 1, max: 100, default: 10 }, "There are none at first."),
    lag: integer("cache lag", { unit: "s", min: 1, max: 30, default: 5 }, "The time until a write is visible."),
  },
  metrics: { created: { label: "servers created", unit: "", digits: 0 } },
  chart: { metric: "created", parameter: "lag", at: [1, 2, 5, 10, 15] },
  measure({ stableNames, wanted: desired, lag }, _seed, record) {
    const createdAt = new Map<string, number>();
    for (let now = 0; now < 60; now += 1) {
      const cached = [...createdAt.values()].filter((at) => at + lag <= now).length;
      const before = createdAt.size;
      for (let index = cached; index < desired; index += 1) {
        const name = stableNames ? `web-${index}` : `web-${now}-${index}`;
        if (!createdAt.has(name)) createdAt.set(name, now);
      }
      if (record) recordPass(record, { now, desired, cached, before, after: createdAt.size }, lag);
    }
    return { created: createdAt.size };
  },
});

/** A cleanup that acts on a stale view, after the name has been reused. */
export const reusedNames: AnyExperiment = smallModel({
  id: "stale-deletes",
  title: "A late delete for a name that’s been reused",
  summary:
    "A thousand test databases are each deleted and then recreated under the same name, a minute later on average. " +
    "Recreating one replaces its volume. A controller learns of each deletion late and then deletes the volume.",
  leavesOut: "Finalizers, which keep a name reserved until its cleanup is done.",
  parameters: {
    checkUid: flag("UID precondition", false, "The API only deletes the volume if it’s the one the controller saw."),
    lag: integer("cache lag", { unit: "s", min: 1, max: 120, default: 5 }, "The time until it sees a deletion."),
  },
  metrics: { destroyed: { label: "new volumes deleted", unit: "", digits: 0 } },
  chart: { metric: "destroyed", parameter: "lag", at: [1, 5, 15, 30, 60] },
  measure({ checkUid, lag }, seed) {
    const random = keyedRandom(seed);
    const events = Array.from({ length: 1_000 }, (_, name) => [
      { name, at: exponential(random, 60, 1, name), kind: "recreate" },
      { name, at: lag, kind: "clean up" },
    ]).flat();
    const uids = new Map(events.map(({ name }) => [name, "old"]));
    for (const { name, kind } of events.toSorted((a, b) => a.at - b.at)) {
      if (kind === "recreate") uids.set(name, "new");
      else if (!checkUid || uids.get(name) === "old") uids.delete(name);
    }
    return { destroyed: 1_000 - uids.size };
  },
});

/** A controller whose desired state is empty because of a bug. */
export const emptyDesiredState: AnyExperiment = smallModel({
  id: "deletion-budget",
  title: "A controller that’s told nothing should exist",
  summary:
    "A controller manages 4,000 objects and runs once a minute. A bug makes its list of desired objects empty until " +
    "an engineer stops it. It either deletes up to its limit on each pass or rejects any plan that exceeds the limit.",
  leavesOut: "Legitimate deletions, which also wait while the controller is rejecting its plan.",
  parameters: {
    halt: flag("reject large plans", false, "A plan over the limit deletes nothing."),
    limit: integer("deletion limit", { unit: "", min: 1, max: 4_000, default: 20 }, "Deletions per pass."),
    response: integer("time to stop it", { unit: "min", min: 1, max: 480, default: 50 }, "Includes finding the cause."),
  },
  metrics: { deleted: { label: "objects deleted", unit: "", digits: 0 } },
  chart: { metric: "deleted", parameter: "response", at: [5, 25, 50, 100, 200, 240] },
  measure({ halt, limit, response: responseMinutes }) {
    let remaining = 4_000;
    for (let minute = 0; minute < responseMinutes; minute += 1) {
      const planned = remaining;
      if (!halt || planned <= limit) remaining -= Math.min(planned, limit);
    }
    return { deleted: 4_000 - remaining };
  },
});
