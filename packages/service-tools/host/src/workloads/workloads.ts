import type { Workload } from "../workload.ts";
import { gCounter, pnCounter } from "./counters.ts";
import { echo } from "./echo.ts";
import { broadcast, gSet } from "./sets.ts";
import { kafka } from "./kafka.ts";
import { linKv } from "./lin-kv.ts";
import { txnListAppend, txnRwRegister } from "./transactions.ts";
import { uniqueIds } from "./unique-ids.ts";

/** The built-in workloads. */
export const workloads: readonly Workload[] = [
  echo,
  uniqueIds,
  broadcast,
  gSet,
  gCounter,
  pnCounter,
  linKv,
  kafka,
  txnListAppend,
  txnRwRegister,
];
