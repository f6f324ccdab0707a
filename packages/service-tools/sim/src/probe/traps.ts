// Decodes the service's messages as they're sent, and springs a trap with one of the simulator's faults.
import { decodeCall, readSqlState } from "@fieldbook/processes/traffic";
import { CallLog, classifyCommands, endsMail, isTelemetry, smtpHost } from "@fieldbook/probe";
import type { Action, Outgoing, RedisCommands, Trap, Watch } from "@fieldbook/probe";
import type { FaultEffect, Message } from "../model.ts";
import { connectionOf, Hold } from "./hold.ts";
import { describeMessage, toPlainText } from "../report/describe-message.ts";
import type { SimWorld } from "../world/sim-world.ts";

/** Code takes no virtual time, so this is enough for the service to notice that its client is gone. */
const noticeMs = 500;
const outageMs = 5000;
const lose: FaultEffect = { kind: "reset", deliveredPercent: 0, closeWith: "fin" };
const delay = (durationMs: number): FaultEffect => ({ kind: "delay", deliveredPercent: 0, durationMs });

const effects: Readonly<Record<Action | "outage", FaultEffect>> = {
  drop: lose,
  "lose-reply": lose,
  outage: lose,
  kill: lose,
  reset: { kind: "reset", deliveredPercent: 100, closeWith: "rst" },
  "delay-reply": delay(35_000),
  stall: delay(40_000),
  reject: delay(0),
  hold: delay(0),
  "hold-reply": delay(0),
  "hold-commit": { kind: "slow-commit", index: 0, durationMs: 0 },
  disconnect: delay(noticeMs),
};
const replyActions = new Set(["lose-reply", "reset", "delay-reply", "hold-reply"]);

/** Decodes a service's messages. It remembers prepared statements, because a driver only sends their SQL once. */
export class Decoder {
  redisCommands: RedisCommands | undefined;
  /** Each run renumbers the connections, so a statement from an earlier run can only be found by its name. */
  readonly #latest = new Map<string, string>();
  readonly #byConnection = new Map<string, string>();

  /** Starts a run, and reads the statements that the service prepared while nothing was watching. */
  begin({ trace }: SimWorld): void {
    for (const entry of trace)
      if (!("note" in entry) && entry.phase === "startup" && entry.protocol === "postgres" && entry.isRequest)
        this.read(entry);
    this.#byConnection.clear();
  }

  read(message: Message): Outgoing | undefined {
    const { to, segment, protocol, commits } = message;
    if (typeof segment === "string") return undefined;
    if (to === smtpHost) {
      const isSent = endsMail(segment.toString());
      return isSent ? { to, commits, text: "(email)", decoded: { kind: "mail", isWrite: true } } : undefined;
    }
    const keyOf = (name: string): string => `${connectionOf(message)} ${name}`;
    const decoded = decodeCall(protocol, segment, {
      get: (name) => this.#byConnection.get(keyOf(name)) ?? this.#latest.get(name),
      set: (name, sql) => [this.#byConnection.set(keyOf(name), sql), this.#latest.set(name, sql)],
    });
    if (decoded === undefined) return undefined;
    const text =
      decoded.kind === "postgres"
        ? toPlainText(decoded.statements.map(({ sql }) => sql || "(prepared statement)").join("; "))
        : (describeMessage(message) ?? "(pipeline)");
    return text === "" ? undefined : { to, commits, text, decoded: classifyCommands(decoded, this.redisCommands) };
  }
}

/** An outage starts with the request. If it would miss every message, it starts with the next call instead. */
function createOutage(startMicros: number): (message: Message, isCall: boolean) => boolean {
  let [endMicros, hasHit] = [startMicros + outageMs * 1000, false];
  return ({ timeMicros }, isCall) => {
    if (!hasHit && isCall && timeMicros >= endMicros) endMicros = timeMicros + outageMs * 1000;
    hasHit ||= timeMicros < endMicros;
    return timeMicros < endMicros;
  };
}

export interface TrapWatch extends Watch {
  readonly hold: Hold;
  /** Whether a delay of a fixed length is still running. */
  isDelaying(): boolean;
}

/** @param onSpring Called with the trap's message, just before it gets its fault. */
export function watchCalls(
  world: SimWorld,
  decoder: Decoder,
  trap: Trap | undefined,
  onSpring: (call: Outgoing | undefined) => void,
): TrapWatch {
  decoder.begin(world);
  const [log, telemetry] = [new CallLog(), new Set<string>()];
  const { promise: sprung, resolve } = Promise.withResolvers<void>();
  let awaitedConnection: string | undefined;
  let heldUntilMicros = 0;
  const hold = new Hold(world);
  const isDown = createOutage(world.scheduler.nowMicros);
  const spring = (given: Trap, message: Message): FaultEffect => {
    const effect = effects[given.action];
    awaitedConnection = undefined;
    heldUntilMicros = world.scheduler.nowMicros + ("durationMs" in effect ? effect.durationMs * 1000 : 0);
    onSpring(log.calls.at(-1));
    world.scheduler.after(0, undefined, resolve);
    if (!given.action.startsWith("hold")) return effect;
    const gate = hold.start(message);
    if (effect.kind === "slow-commit") return { ...effect, gate, index: ("commit" in given && given.commit) || 0 };
    return { kind: "delay", deliveredPercent: 0, durationMs: 0, gate };
  };
  world.faults.choose = ({ message }) => {
    const [connection, { segment }] = [connectionOf(message), message];
    if (!message.isRequest) {
      const call = message.protocol === "postgres" ? log.findLast(connection) : undefined;
      if (call !== undefined && typeof segment !== "string") call.sqlState ??= readSqlState(segment);
      return connection === awaitedConnection ? spring(trap!, message) : undefined;
    }
    const outgoing = decoder.read(message);
    if (trap?.action === "outage")
      return message.to === trap.host && isDown(message, outgoing !== undefined) ? spring(trap, message) : undefined;
    if (outgoing?.decoded.kind === "http" && isTelemetry(outgoing.decoded.url, segment.toString()))
      telemetry.add(connection);
    if (outgoing === undefined || telemetry.has(connection)) return undefined;
    const { label, nth } = log.add(connection, outgoing);
    if (trap?.call.label !== label || trap.call.nth !== nth) return undefined;
    if (!replyActions.has(trap.action)) return spring(trap, message);
    awaitedConnection = connection;
    return undefined;
  };
  return { calls: log.calls, sprung, hold, isDelaying: () => world.scheduler.nowMicros < heldUntilMicros };
}
