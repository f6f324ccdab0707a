// Recognizes the service's outgoing calls by their contents, so that a fault finds its call in any run.
import { mayWrite } from "../databases/sql-text.ts";
import type { FaultEffect, Message } from "../model.ts";
import { describeMessage } from "../report/describe-message.ts";
import type { SimWorld } from "../world/sim-world.ts";
import { smtpHost } from "./smtp.ts";
import type { Statements } from "./statements.ts";
import { isTelemetry } from "./telemetry.ts";

export interface Call {
  /** The destination and the command, without its values. */
  readonly label: string;
  /** The number of earlier calls with this label. */
  readonly nth: number;
  readonly text: string;
  readonly to: string;
  readonly isHttp: boolean;
  readonly isWrite: boolean;
  /** The number of its writes that commit without waiting for another message. */
  readonly commits: number;
}

/** A fault for one call, for its reply, or for everything sent to a host. */
export type Injection = { readonly fault: FaultEffect } & (
  | { readonly call: Call; readonly onReply?: boolean; readonly isRejected?: boolean }
  | { readonly downHost: string }
);

const redisReads = /^(get|mget|hget\w*|hmget|exists|p?ttl|ping|select|smembers|sismember|[lz]range\w*|scan|keys)\b/i;

function isWrite({ protocol }: Message, text: string): boolean {
  if (protocol === "postgres") return mayWrite(text) || /^(commit|\(prepared)|\bfor update\b/i.test(text);
  return !(protocol === "redis" ? redisReads : /^(GET|HEAD|OPTIONS) /).test(text);
}

/** Lists the words that may name a table or key that a call writes to. A table that it only reads doesn't count. */
export function listTargets({ to, text }: Call): string[] {
  const targets = to === "db" ? text.match(/\b(into|update|delete from) (only )?[\w."-]+/gi) : null;
  return (targets?.join() ?? text).split(/[^\w-]+/);
}

function labelCall({ to, protocol }: Message, text: string): string {
  // A Redis key may be random, so only its prefix counts.
  const head =
    protocol === "redis" ? /^\S+( [^\s:]+:)?/.exec(text)![0] : protocol ? text : text.split(" ", 2).join(" ");
  return `${to}: ${head.replaceAll(/'[^']*'|[\w-]*\d[\w-]*/g, "?")}`;
}

function describeCall(message: Message, statements: Statements): string | undefined {
  if (message.protocol === "postgres") return statements.read(message);
  if (message.to === smtpHost) return /(^|\n)\.\r\n$/.test(message.segment.toString()) ? "(email)" : undefined;
  return describeMessage(message);
}

/** Returns a list that grows with each call, until the next watch starts. */
export function watchCalls(
  world: SimWorld,
  statements: Statements,
  injection: Injection | undefined,
  onFault: (call?: Call) => void,
): Call[] {
  for (const entry of world.trace)
    if (!("note" in entry) && entry.phase === "startup" && entry.protocol === "postgres" && entry.isRequest)
      statements.read(entry);
  const calls: Call[] = [];
  const counts = new Map<string, number>();
  const lastLabels = new Map<string | undefined, string>();
  const telemetry = new Set<string | undefined>();
  let awaitedConnection: string | undefined;
  const inject = (): FaultEffect => {
    awaitedConnection = undefined;
    onFault(calls.at(-1));
    return injection!.fault;
  };
  world.faults.choose = ({ at, message }) => {
    const [connection] = at.split("/");
    if (!message.isRequest) return connection === awaitedConnection ? inject() : undefined;
    const text = describeCall(message, statements);
    if (injection && "downHost" in injection) return message.to === injection.downHost ? inject() : undefined;
    if (!message.protocol && text && isTelemetry(text, message.segment.toString())) telemetry.add(connection);
    if (!text || telemetry.has(connection)) return undefined;
    // Otherwise, the commits of different transactions would look like a loop.
    const label = labelCall(message, text) + (/^commit\b/i.test(text) ? ` after ${lastLabels.get(connection)}` : "");
    lastLabels.set(connection, label);
    const nth = counts.get(label) ?? 0;
    counts.set(label, nth + 1);
    calls.push({
      label,
      nth,
      text,
      to: message.to,
      commits: message.commits,
      isHttp: !message.protocol && message.to !== smtpHost,
      isWrite: isWrite(message, text),
    });
    if (injection?.call.label !== label || injection.call.nth !== nth) return undefined;
    if (!injection.onReply) return inject();
    awaitedConnection = connection;
    return undefined;
  };
  return calls;
}
