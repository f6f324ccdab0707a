import { avalanche, keyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { flag, integer } from "@fieldbook/lab";
import { exponential } from "../../modeling/arrivals.ts";
import { smallModel } from "../../modeling/small-model.ts";

/** Records that cross two checksummed links, with a faulty gateway between them. */
export const hopChecksums: AnyExperiment = smallModel({
  id: "hop-checksums",
  title: "A checksum on every hop",
  summary:
    "Devices send 10,000 records through a gateway to a database. Both links and the gateway’s memory flip bits. " +
    "Each receiver verifies a checksum, and the device resends any record that fails.",
  leavesOut: "Checksum collisions. Real error rates are far lower.",
  parameters: {
    linkErrors: integer("damaged on each link", { unit: "%", min: 0, max: 20, default: 1 }, "One bit flips."),
    memoryErrors: integer("damaged in the gateway", { unit: "%", min: 0, max: 20, default: 1 }, "One bit flips."),
    endToEnd: flag("end-to-end checksum", false, "The gateway forwards the device’s checksum instead of its own."),
  },
  metrics: {
    stored: { label: "damaged and stored", unit: "", digits: 0 },
    caught: { label: "caught and resent", unit: "", digits: 0 },
  },
  chart: { metric: "stored", parameter: "memoryErrors", at: [0, 1, 2, 5, 10] },
  measure({ linkErrors, memoryErrors, endToEnd }, seed) {
    const random = keyedRandom(seed);
    /** Returns the value that the database accepts, if any. */
    const send = (value: number, attempt: number): number | undefined => {
      const pass = (input: number, percent: number, stage: number): number =>
        100 * random.unit(stage, value, attempt) < percent ? input ^ (1 << stage) : input;
      const received = pass(value, linkErrors, 1);
      if (avalanche(received) !== avalanche(value)) return undefined;
      const forwarded = pass(received, memoryErrors, 2);
      const checksum = avalanche(endToEnd ? value : forwarded);
      const delivered = pass(forwarded, linkErrors, 3);
      return avalanche(delivered) === checksum ? delivered : undefined;
    };
    let [stored, caught] = [0, 0];
    for (let value = 0; value < 10_000; value += 1) {
      let accepted = send(value, 0);
      while (accepted === undefined) accepted = send(value, ++caught);
      stored += Number(accepted !== value);
    }
    return { stored, caught };
  },
});

/** A race between finding damage and expiring the last good backup. */
export const scrubbing: AnyExperiment = smallModel({
  id: "scrubbing",
  title: "Damage in files that are rarely read",
  summary:
    "An archive has 1,000 damaged files. Any read detects the damage, but backups copy the files without " +
    "verifying them. A file can be restored only while a backup from before the damage still exists.",
  leavesOut: "Replicas, the time between backups, and the load that scrubbing adds.",
  parameters: {
    readEvery: integer("mean time between reads", { unit: "days", min: 1, max: 1_000, default: 180 }, "Per file."),
    retention: integer("backup retention", { unit: "days", min: 1, max: 730, default: 30 }, "Older ones are deleted."),
    scrubEvery: integer("scrub interval", { unit: "days", min: 0, max: 365, default: 0 }, "0 disables scrubbing."),
  },
  metrics: { lost: { label: "damaged files with no good backup", unit: "%", digits: 0 } },
  chart: { metric: "lost", parameter: "retention", at: [7, 30, 90, 180, 365] },
  measure({ readEvery, retention, scrubEvery }, seed) {
    const random = keyedRandom(seed);
    const files = 1_000;
    let lost = 0;
    for (let file = 0; file < files; file += 1) {
      const nextRead = exponential(random, readEvery, 1, file);
      const nextScrub = scrubEvery === 0 ? Infinity : scrubEvery * random.unit(2, file);
      if (Math.min(nextRead, nextScrub) > retention) lost += 1;
    }
    return { lost: (100 * lost) / files };
  },
});

/** A nightly job that the scheduler reruns after a crash. */
export const jobReruns: AnyExperiment = smallModel({
  id: "job-reruns",
  title: "Rerunning a nightly job",
  summary:
    "Every night, a job writes one row of usage for each of 100 customers, in order. If it crashes partway, the " +
    "scheduler reruns it. An invoice adds up 30 nights, and the run covers 12 invoices per customer.",
  leavesOut: "Reruns that crash too, and records that arrive late.",
  parameters: {
    crashes: integer("nights with a crash", { unit: "%", min: 0, max: 50, default: 5 }, "At a random point."),
    replaces: flag("replace the day’s rows", false, "Each run replaces the day’s output in one transaction."),
  },
  metrics: {
    wrong: { label: "invoices that are too high", unit: "%", digits: 0 },
    excess: { label: "error in total revenue", unit: "%", digits: 1 },
  },
  chart: { metric: "wrong", parameter: "crashes", at: [0, 1, 2, 5, 10, 20] },
  measure({ crashes, replaces }, seed) {
    const random = keyedRandom(seed);
    const [months, nights, customers] = [12, 30, 100];
    let [wrong, extraRows] = [0, 0];
    for (let month = 0; month < months; month += 1) {
      const rows = new Uint8Array(customers);
      for (let night = 0; night < nights; night += 1) {
        const hasCrashed = 100 * random.unit(1, month, night) < crashes;
        const runs = hasCrashed ? [Math.round(customers * random.unit(2, month, night)), customers] : [customers];
        for (const written of replaces ? runs.slice(-1) : runs) {
          for (let customer = 0; customer < written; customer += 1) rows[customer]! += 1;
        }
      }
      wrong += rows.filter((count) => count > nights).length;
      extraRows += rows.reduce((sum, count) => sum + count - nights, 0);
    }
    const invoices = months * customers;
    return { wrong: (100 * wrong) / invoices, excess: (100 * extraRows) / (invoices * nights) };
  },
});
