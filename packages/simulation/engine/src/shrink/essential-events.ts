import type { HandledEvent, Run } from "../simulation/run.ts";

/**
 * Returns the indexes in `run.handled` of the essential events: crashes, restarts, and any event that changed state,
 * raised the violation, or led to one that did. A message counts once, on arrival. Sends and a node's messages to
 * itself are part of the event that caused them. Requires a run with `causes`.
 *
 * @param until Ignores later events. For a recovery failure, what matters is how the system got stuck, not the loop
 * it's stuck in.
 */
export function essentialEvents(run: Run, until = Infinity): readonly number[] {
  const essential = new Set<number>();
  const violating = run.alarm === undefined ? -1 : run.handled.length - 1;
  for (const [start, event] of run.handled.entries()) {
    if (event.time > until) break;
    if (!event.changed && event.kind !== "crash" && start !== violating) continue;
    for (let index = start; index >= 0 && !essential.has(index); index = run.handled[index]!.cause)
      essential.add(index);
  }
  return [...essential].filter((index) => isNotable(run.handled[index]!)).toSorted((a, b) => a - b);
}

function isNotable(event: HandledEvent): boolean {
  if (event.inner || event.kind === "call" || event.kind === "timeout") return false;
  return event.kind !== "start" || event.time > 0;
}
