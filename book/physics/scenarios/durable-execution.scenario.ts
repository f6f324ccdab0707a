import { keyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment } from "@fieldbook/lab";
import { flag, integer } from "@fieldbook/lab";
import { exponential } from "../../modeling/arrivals.ts";
import { smallModel } from "../../modeling/small-model.ts";
import { state } from "../../modeling/scene-events.ts";
import type { ShownOrder } from "./journal-events.ts";
import { recordOrder } from "./journal-events.ts";

const orders = 1_000;
/** How long the payment provider remembers an idempotency key. */
const keyHours = 24;
const steps = ["reserve", "notify", "charge", "wait", "ship"];

/**
 * Replays `journal` against `code`, then runs and records the remaining steps. `execute` returns false if the worker
 * crashes before the step is recorded.
 */
function resume(
  code: readonly string[],
  journal: string[],
  execute: (step: string) => boolean,
): "done" | "crashed" | "stuck" {
  if (journal.some((step, position) => step !== code[position])) return "stuck";
  for (const step of code.slice(journal.length)) {
    if (!execute(step)) return "crashed";
    journal.push(step);
  }
  return "done";
}

/** Orders that wait in a worker's memory between the charge and the shipment. */
export const strandedOrders: AnyExperiment = smallModel({
  id: "stranded-workflows",
  title: "Orders that outlive their worker",
  summary:
    "Each of 1,000 orders is charged, waits in case the customer cancels, and is then shipped. Workers restart at " +
    "random. With a journal, another worker replays the recorded steps and continues.",
  leavesOut: "Crashes during the other steps, which take no time here.",
  parameters: {
    durable: flag("journal", false, "Progress is stored outside the worker."),
    wait: integer("wait before shipping", { unit: "min", min: 1, max: 1_440, default: 60 }, "The time to cancel."),
    uptime: integer("time between restarts", { unit: "h", min: 1, max: 720, default: 24 }, "The average per worker."),
  },
  metrics: { stranded: { label: "orders charged but never shipped", unit: "", digits: 0 } },
  chart: { metric: "stranded", parameter: "wait", at: [1, 15, 60, 120, 240] },
  measure({ durable, wait, uptime }, seed) {
    const random = keyedRandom(seed);
    let stranded = 0;
    for (let order = 0; order < orders; order += 1) {
      const journal: string[] = [];
      let waited = 0;
      let worker = 0;
      const execute = (step: string): boolean => {
        if (step !== "wait") return true;
        waited += exponential(random, uptime * 60, 1, order, worker);
        worker += 1;
        return waited >= wait;
      };
      let outcome = resume(steps, journal, execute);
      if (durable) while (outcome === "crashed") outcome = resume(steps, journal, execute);
      if (!journal.includes("ship")) stranded += 1;
    }
    return { stranded };
  },
});

/** An activity that takes effect but isn't recorded. */
export const unrecordedActivity: AnyExperiment = smallModel({
  id: "unrecorded-activities",
  title: "A charge that isn’t recorded in the journal",
  summary:
    "A workflow engine runs 1,000 orders to completion. Sometimes a charge succeeds, but the worker crashes or times " +
    "out before the result is recorded. The engine then replays the journal and continues.",
  leavesOut: "Retries that overlap the first attempt.",
  parameters: {
    key: flag(
      "idempotency key",
      false,
      `The payment provider ignores a key that it first saw in the last ${keyHours} hours.`,
    ),
    lost: integer("results lost", { unit: "%", min: 0, max: 20, default: 1 }, "As a percentage of charge attempts."),
    retryAfter: integer(
      "time until the retry",
      { unit: "h", min: 0, max: 72, default: 0 },
      "How long an order waits for a replacement worker.",
    ),
  },
  metrics: { twice: { label: "customers charged more than once", unit: "", digits: 0 } },
  chart: { metric: "twice", parameter: "lost", at: [0, 1, 2, 5, 10] },
  measure({ key, lost: lossPercent, retryAfter }, seed, record) {
    const random = keyedRandom(seed);
    let shown: ShownOrder | undefined;
    let duplicates = 0;
    for (let order = 0; order < orders; order += 1) {
      const journal: string[] = [];
      const chargedAt: number[] = [];
      let attempt = 0;
      const execute = (step: string): boolean => {
        if (step !== "charge") return true;
        const now = attempt * retryAfter;
        const isKnown = key && now - (chargedAt.at(-1) ?? -Infinity) <= keyHours;
        if (!isKnown) chargedAt.push(now);
        attempt += 1;
        return random.unit(1, order, attempt) >= lossPercent / 100;
      };
      let outcome = resume(steps, journal, execute);
      while (outcome === "crashed") outcome = resume(steps, journal, execute);
      if (chargedAt.length > 1) duplicates += 1;
      record?.(state(0, `charges/${order}`, chargedAt.length));
      if (record && attempt > (shown?.attempts ?? 0) && (shown?.attempts ?? 0) < 2) {
        shown = { journal, attempts: attempt, charges: chargedAt.length, hasKey: key };
      }
    }
    if (record) recordOrder(record, shown!);
    return { twice: duplicates };
  },
});

/** Running workflows that are replayed against code with one step removed. */
export const changedWorkflow: AnyExperiment = smallModel({
  id: "changed-workflow-code",
  title: "A deployment that removes a step",
  summary:
    "A thousand orders are each at a random one of five steps when a deployment removes a step. The new workers " +
    "replay each journal, and stop if it doesn’t match their code.",
  leavesOut: "Uneven steps. In practice, most running workflows are at the longest wait.",
  parameters: {
    marker: flag("version marker", false, "Workflows that already passed the change keep the old path."),
    removed: integer("step removed", { unit: "", min: 1, max: 5, default: 2 }, "Its position in the workflow."),
  },
  metrics: { stuck: { label: "orders that get stuck", unit: "", digits: 0 } },
  chart: { metric: "stuck", parameter: "removed", at: [1, 2, 3, 4, 5] },
  measure({ marker, removed }, seed) {
    const random = keyedRandom(seed);
    const position = removed - 1;
    const selectSteps = (journal: readonly string[]): readonly string[] => {
      if (!marker) return steps.toSpliced(position, 1);
      return (journal[position] ?? "marker") === "marker" ? steps.with(position, "marker") : steps;
    };
    const journals = Array.from({ length: orders }, (_, order) => steps.slice(0, random.below(steps.length, 1, order)));
    return {
      stuck: journals.filter((journal) => resume(selectSteps(journal), journal, () => true) === "stuck").length,
    };
  },
});
