import { expect, it } from "vitest";
import { readFuzzSettings } from "../testing/cases.ts";
import { generateSmallTransactions } from "../testing/small-transactions.ts";
import type { AnomalyOrder } from "./anomaly-name.ts";
import { checkListAppend, checkRwRegister } from "./check-transactions.ts";
import { hasValidOrder } from "./every-order.ts";
import { flawInAnomaly } from "./verify-anomaly.ts";
import type { IsolationLevel } from "./level-definitions.ts";

const { runs, timeout } = readFuzzSettings(process.env, 1_000);

const levelCases: readonly (readonly [IsolationLevel, isSnapshot: boolean, order: AnomalyOrder])[] = [
  ["serializable", false, "data"],
  ["strong-session-serializable", false, "process"],
  ["strict-serializable", false, "real-time"],
  ["snapshot-isolation", true, "data"],
  ["strong-session-snapshot-isolation", true, "process"],
  ["strong-snapshot-isolation", true, "real-time"],
];

it.each(["list", "register"] as const)(
  "agrees with a brute-force search on each %s, and proves its anomalies",
  { timeout },
  (store) => {
    for (let seed = 0; seed < runs; seed += 1) {
      const history = generateSmallTransactions(seed, { store, maxTransactions: 4, maxSteps: 3 });
      const { levels, anomalies } =
        store === "list" ? checkListAppend(history) : checkRwRegister(history, { initial: null });
      for (const anomaly of anomalies) {
        expect(flawInAnomaly(history, anomaly), `seed ${seed}, ${anomaly.name}`).toBeUndefined();
      }
      for (const [level, isSnapshot, order] of levelCases) {
        const isPossible = hasValidOrder(history, { isListAppend: store === "list", isSnapshot, order });
        expect(levels[level], `seed ${seed}, ${level}`).toBe(isPossible ? "holds" : "violated");
      }
    }
  },
);
