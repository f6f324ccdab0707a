// Classifies the messages of a run, so that the search can order them and skip repeats.
import { decodeCall } from "@fieldbook/processes/traffic";
import type { Message, RunResult } from "../model.ts";

/** The number of times that a message gets faults between the same two neighbors. */
const keptPerContext = 2;

export const connectionOf = ({ id }: Message): string => id.slice(0, id.lastIndexOf("/"));
const routeOf = ({ id }: Message): string => id.slice(0, id.lastIndexOf("#"));

/** Guesses whether a request changes something. It orders the search, and tells a form's success from a rejection. */
export function isWrite({ segment, protocol, commits }: Message): boolean {
  const call = typeof segment === "string" ? undefined : decodeCall(protocol, segment);
  return call !== undefined && (call.isWrite || commits > 0);
}

/** Returns a message's bytes without its numbers and IDs. An HTTP response keeps its status. */
function shapeOf({ segment, isRequest }: Message): string {
  const text = typeof segment === "string" ? segment : segment.toString("latin1");
  const status = /^HTTP\/1\.[01] (\d+)/.exec(text)?.[1] ?? "";
  return `${isRequest} ${status} ${text.replaceAll(/[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|\d+/g, "0")}`;
}

/**
 * Finds the messages that only repeat earlier ones, as in a poll or a loop.
 *
 * Before `settle`, a message is a repeat if two earlier ones had its shape and its neighbors' shapes, with no request
 * from the test in between. That keeps the start and the end of every loop. During `settle`, any earlier message with
 * its shape is enough.
 */
export function findRepeats({ trace, sites }: RunResult): Set<Message> {
  const candidates = new Set(sites.map(({ message }) => message));
  const ids = new Map<string, number>();
  const requests = new Map<string, number>();
  const entries: { message: Message; shape: number; step: number }[] = [];
  let step = 0;
  for (const message of trace) {
    if ("note" in message) continue;
    if (message.from === "test" && message.phase === "open") step++;
    if (!candidates.has(message)) continue;
    const request = message.isRequest ? "" : requests.get(connectionOf(message));
    const text = `${routeOf(message)} ${request} ${shapeOf(message)}`;
    if (!ids.has(text)) ids.set(text, ids.size);
    if (message.isRequest) requests.set(connectionOf(message), ids.get(text)!);
    entries.push({ message, shape: ids.get(text)!, step });
  }
  const repeats = new Set<Message>();
  const counts = new Map<string, number>();
  const seen = new Set<number>();
  for (const route of Map.groupBy(entries, ({ message }) => routeOf(message)).values()) {
    for (const [index, entry] of route.entries()) {
      const { message, shape } = entry;
      const neighbors = [-2, -1, 1, 2].map((offset) => route[index + offset]?.shape);
      const context = [entry.step, shape, ...neighbors].join();
      counts.set(context, (counts.get(context) ?? 0) + 1);
      if (message.phase === "open" ? counts.get(context)! > keptPerContext : seen.has(shape)) repeats.add(message);
      seen.add(shape);
    }
  }
  return repeats;
}
