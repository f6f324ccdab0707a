import { toldEvents } from "@fieldbook/engine";
import type { HandledEvent, SystemRun } from "@fieldbook/engine";

/**
 * Returns the timeline's events, plus the context needed to follow them: crashes, restarts of nodes that act again, and
 * errors for requests that took effect anyway.
 *
 * @param result A recorded run with causes.
 */
export function selectExplainedEvents(result: SystemRun): readonly number[] {
  const { handled } = result.run;
  const included = [...new Set([...toldEvents(result), ...findCrashes(result)])].toSorted((a, b) => a - b);
  const all = new Set([
    ...included,
    ...findRestartsBetween(handled, included),
    ...findMisleadingErrors(result, included),
  ]);
  return [...all].toSorted((a, b) => a - b);
}

const findCrashes = ({ run: { handled, faults, endpoints } }: SystemRun): readonly number[] =>
  handled.flatMap(({ kind, time, endpoint }, index) => {
    const isFault = faults.some(
      (fault) => fault.kind === "crash" && fault.at === time && fault.node === endpoints[endpoint],
    );
    return kind === "crash" && isFault ? [index] : [];
  });

function findRestartsBetween(handled: readonly HandledEvent[], included: readonly number[]): readonly number[] {
  return included.flatMap((index, position) => {
    const { kind, endpoint } = handled[index]!;
    if (kind !== "crash") return [];
    const belongsTo = ({ endpoint: at, cause }: HandledEvent): boolean =>
      at === endpoint || (handled[cause]?.endpoint === endpoint && cause > index);
    const next = included.slice(position + 1).find((later) => belongsTo(handled[later]!));
    const restart = handled.findIndex(
      (event, other) => other > index && event.endpoint === endpoint && event.kind === "start",
    );
    return next === undefined || restart < 0 || restart > next ? [] : [restart];
  });
}

function findMisleadingErrors(
  { run: { handled, history } }: SystemRun,
  included: readonly number[],
): readonly number[] {
  const requestIds = included.flatMap((index) => {
    const { cause, body } = handled[index]!;
    return handled[cause]?.kind === "call" && body?.msg_id !== undefined ? [body.msg_id] : [];
  });
  const rejected = new Set(requestIds.filter((id) => history[id]?.outcome === "fail"));
  return handled.flatMap(({ kind, label, body }, index) =>
    kind === "return" && label === "error" && rejected.has(body?.in_reply_to ?? -1) ? [index] : [],
  );
}
