import { keyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { choice, flag, integer } from "@fieldbook/lab";
import { smallModel } from "../../modeling/small-model.ts";
import type { Recorder } from "@fieldbook/lab/internal";
import { mark, state } from "../../modeling/scene-events.ts";

type Entry = "present" | "deleted" | "unknown";

const toCell = (replica: number): string => (replica === 0 ? "0/0" : `1/${replica - 1}`);

/** Records the lists just before the return, which is at hour 0. */
function recordReturn(record: Recorder, lists: readonly Entry[], isExpired: boolean): void {
  for (const [replica, entry] of lists.entries()) {
    record(state(-1, toCell(replica), isExpired && entry === "deleted" ? "unknown" : entry));
  }
  record(state(-1, 0, "offline", "idle"));
  record(state(0, 0, "back online", "ok"));
  record(state(-1, 1, isExpired ? "tombstones expired" : "tombstones kept", isExpired ? "bad" : "ok"));
}

/** Records an exchange. An hour's exchanges are spread over that hour in the order they run. */
function recordExchange(
  record: Recorder,
  at: number,
  pair: readonly number[],
  entries: readonly Entry[],
  merged: Entry,
): void {
  for (const [side, replica] of pair.entries()) {
    record(state(at, toCell(replica), merged));
    if (entries[side] === merged) continue;
    const [from, to] = [toCell(pair[1 - side]!), toCell(replica)];
    record({ kind: "message", at, end: at + 0.3, from, to, label: "", tone: merged === "present" ? "bad" : "ok" });
    record(mark(at, merged === "present" && !pair.includes(0) ? "relayed" : merged));
  }
}

/** Gossiping replicas, a delete, and one replica that was offline when it happened. */
export const expiredTombstone: AnyExperiment = smallModel({
  id: "back-after-a-deletion",
  title: "An access point that was offline",
  summary:
    "A hotel chain’s fifty access points share a list of networks, and each compares its list with a peer’s " +
    "every hour. A guest network is deleted while one of them is unplugged. The others keep the tombstone for a " +
    "limited time. Later, the missing one is plugged back in.",
  leavesOut:
    "Other access points that were offline at the same time. An hour’s syncs have an order but no times, so the scene spaces them evenly.",
  parameters: {
    away: integer(
      "access point returns after",
      { unit: "days", min: 1, max: 60, default: 11 },
      "Measured from the delete.",
    ),
    kept: integer(
      "tombstones are kept for",
      { unit: "days", min: 1, max: 365, default: 10 },
      "After this, they’re garbage-collected.",
    ),
    startsEmpty: flag("reset on return", false, "The access point discards its list and copies one from its peers."),
  },
  metrics: { onAir: { label: "access points with the deleted network", unit: "", digits: 0 } },
  chart: { metric: "onAir", parameter: "away", at: [1, 3, 5, 7, 9, 10, 11, 14, 20] },
  measure({ away: daysOffline, kept: tombstoneDays, startsEmpty }, seed, record) {
    const random = keyedRandom(seed);
    const replicas = 50;
    const lists: Entry[] = Array.from({ length: replicas }, () => "deleted");
    lists[0] = startsEmpty ? "unknown" : "present";
    if (record) recordReturn(record, lists, daysOffline >= tombstoneDays);
    // Simulates the first two days after it returns. The tombstone lasts until `tombstoneDays` days after the delete.
    for (let hour = 0; hour < 48; hour += 1) {
      const isTombstoneExpired = daysOffline * 24 + hour >= tombstoneDays * 24;
      for (let replica = 0; replica < replicas; replica += 1) {
        if (isTombstoneExpired && lists[replica] === "deleted") lists[replica] = "unknown";
        const peer = (replica + 1 + random.below(replicas - 1, 1, hour, replica)) % replicas;
        if (isTombstoneExpired && lists[peer] === "deleted") lists[peer] = "unknown";
        const entries = [lists[replica]!, lists[peer]!];
        const merged = entries.includes("deleted") ? "deleted" : entries.includes("present") ? "present" : "unknown";
        if (record) recordExchange(record, hour + replica / replicas, [replica, peer], entries, merged);
        lists[replica] = merged;
        lists[peer] = merged;
      }
    }
    return { onAir: lists.filter((entry) => entry === "present").length };
  },
});

const unit = choice(
  "merge unit",
  { document: "the whole document", setting: "each setting", group: "settings that belong together" },
  "setting",
  "Given two versions of a unit, the later one wins.",
);

interface Edit {
  readonly name?: number;
  readonly password?: number;
  readonly power?: number;
  readonly band?: number;
  readonly channel?: number;
}

const fiveGigahertz = 5;
const twoGigahertz = 2;

/** Five equally likely edits. The last two affect the radio. */
const listEdits = (at: number): readonly Edit[] => [
  { name: at },
  { password: at },
  { power: at },
  { channel: 44 },
  { band: twoGigahertz, channel: 6 },
];

/** A site and headquarters each change one thing while the link is down. */
export const twoEditors: AnyExperiment = smallModel({
  id: "two-editors-offline",
  title: "Two people edit while the link is down",
  summary:
    "Each site’s link to the cloud is down for a day. During that time, one person on site and one at " +
    "headquarters each change one thing: the name, the password, the power, the channel (to 44), or both band " +
    "and channel (to 2.4 GHz, channel 6). Every site starts at 5 GHz, channel 36. Then the two versions are " +
    "merged.",
  leavesOut: "Clock errors, and sites where only one person makes a change.",
  parameters: {
    unit,
    sites: integer("sites", { min: 10, max: 10_000, default: 1_000 }, "Two people make a change at each site."),
  },
  metrics: {
    broken: { label: "sites whose radio can’t start", unit: "", digits: 0 },
    lost: { label: "sites with a lost change", unit: "", digits: 0 },
  },
  chart: { metric: "broken", parameter: "sites", at: [10, 250, 500, 750, 1_000] },
  measure(values, seed) {
    const random = keyedRandom(seed);
    let broken = 0;
    let lost = 0;
    for (let site = 0; site < values.sites; site += 1) {
      const earlier = listEdits(1)[random.below(5, 1, site)]!;
      const later = listEdits(2)[random.below(5, 2, site)]!;
      const isRadio = (edit: Edit): boolean => edit.channel !== undefined;
      const replaced = values.unit === "document" || (values.unit === "group" && isRadio(earlier) && isRadio(later));
      const merged = { band: fiveGigahertz, channel: 36, ...(replaced ? {} : earlier), ...later };
      if (merged.band === twoGigahertz && merged.channel > 13) broken += 1;
      const survives = Object.entries(earlier).every(([name, value]) => merged[name as keyof Edit] === value);
      if (!survives) lost += 1;
    }
    return { broken, lost };
  },
});

/** Desks sell from quotas of a shared inventory and can only rarely reach each other. */
export const threeDesks: AnyExperiment = smallModel({
  id: "three-desks",
  title: "Three desks share an inventory",
  summary:
    "Three desks sell 90 guest network vouchers over 8 hours. They can’t reach each other, so each gets a " +
    "quota. One averages 5 customers an hour, and the others get two-thirds and one-third of that. Every so " +
    "often, they connect briefly and rebalance what’s left.",
  leavesOut: "Customers who come back later, and desks that call each other.",
  parameters: {
    every: integer("rebalance every", { unit: "h", min: 1, max: 8, default: 8 }, "8 means just once, in the morning."),
  },
  metrics: { refused: { label: "customers turned away while vouchers are left", unit: "", digits: 0 } },
  chart: { metric: "refused", parameter: "every", at: [1, 2, 3, 4, 6, 8] },
  measure({ every: intervalHours }, seed) {
    const random = keyedRandom(seed);
    let quotas = [30, 30, 30];
    let rejected = 0;
    for (let minute = 0; minute < 8 * 60; minute += 1) {
      const remaining = quotas.reduce((sum, quota) => sum + quota, 0);
      if (minute % (intervalHours * 60) === 0) quotas = [0, 1, 2].map((desk) => Math.floor((remaining + desk) / 3));
      for (const [desk, quota] of quotas.entries()) {
        if (random.below(36, 1, desk, minute) >= 3 - desk) continue;
        if (quota > 0) quotas[desk] = quota - 1;
        else if (remaining > 0) rejected += 1;
      }
    }
    return { refused: rejected };
  },
});
