import type { Recorder } from "@fieldbook/lab/internal";
import { mark, state } from "../../modeling/scene-events.ts";

/** The order that the scene draws: the first one that lost a result, or else the first one. */
export interface ShownOrder {
  readonly journal: readonly string[];
  /** The number of times the charge step ran. Each attempt had its own worker. */
  readonly attempts: number;
  readonly charges: number;
  readonly hasKey: boolean;
}

const rows = { first: 0, journal: 1, replacement: 2, card: 3 } as const;

/** Records one order. Running a step, recording it, and replaying it each take one tick. */
export function recordOrder(record: Recorder, { journal, attempts, charges, hasKey }: ShownOrder): void {
  let at = 0;
  let recorded = 0;
  const set = (row: number, cell: number, value: string, label: string): void => {
    record(state(at, `${row}/${cell}`, value));
    record(state(at, `${row}/${cell}/text`, label));
  };
  for (let attempt = 0; attempt < attempts; attempt += 1) {
    const worker = attempt === 0 ? rows.first : rows.replacement;
    for (const [cell, step] of journal.entries()) {
      at += 1;
      record(state(at, `${rows.journal}/cursor`, cell));
      if (cell < recorded) {
        set(worker, cell, "replayed", step);
        record(state(at, `${worker}/0-${recorded - 1}`, "in the journal", "idle"));
        record(mark(at, "replay"));
        continue;
      }
      const isRetry = step === "charge" && attempt > 0;
      set(worker, cell, isRetry ? "again" : "done", step);
      if (step === "charge") {
        if (attempt < charges)
          set(rows.card, attempt, isRetry ? "bad" : "done", isRetry && hasKey ? "key expired: charged" : "charged");
        else set(rows.card, attempt, "replayed", "same key: ignored");
        record(mark(at, isRetry ? "retry" : "charge"));
      }
      at += 1;
      if (step === "charge" && attempt < attempts - 1) {
        record(state(at, worker, "crashed after charging", "bad"));
        record(state(at, `${worker}/${cell}-${cell}`, "result never recorded", "bad"));
        record(mark(at, "crash"));
        break;
      }
      recorded += 1;
      set(rows.journal, cell, isRetry ? "again" : "done", step);
      record(state(at, `${rows.journal}/cursor`, recorded));
      if (isRetry) record(state(at, `${rows.journal}/${cell}-${cell}`, "empty until the retry", "retry"));
    }
  }
}
