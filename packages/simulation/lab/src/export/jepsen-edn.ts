import type { Value } from "@fieldbook/check";
import type { Run, TimedOperation } from "@fieldbook/engine";
import { TraceKind } from "@fieldbook/engine";
import type { TraceEntry } from "@fieldbook/kernel";
import { assertRecorded } from "./activity.ts";

/**
 * Exports a run's history in Jepsen's `history.edn` format: one operation map per line, in event order, with
 * `:time` in nanoseconds of virtual time. Operations with a key have the value `[key value]`, as `jepsen.independent`
 * does. Faults, crashes, and restarts are `:nemesis` events.
 *
 * A completion carries the result, except that write, put, append, and cas repeat their argument. An operation that
 * times out completes with `:info`, and one that is pending when the run ends has no completion.
 *
 * Knossos treats a read of `nil` as an unknown result. If reads can return null, map it to another value before
 * checking.
 *
 * @throws ExportError if the run wasn't recorded.
 */
export function toJepsenEdn(run: Run): string {
  assertRecorded(run);
  const events = run.trace.flatMap((entry) => formatEvent(run, entry) ?? []);
  return events.map((event, index) => `{:index ${index}, ${event}}\n`).join("");
}

function formatEvent(run: Run, entry: TraceEntry): string | undefined {
  const { kind, a, b, c, time, label } = entry;
  const operation = run.history[c];
  switch (kind) {
    case TraceKind.call:
      return operation && formatOperationEvent(operation, time, "invoke", operation.input);
    case TraceKind.return:
      return operation && formatCompletion(operation, time);
    case TraceKind.timeout:
      return operation && formatOperationEvent(operation, time, "info", operation.input);
    case TraceKind.cut:
      return formatNemesisEvent(`start-${label}`, b < 0 ? null : (run.endpoints[b] ?? null), time);
    case TraceKind.heal:
      return formatNemesisEvent(`stop-${label}`, b < 0 ? null : (run.endpoints[b] ?? null), time);
    case TraceKind.crash:
      return formatNemesisEvent("crash", run.endpoints[a] ?? null, time);
    case TraceKind.restart:
      return formatNemesisEvent("restart", run.endpoints[a] ?? null, time);
    default:
      return undefined;
  }
}

const reads = new Set(["read", "get"]);
const echoesInput = new Set(["write", "put", "append"]);

function formatCompletion(operation: TimedOperation, time: number): string {
  const { f, input, output, outcome } = operation;
  if (outcome === "open") return formatOperationEvent(operation, time, "info", input);
  // A read with an unknown result has no effect, so treat it as failed.
  if (outcome === "fail" || (output === undefined && reads.has(f))) {
    return formatOperationEvent(operation, time, "fail", input);
  }
  // Jepsen treats a mismatch as a failure. `:differed` preserves the fact that the value was different.
  if (f === "cas" && output === false) {
    return `${formatOperationEvent(operation, time, "fail", input)}, :error :precondition-failed, :differed true`;
  }
  if (f === "cas") return formatOperationEvent(operation, time, "ok", input);
  if (echoesInput.has(f) || output === undefined) return formatOperationEvent(operation, time, "ok", input);
  return formatOperationEvent(operation, time, "ok", output === null && !reads.has(f) ? input : output);
}

function formatOperationEvent({ process, f, key }: TimedOperation, time: number, type: string, value: Value): string {
  const edn = key === undefined ? formatEdn(value) : formatEdn([key, value]);
  return `:time ${toNanoseconds(time)}, :type :${type}, :process ${process}, :f ${formatName(f)}, :value ${edn}`;
}

const formatNemesisEvent = (f: string, value: Value, time: number): string =>
  `:time ${toNanoseconds(time)}, :type :info, :process :nemesis, :f ${formatName(f)}, :value ${formatEdn(value)}`;

const toNanoseconds = (time: number): string => (time === 0 ? "0" : `${time}000`);

/** Formats a name as a keyword if possible, and otherwise as a string. */
const formatName = (f: string): string => (/^[A-Za-z][\w*+!?<>=-]*$/.test(f) ? `:${f}` : formatEdn(f));

/** Formats a value as EDN, Clojure's data notation. */
export function formatEdn(value: Value): string {
  if (value === null) return "nil";
  if (typeof value === "number") return formatNumber(value);
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value !== "object") return String(value);
  return `[${value.map(formatEdn).join(" ")}]`;
}

function formatNumber(value: number): string {
  if (Number.isNaN(value)) return "##NaN";
  if (!Number.isFinite(value)) return value > 0 ? "##Inf" : "##-Inf";
  // EDN integers have arbitrary precision, but doubles beyond 2^53 aren't exact.
  return Number.isInteger(value) && !Number.isSafeInteger(value) ? value.toExponential() : String(value);
}
