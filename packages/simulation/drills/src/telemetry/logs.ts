import type { Microseconds } from "@fieldbook/kernel";
import { seconds } from "@fieldbook/kernel";
import type { Failure, Span } from "@fieldbook/load";

export interface LogLine {
  readonly at: Microseconds;
  readonly level: "INFO" | "WARN" | "ERROR";
  /** The service or source that wrote it. */
  readonly service: string;
  /** An instance such as "shop-2", or the service if the instance isn't known. */
  readonly instance: string;
  readonly message: string;
  /** Authored lines have neither. */
  readonly duration?: Microseconds;
  readonly trace?: number;
}

/** A line that a drill's author wrote. It repeats from `from` to `until`, or appears once if they're equal. */
export interface LogMessage {
  readonly service: string;
  readonly instance?: string | undefined;
  readonly level: "info" | "warn" | "error";
  readonly text: string;
  readonly from: Microseconds;
  readonly until: Microseconds;
}

/** How each failure appears in logs and traces. */
export const failureText: Readonly<Record<Failure, string>> = {
  timeout: "timed out",
  deadline: "deadline exceeded",
  "breaker-open": "circuit breaker open",
  throttled: "throttled by client",
  "pool-timeout": "connection pool exhausted",
  "credential-expired": "certificate expired",
  rejected: "503 queue full",
  shed: "503 load shed",
  expired: "deadline exceeded in queue",
  unavailable: "connection refused",
  error: "500 internal error",
  dependency: "502 upstream error",
};

/** Splits the name of a call or attempt span, such as "shop to orders, attempt 2". */
export function parseCallee({ name, place: caller }: Span): {
  readonly callee: string;
  readonly attempt: string | undefined;
} {
  const [callee = "", attempt] = name.slice(`${caller} to `.length).split(", attempt ");
  return { callee, attempt };
}

/** Returns a key that's the same for repeats of a service's message. Attempts after the fourth all count as one. */
export const getLogPattern = ({ service, message }: Pick<LogLine, "service" | "message">): string =>
  `${service} ${message.replace(/ attempt=(?:[5-9]|\d\d+)$/, " attempt=5+")}`;

/** The limit for each of a service's messages, so that a flood of one doesn't crowd out the others. */
const maxLines = 8;

function buildServerLine({ failure }: Span): Pick<LogLine, "level" | "message"> {
  if (failure === undefined) return { level: "INFO", message: "request completed" };
  const text = failure === "unavailable" ? "connection closed" : failureText[failure];
  const isRejected = failure === "rejected" || failure === "shed" || failure === "expired";
  return { level: isRejected ? "WARN" : "ERROR", message: `request ${isRejected ? "rejected" : "failed"}: ${text}` };
}

/** Failures that end a call without an attempt, so no attempt span reports them. */
const preSendFailures: ReadonlySet<Failure> = new Set(["deadline", "breaker-open", "throttled", "pool-timeout"]);

function buildCallerLine(span: Span): Pick<LogLine, "level" | "message"> | undefined {
  const { kind, failure } = span;
  if (failure === undefined || kind === "request" || (kind === "call" && !preSendFailures.has(failure)))
    return undefined;
  const { callee, attempt } = parseCallee(span);
  const count = attempt === undefined ? "" : ` attempt=${attempt}`;
  return { level: "WARN", message: `call to ${callee} failed: ${failureText[failure]}${count}` };
}

/** Derives the latest log lines of each service from spans sorted by end time. The newest line comes first. */
export function buildLogLines(spans: readonly Span[]): readonly LogLine[] {
  const byId = new Map(spans.map((span) => [span.span, span]));
  const getInstance = (span: Span): string => {
    const call = span.kind === "attempt" ? byId.get(span.parent!) : span;
    const serving = call?.kind === "call" ? byId.get(call.parent!) : call;
    return serving?.kind === "serve" && serving.trace === span.trace ? serving.place : span.place;
  };
  const counts = new Map<string, number>();
  return spans.toReversed().flatMap((span) => {
    const line = span.kind === "serve" ? buildServerLine(span) : buildCallerLine(span);
    if (line === undefined) return [];
    const service = span.kind === "serve" ? span.name : span.place;
    const key = getLogPattern({ service, message: line.message });
    counts.set(key, (counts.get(key) ?? 0) + 1);
    if (counts.get(key)! > maxLines) return [];
    const { start, end, trace } = span;
    return { ...line, at: end, service, instance: getInstance(span), duration: end - start, trace };
  });
}

const repeatEvery = seconds(19);
const levels = { info: "INFO", warn: "WARN", error: "ERROR" } as const;

/** Returns the first line and the latest few lines of each authored message. */
export const buildAuthoredLogs = (messages: readonly LogMessage[], now: Microseconds): readonly LogLine[] =>
  messages.flatMap(({ service, instance = service, level, text, from, until }) => {
    const last = Math.floor((Math.min(now, until) - from) / repeatEvery);
    const repeats = new Set([0, last - 2, last - 1, last].filter((repeat) => repeat >= 0 && repeat <= last));
    const line = { level: levels[level], service, instance, message: text };
    return [...repeats].map((repeat) => ({ ...line, at: from + repeat * repeatEvery }));
  });
