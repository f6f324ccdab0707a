import { HistoryError } from "./history-error.ts";
import type { History } from "./history.ts";

/** @throws HistoryError if the operations aren't in call order, or if one returned before it was called. */
export function assertHistory(history: History): void {
  let latest = -Infinity;
  for (let index = 0; index < history.length; index += 1) {
    const { called, returned, outcome } = history[index]!;
    if (!(called >= latest)) {
      throw new HistoryError(
        `Operation ${index} was called at ${called}, earlier than the operation before it. Sort operations by call time.`,
      );
    }
    if (outcome !== "open" && !(returned >= called)) {
      throw new HistoryError(`Operation ${index} was called at ${called} but returned at ${returned}.`);
    }
    if (outcome === "ok" && returned === Infinity) {
      throw new HistoryError(`Operation ${index} never returned, but its outcome is "ok". Change it to "open".`);
    }
    latest = called;
  }
}
