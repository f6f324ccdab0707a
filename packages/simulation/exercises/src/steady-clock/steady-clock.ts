import type { AnyNode } from "@fieldbook/engine";
import { createSafetyClue } from "../clues.ts";
import type { InspectorFactory } from "../clues.ts";
import type { Exercise, Handlers } from "../exercise.ts";
import { validateResult } from "../with-code.ts";

/** A timestamp, ordered by time and then by count. */
export interface Timestamp {
  /** In µs. */
  readonly time: number;
  readonly count: number;
}

export interface SteadyClockCode {
  happens(last: Timestamp, clock: number): Timestamp;
  arrives(last: Timestamp, sent: Timestamp, clock: number): Timestamp;
}

interface HlcTimestamp {
  readonly l: number;
  readonly c: number;
}

/** A node's record of its last event. */
interface Clock {
  last: { readonly id: string; readonly stamp: HlcTimestamp; readonly pt: number; readonly cause: string | null };
}

const toTimestamp = ({ l, c }: HlcTimestamp): Timestamp => ({ time: l, count: c });

function install(base: AnyNode, readerHandlers: Handlers): AnyNode {
  const code = readerHandlers as unknown as SteadyClockCode;
  const validate = (name: string, timestamp: Timestamp): Timestamp => {
    const { time, count } = Object(timestamp) as Partial<Timestamp>;
    return validateResult(
      name,
      timestamp,
      Number.isFinite(time) && Number.isFinite(count),
      "{ time, count }, where both are numbers",
    );
  };
  const happens: SteadyClockCode["happens"] = (...args) => validate("happens", code.happens(...args));
  const arrives: SteadyClockCode["arrives"] = (...args) => validate("arrives", code.arrives(...args));
  const recordEvent = (
    state: Clock,
    self: string,
    timestamp: Timestamp,
    physicalTime: number,
    cause: string | null,
  ): void => {
    const id = `${self}/${Number(state.last.id.slice(self.length + 1)) + 1}`;
    state.last = { id, stamp: { l: timestamp.time, c: timestamp.count }, pt: physicalTime, cause };
  };
  const createLocalEventHandler =
    (shouldBroadcast: boolean): AnyNode["on"][string] =>
    (rawState, message, ctx) => {
      const state = rawState as Clock;
      const physicalTime = ctx.now();
      recordEvent(state, ctx.self, happens(toTimestamp(state.last.stamp), physicalTime), physicalTime, null);
      const { id, stamp: timestamp } = state.last;
      const announcement = { type: "tell", event: id, stamp: timestamp };
      if (shouldBroadcast) ctx.broadcast(announcement);
      const response = { type: "stamped", stamp: timestamp };
      ctx.reply(message, response);
    };
  return {
    ...base,
    on: {
      ...base.on,
      stamp: createLocalEventHandler(false),
      announce: createLocalEventHandler(true),
      tell(rawState, message, ctx) {
        const state = rawState as Clock;
        const { event, stamp: timestamp } = message.body as unknown as {
          readonly event: string;
          readonly stamp: HlcTimestamp;
        };
        const physicalTime = ctx.now();
        recordEvent(
          state,
          ctx.self,
          arrives(toTimestamp(state.last.stamp), toTimestamp(timestamp), physicalTime),
          physicalTime,
          event,
        );
      },
    },
  };
}

const formatTimestamp = ({ time, count }: Timestamp): string => `{ time: ${time}, count: ${count} }`;

const isLater = (a: Timestamp, b: Timestamp): boolean => a.time > b.time || (a.time === b.time && a.count > b.count);

const diagnose: InspectorFactory<SteadyClockCode> = () => (invocation) => {
  const { server, handler, result } = invocation;
  const [last, sent, clock] =
    invocation.handler === "arrives" ? invocation.before : [invocation.before[0], undefined, invocation.before[1]];
  const description = `On ${server}, with the clock at ${clock}, "${handler}" returned ${formatTimestamp(result)}.`;
  if (!isLater(result, last))
    return createSafetyClue(`${description} That isn't later than its last timestamp, ${formatTimestamp(last)}.`);
  if (sent !== undefined && !isLater(result, sent)) {
    return createSafetyClue(`${description} That isn't later than the message's timestamp, ${formatTimestamp(sent)}.`);
  }
  if (result.time < clock) return createSafetyClue(`${description} That's behind the clock.`);
  const latest = Math.max(last.time, sent?.time ?? 0, clock);
  return result.time > latest
    ? createSafetyClue(`${description} That's ahead of the latest time it had seen, ${latest}.`)
    : undefined;
};

export const steadyClock: Exercise = {
  id: "steady-clock",
  system: "hybrid-logical-clocks",
  chapter: "physics/time-and-order",
  title: "A clock that never goes backward",
  minutes: 40,
  question:
    "Servers timestamp every event with their own clocks, which are skewed and sometimes jump backward. So a message can have a later timestamp than the event it causes. Change both functions so that an effect always has a later timestamp than its cause, and no timestamp is ahead of every clock.",
  headlines: {
    "effect-before-cause":
      "an effect has time {time} and count {count}, but its cause has time {causeTime} and count {causeCount}.",
    "behind-clock": "{node} returns the time {time} to a client, even though its own clock already reads {clock}.",
    "ahead-of-clocks": "{node} returns the time {time} to a client, even though no clock has gone past {clock}.",
    "timestamps-out-of-order":
      "a client gets time {time} and count {count}, and the next one gets time {laterTime} and count {laterCount}, which isn’t later.",
  },
  solved: "Every effect is later than its cause, and no timestamp is ahead of every clock.",
  hints: [
    "The clock may be behind the last timestamp. If so, keep the old time and increment `count` to make the new timestamp later.",
    "When a message arrives, the new timestamp must be later than both the server’s last one and the message’s. Start with the maximum of the three times.",
    "If only the clock has that time, reset the count to 0. Otherwise, it must be greater than the count of every timestamp with that time.",
  ],
  explanation:
    "This is a hybrid logical clock, as used by CockroachDB and MongoDB. Adding 1 to the time instead of keeping a count would also preserve the order, but busy servers would run ahead of real time.",
  uses: [
    {
      name: "{ time, count }",
      description: "a timestamp. If two have the same time, the one with the higher count is later",
    },
    { name: "last", description: "this server’s last timestamp" },
    { name: "sent", description: "the incoming message’s timestamp" },
    { name: "clock", description: "this server’s physical clock, in microseconds" },
  ],
  handlers: ["happens", "arrives"],
  helpers: {},
  diagnose,
  install,
};
