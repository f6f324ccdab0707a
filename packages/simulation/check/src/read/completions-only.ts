import type { Value } from "../history.ts";
import { parseStepKind } from "../transactions/step.ts";
import type { EventCollector } from "./event-collector.ts";
import type { ClientEvent } from "./event-order.ts";
import type { RecordedHistory } from "./recorded-history.ts";

/** Returns a transaction's steps as they were invoked. Anything else is left for the collector to reject. */
const withoutResults = (steps: Value | undefined): Value | undefined =>
  Array.isArray(steps)
    ? (steps as readonly Value[]).map((step) =>
        parseStepKind(step) === "read" ? [...(step as readonly Value[]).slice(0, 2), null] : step,
      )
    : steps;

/**
 * Reads Elle's short form, which lists each transaction's completion and no invocation.
 *
 * @param hasNoSessions Whether no event has a process. Each transaction then gets its own.
 */
export function readCompletions(
  completions: readonly ClientEvent[],
  collector: EventCollector,
  hasNoSessions: boolean,
): Pick<RecordedHistory, "history" | "lines" | "warnings"> {
  for (const [index, completion] of completions.entries()) {
    const { event } = completion;
    const process = hasNoSessions ? index : completion.process;
    collector.add({ ...completion, process, event: { ...event, type: "invoke", value: withoutResults(event.value) } });
    collector.add({ ...completion, process });
  }
  const { history, warnings } = collector.finish();
  const unchecked = hasNoSessions ? "or processes, so real-time and session order aren't" : "so real-time order isn't";
  return {
    // Any transaction may have begun before the first one completed, so they all overlap.
    history: history.map((operation, index) => ({
      ...operation,
      called: index,
      returned: operation.outcome === "open" ? Infinity : history.length + index,
    })),
    lines: collector.lines,
    warnings: [`The history has no invocations${hasNoSessions ? " " : ", "}${unchecked} checked.`, ...warnings],
  };
}
