import fc from "fast-check";
import { expect, it } from "vitest";
import { models } from "../models/models.ts";
import { readFuzzSettings } from "../testing/cases.ts";
import { hasOrder, precedesInRealTime } from "../testing/naive-order.ts";
import { arbitrarySmallHistory } from "../testing/small-history.ts";
import { arrangeByTime } from "./arrangement.ts";
import { Search } from "./search.ts";
import { Transitions } from "./transitions.ts";

const { runs, timeout } = readFuzzSettings(process.env, 800);

it.each(["cas-register", "kv"] as const)("%s: only backtracks when there's no valid order", { timeout }, (name) => {
  const model = models[name];
  fc.assert(
    fc.property(arbitrarySmallHistory(model, { maxOperations: 7, keyed: false }), (history) => {
      const transitions = new Transitions(model);
      // Enable dead-end detection from the first step, as in a long search.
      const search = new Search(arrangeByTime(history, [...history.keys()], transitions), transitions, 0);
      expect(search.run(Infinity)).toBe(hasOrder(history, model, precedesInRealTime) ? "found" : "none");
    }),
    { numRuns: runs, seed: 7 },
  );
});
