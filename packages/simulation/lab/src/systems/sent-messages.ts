import { TraceKind } from "@fieldbook/engine";
import type { Run } from "@fieldbook/engine";

export interface SentMessage {
  readonly at: number;
  /** The node's description of the message. */
  readonly description: string;
}

export const getMessageKey = ({
  from,
  to,
  k,
}: {
  readonly from: string;
  readonly to: string;
  readonly k: number;
}): string => `${from} ${to} ${k}`;

/** Indexes a run's messages by sender, receiver, and sequence number, which is how plans identify them. */
export function indexSentMessages({ trace, endpoints }: Run): ReadonlyMap<string, SentMessage> {
  const counts = new Map<string, number>();
  const messages = new Map<string, SentMessage>();
  for (const { kind, a, b, time, label } of trace) {
    if (kind !== TraceKind.send || a === b) continue;
    const link = { from: endpoints[a]!, to: endpoints[b]! };
    const k = counts.get(getMessageKey({ ...link, k: 0 })) ?? 0;
    counts.set(getMessageKey({ ...link, k: 0 }), k + 1);
    messages.set(getMessageKey({ ...link, k }), { at: time, description: label });
  }
  return messages;
}
