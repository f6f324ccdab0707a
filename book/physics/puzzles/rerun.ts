import type { Microseconds } from "@fieldbook/kernel";
import type { SystemRun } from "@fieldbook/lab";
import type { HandledEvent, RoutedMessage } from "@fieldbook/lab/internal";
import { isBlocked } from "./position.ts";
import type { Envelope, Position } from "./position.ts";

/** The latency of a message that isn't held. */
export const hop: Microseconds = 2;

export interface Rerun extends Pick<SystemRun, "run" | "verdict"> {
  /** A node's facts after each new event that it handled. */
  readonly facts: ReadonlyMap<HandledEvent, unknown>;
  /** The new messages that stopped for the reader. */
  readonly stopped: readonly Envelope[];
}

/** Runs a position's plan from the start to a later time. The engine treats a held message as lost. */
export function rerun(position: Position, until: Microseconds): Rerun {
  const { rules, system, plan, faults, held, offered } = position;
  const { cast, seed = 1, from: start = 0, property } = rules;
  const stopped: Envelope[] = [];
  const facts = new Map<HandledEvent, unknown>();
  const route = ({ key, from, to, body, sentAt }: RoutedMessage): readonly Microseconds[] => {
    const label = sentAt > start && cast.holds(body, from) ? cast.label(body, plan.mutant) : undefined;
    if (label === undefined) return [hop];
    const prefix = `${from}.${to}.${body.type}.`;
    const earlier = [...offered, ...stopped].filter(({ id }) => id!.startsWith(prefix));
    const original = cast.foldsResends ? earlier.findLast((other) => other.label === label) : undefined;
    if (original !== undefined) {
      if (held.includes(original) || stopped.includes(original) || isBlocked(faults, original)) return [];
      if (plan.deliverySchedule!.get(original.key)!.length > 0) return [hop];
    }
    stopped.push({ key, id: `${prefix}${earlier.length + 1}`, from, to, label, sentAt });
    return [];
  };
  const { run, verdict } = system.run({ ...plan, until }, seed, {
    judge: [property],
    causes: true,
    changesUntil: -1,
    route,
    observe({ state }, _nodes, time, { handled }) {
      if (time > plan.until || position.facts.size === 0) facts.set(handled!, cast.read(state));
    },
  });
  if (run.alarm !== undefined) throw new Error(run.alarm.message, { cause: run.alarm.error });
  return { run, verdict, facts, stopped };
}
