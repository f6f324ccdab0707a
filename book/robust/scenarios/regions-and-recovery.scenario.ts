import { keyedRandom, naturalLogarithm } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { decimal, flag, integer } from "@fieldbook/lab";
import { markOnce } from "@fieldbook/lab/internal";
import type { Recorder } from "@fieldbook/lab/internal";
import { smallModel } from "../../modeling/small-model.ts";

/** Reports the first 40 s to a scene, in ms. The rest of the run looks the same. */
function observeRequests(
  record: Recorder,
): (at: number, start: number, end: number, outcome: "ok" | "late" | "rejected") => void {
  const mark = markOnce(record);
  return (at, start, end, outcome) => {
    if (at >= 40) return;
    record({ kind: "attempt", at: at * 1_000, start: start * 1_000, end: end * 1_000, outcome });
    if (outcome !== "ok") mark(outcome, end * 1_000);
  };
}

/** A three-zone service loses one zone. */
export const lostZone: AnyExperiment = smallModel({
  id: "lost-zone",
  title: "Losing one of three zones",
  summary:
    "A service runs on six machines in three zones. Each machine can handle 100 requests per second and queue 200, and clients time out, after one second by default. One zone fails, and no new machines are available because every company wants them. The run covers two minutes, starting 30 seconds after the failure.",
  leavesOut: "The first seconds, when requests still go to the failed zone. Clients don't retry.",
  parameters: {
    busy: integer(
      "machine utilization",
      { unit: "%", min: 10, max: 99, default: 80 },
      "On a normal day, with all zones up.",
    ),
    short: flag("short queue", false, "Each machine queues at most 20 requests."),
    lost: flag("zone failure", true, "Off: all six machines are up."),
    timeout: decimal(
      "client timeout",
      { unit: "s", min: 0.25, max: 10, step: 0.25, default: 1 },
      "A full queue holds 2 s of work, or 0.2 s if it's short.",
    ),
  },
  metrics: { answered: { label: "served in time", unit: "%", digits: 0 } },
  chart: { metric: "answered", parameter: "busy", at: [40, 50, 60, 65, 70, 75, 80, 90] },
  measure({ busy: utilization, short: hasShortQueue, lost: isZoneLost, timeout }, seed, record) {
    const random = keyedRandom(seed);
    const machines = isZoneLost ? 4 : 6;
    const observe = record && observeRequests(record);
    const duration = 150;
    const warmUp = 30;
    const rate = 6 * utilization;
    const freeAt = Array.from({ length: machines }, () => 0);
    let sent = 0;
    let served = 0;
    for (let request = 0, at = 0; at < duration; request += 1) {
      at += -naturalLogarithm(1 - random.unit(1, request)) / rate;
      const earliest = Math.min(...freeAt);
      const wait = Math.max(0, earliest - at);
      if (at >= warmUp) sent += 1;
      if (wait > (hasShortQueue ? 0.2 : 2)) {
        observe?.(at, at, at, "rejected");
        continue;
      }
      const done = at + wait - naturalLogarithm(1 - random.unit(2, request)) * 0.01;
      freeAt[freeAt.indexOf(earliest)] = done;
      observe?.(at, at + wait, done, done <= at + timeout ? "ok" : "late");
      if (at >= warmUp && done <= at + timeout) served += 1;
    }
    return { answered: (100 * served) / sent };
  },
});

/** Writes per second for each hour of a business day. The average is 8. */
const writesByHour = [3, 2, 2, 2, 2, 3, 4, 7, 11, 13, 14, 13, 12, 13, 14, 13, 12, 10, 9, 8, 8, 7, 6, 4];

/** A cross-region replica that fetches each write after applying the previous one. */
export const crossRegionLag: AnyExperiment = smallModel({
  id: "copy-behind",
  title: "Cross-region replication lag",
  summary:
    "A database gets 8 writes per second on average: 2 at night and 14 at 10 a.m. A replica in another region fetches each write after applying the previous one. The run covers one day, minute by minute.",
  leavesOut:
    "Randomness and network latency. Replicas that apply writes in parallel, or receive them before applying them, lose less.",
  parameters: {
    applies: integer(
      "replica speed",
      { unit: "writes/s", min: 8, max: 20, default: 10 },
      "Constant throughout the day.",
    ),
  },
  metrics: {
    behind: { label: "maximum lag", unit: "min", digits: 0 },
    missing: { label: "writes missing at that point", unit: "", digits: 0 },
  },
  chart: { metric: "behind", parameter: "applies", at: [9, 10, 11, 12, 13, 14, 16] },
  measure({ applies: applyRate }) {
    const totalWrites = [0];
    let applied = 0;
    let reached = 0;
    let maxLag = 0;
    let missing = 0;
    for (let minute = 1; minute <= 24 * 60; minute += 1) {
      totalWrites.push(totalWrites[minute - 1]! + 60 * writesByHour[Math.floor((minute - 1) / 60)]!);
      applied = Math.min(totalWrites[minute]!, applied + 60 * applyRate);
      // The replica's state matches the primary's as of this minute.
      while (reached < minute && totalWrites[reached + 1]! <= applied) reached += 1;
      maxLag = Math.max(maxLag, minute - reached);
      missing = Math.max(missing, totalWrites[minute]! - applied);
    }
    return { behind: maxLag, missing };
  },
});

/** Backups that fail silently. */
export const untestedBackups: AnyExperiment = smallModel({
  id: "untried-backups",
  title: "Testing backups",
  summary:
    "1,000 companies take a nightly backup. Every few years it silently breaks because of a full disk, a new password, or a forgotten table. A test restore reveals the problem, and it's fixed. Each company needs its backup on a random day in the fourth year.",
  leavesOut: "Partial failures, and companies that monitor the size of their backups.",
  parameters: {
    restores: integer(
      "test restores per year",
      { min: 0, max: 52, default: 0 },
      "Each one shows whether the backup works.",
    ),
    breaks: integer(
      "time until a backup breaks",
      { unit: "years", min: 1, max: 20, default: 2 },
      "On average. This is an assumption, so measure your own.",
    ),
  },
  metrics: { missing: { label: "companies without a usable backup", unit: "%", digits: 0 } },
  chart: { metric: "missing", parameter: "restores", at: [0, 1, 2, 4, 12, 26, 52] },
  measure({ restores, breaks: yearsToFailure }, seed) {
    const random = keyedRandom(seed);
    const companies = 1_000;
    let missing = 0;
    for (let company = 0; company < companies; company += 1) {
      const neededAt = 3 + random.unit(1, company);
      const sinceLastTest = restores === 0 ? neededAt : neededAt % (1 / restores);
      if (-naturalLogarithm(1 - random.unit(2, company)) * yearsToFailure < sinceLastTest) missing += 1;
    }
    return { missing: (100 * missing) / companies };
  },
});
