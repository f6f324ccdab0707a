/**
 * Exactly-once FIFO links over a network that drops, duplicates, and reorders messages. Both Lamport (1978) and
 * Chandy and Lamport (1985) assume such links.
 *
 * Each link numbers its messages, and the sender keeps each one until it's acknowledged. The `heard` ack piggybacks on
 * every frame going the other way, and is only sent alone in reply to a duplicate. The receiver delivers in sequence order.
 * If they're stored on disk, links survive a crash.
 */
import type { Body, Message } from "@fieldbook/engine";

/** One end of a link. */
export interface Link<Payload> {
  /** The number of messages sent. */
  sent: number;
  /** The most recent messages, which are still unacknowledged. */
  unheard: Payload[];
  /** The sequence number of the next message to deliver. */
  expected: number;
  /** Messages that arrived early, by sequence number. */
  readonly early: Map<number, Payload>;
}

/** A node's link endpoints, by peer. */
export type Links<Payload> = Map<string, Link<Payload>>;

/** A frame on the wire. `heard` is the sequence number its sender expects next. */
export type LinkMessage<Payload> =
  | (Body & { readonly type: "frame"; readonly number: number; readonly heard: number; readonly payload: Payload })
  | (Body & { readonly type: "heard"; readonly heard: number });

export type Frame<Payload> = Extract<LinkMessage<Payload>, { type: "frame" }>;

/** The part of a node's context that links use. */
interface Sender<Payload> {
  readonly peers: readonly string[];
  send(dest: string, body: LinkMessage<Payload>): void;
}

/** Opens links to all nodes except `self`. */
export function openLinks<Payload>(self: string, nodes: readonly string[]): Links<Payload> {
  const peers = nodes.filter((name) => name !== self);
  return new Map(peers.map((peer) => [peer, { sent: 0, unheard: [], expected: 0, early: new Map() }]));
}

/** Sends a message and keeps it until it's acknowledged. */
export function sendReliably<Payload>(
  links: Links<Payload>,
  dest: string,
  payload: Payload,
  ctx: Sender<Payload>,
): void {
  const link = links.get(dest)!;
  ctx.send(dest, { type: "frame", number: link.sent, heard: link.expected, payload });
  link.unheard.push(payload);
  link.sent += 1;
}

/** Receives a frame and returns the messages that can now be delivered, in order. */
export function accept<Payload>(
  links: Links<Payload>,
  { src, body }: Message<Frame<Payload>>,
  ctx: Sender<Payload>,
): readonly Payload[] {
  const link = links.get(src)!;
  recordAck(links, src, body.heard);
  if (hasArrived(link, body.number)) {
    ctx.send(src, { type: "heard", heard: link.expected });
    return [];
  }
  link.early.set(body.number, body.payload);
  const ready: Payload[] = [];
  for (let next = link.early.get(link.expected); next !== undefined; next = link.early.get(link.expected)) {
    ready.push(next);
    link.early.delete(link.expected);
    link.expected += 1;
  }
  return ready;
}

/** A buggy variant for mutants: delivers each message once, but in arrival order. */
export function acceptOutOfOrder<Payload>(
  links: Links<Payload>,
  message: Message<Frame<Payload>>,
  ctx: Sender<Payload>,
): readonly Payload[] {
  const isNew = !hasArrived(links.get(message.src)!, message.body.number);
  accept(links, message, ctx);
  return isNew ? [message.body.payload] : [];
}

const hasArrived = ({ expected, early }: Link<unknown>, sequence: number): boolean =>
  sequence < expected || early.has(sequence);

/** The peer expects message `heard` next, so all earlier ones have arrived. */
export function recordAck<Payload>(links: Links<Payload>, src: string, heard: number): void {
  const link = links.get(src)!;
  const first = link.sent - link.unheard.length;
  if (heard > first) link.unheard.splice(0, heard - first);
}

/** Retransmits all unacknowledged messages. Returns false if there are none. */
export function resend<Payload>(links: Links<Payload>, ctx: Sender<Payload>): boolean {
  let hasResent = false;
  for (const peer of ctx.peers) {
    const { sent, unheard, expected } = links.get(peer)!;
    for (const [index, payload] of unheard.entries()) {
      ctx.send(peer, { type: "frame", number: sent - unheard.length + index, heard: expected, payload });
      hasResent = true;
    }
  }
  return hasResent;
}

/** Whether every sent message is acknowledged and every received message is delivered. */
export function areIdle<Payload>(links: ReadonlyMap<string, Link<Payload>>): boolean {
  return [...links.values()].every(({ unheard, early }) => unheard.length === 0 && early.size === 0);
}
