import { pnCounter, growOnlySet } from "./final-reads.ts";
import { log } from "./log/log.ts";
import { longFork } from "./long-fork.ts";
import type { RecordsModel } from "./single-pass.ts";
import { uniqueIds } from "./unique-ids.ts";

export type RecordsModelName = "log" | "unique-ids" | "long-fork" | "g-set" | "pn-counter";

/** The models that are checked directly from their results, by name. */
export const recordsModels: Readonly<Record<RecordsModelName, RecordsModel>> = {
  log,
  "unique-ids": uniqueIds,
  "long-fork": longFork,
  "g-set": growOnlySet,
  "pn-counter": pnCounter,
};
