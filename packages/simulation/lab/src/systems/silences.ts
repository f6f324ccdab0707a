import type { Run } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";

interface ClientEvent {
  readonly at: Microseconds;
  readonly client: number;
  readonly kind: "call" | "rejection" | "response";
}

function listClientEvents({ history }: Run): readonly ClientEvent[] {
  return history
    .flatMap(({ client, calledAt, returnedAt, outcome }): readonly ClientEvent[] => [
      { at: calledAt, client, kind: "call" },
      ...(returnedAt === Infinity
        ? []
        : [{ at: returnedAt, client, kind: outcome === "ok" ? ("response" as const) : ("rejection" as const) }]),
    ])
    .toSorted((a, b) => a.at - b.at);
}

/**
 * Returns the periods, in µs, when clients were waiting and none got a reply. A client that times out calls again, so
 * it counts as waiting until it gets a reply. Time after the last call or reply is excluded.
 *
 * @param from Ignores anything before this time.
 */
export function findSilences(run: Run, from: Microseconds): readonly Microseconds[] {
  const events = listClientEvents(run);
  const silences: Microseconds[] = [];
  const waiting = new Set<number>();
  let since: Microseconds | undefined;
  const end = (at: Microseconds): void => {
    if (since !== undefined && at > from) silences.push(at - Math.max(since, from));
  };
  for (const { at, client, kind } of events) {
    if (kind === "call") {
      waiting.add(client);
      since ??= at;
    } else if (kind === "response") {
      end(at);
      waiting.delete(client);
      since = waiting.size === 0 ? undefined : at;
    }
  }
  end(events.at(-1)?.at ?? 0);
  return silences;
}
