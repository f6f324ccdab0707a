import type { Recorder } from "@fieldbook/lab/internal";
import { milliseconds } from "@fieldbook/kernel";
import type { SimulationOptions } from "@fieldbook/load";
import { mark, state } from "../../modeling/scene-events.ts";

/** The number of pages that the scene draws. */
const shown = 6;
const pageInterval = milliseconds(10);
const slowAfter = 100;

/** Returns an observer that records the first pages as groups, with a cell for each call. Times are in ms. */
export function createFanOutObserver(record: Recorder): NonNullable<SimulationOptions["onServed"]> {
  const finished = Array.from({ length: shown }, () => 0);
  return ({ service, arrivedAt, endedAt, isAbandoned }) => {
    const page = Math.floor(arrivedAt / pageInterval);
    const [start, end] = [arrivedAt / milliseconds(1), endedAt / milliseconds(1)];
    const isSlow = end - start > slowAfter;
    if (service === "root") {
      record(mark(end, isSlow ? "slow-page" : "fast-page"));
      if (page >= shown) return;
      record(state(start, page, "waiting", "retry"));
      record(state(end, page, isSlow ? `${(end - start) / 1_000} s` : `${end - start} ms`, isSlow ? "bad" : "ok"));
    } else if (page < shown) {
      // Calls are numbered in the order they finish, so the slow ones come last.
      const cell = `${page}/${(finished[page]! += 1) - 1}`;
      record(state(start, cell, "waiting"));
      record(state(end, cell, isSlow ? "slow" : "done"));
      if (isSlow) record(mark(start + slowAfter, isAbandoned ? "skipped" : "straggler"));
    }
  };
}
