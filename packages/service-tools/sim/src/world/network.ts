// TCP as applications see it: byte streams that can be late, split, or broken, but never lossy or reordered.
import type { Endpoint, Fault, Host, Message, Protocol, Receiver, Scheduler, Segment, SlowCommit } from "../model.ts";

type MessageDetails = Pick<Message, "segment" | "isRequest" | "protocol" | "commits">;

export interface NetworkHooks {
  /** Returns the latency of the message with this ID. */
  latencyMicros(id: string): number;
  /** Records a message, and sets its fault if it gets one. */
  record(id: string, from: Host, to: Host, details: MessageDetails): Message;
  /** Pauses or crashes a host. */
  failHost(fault: Extract<Fault, { host: string }>): void;
}

class End implements Endpoint {
  readonly host: Host;
  readonly port: number;
  label: string;
  readonly outbox: Segment[] = [];
  readonly inFlight: { readonly segment: Segment; readonly message?: Message; dueMicros: number }[] = [];
  readonly #dirty: Set<End>;
  peer: End = this;
  receiver: Receiver | undefined;
  /** Only the client's end has it. */
  onConnect: ((accepted: boolean) => void) | undefined;
  protocol: Protocol | undefined;
  sent = 0;
  wasReset = false;
  sentFin = false;
  receivedFin = false;
  isClosed = false;
  /** Whether a fault has broken the connection. */
  isSevered = false;

  constructor(dirty: Set<End>, host: Host, port: number, label: string) {
    this.#dirty = dirty;
    this.host = host;
    this.port = port;
    this.label = label;
  }

  #enqueue(segment: Segment): void {
    if (this.isClosed || this.wasReset || segment.length === 0) return;
    this.outbox.push(segment);
    this.#dirty.add(this);
  }

  write(bytes: Buffer): void {
    this.#enqueue(bytes);
  }

  shutdown(): void {
    if (!this.sentFin) this.#enqueue("fin");
    this.sentFin = true;
  }

  close(reset = this.receiver?.hasUnreadData): void {
    if (reset) this.#enqueue("rst");
    else this.shutdown();
    this.isClosed = true;
    this.host.endpoints.delete(this);
  }
}

/** Splits a segment after `percent` of its bytes. A connection attempt has no head. */
function split(segment: Segment, percent: number): [head: Buffer | undefined, tail: Segment] {
  if (typeof segment === "string") return [undefined, segment];
  const cut = Math.floor((segment.length * percent) / 100);
  return [segment.subarray(0, cut), segment.subarray(cut)];
}

const linkOf = ({ host, peer }: End): string => [host.name, peer.host.name].sort().join();

export class Network {
  readonly #scheduler: Scheduler;
  readonly #hooks: NetworkHooks;
  readonly #dirty = new Set<End>();
  readonly #connectionCounts = new Map<string, number>();
  readonly #partitionEndsMicros = new Map<string, number>();
  /** The client ends of the connections that have been silent since `renumber`. */
  #unnumbered = new Set<End>();

  constructor(scheduler: Scheduler, hooks: NetworkHooks) {
    this.#scheduler = scheduler;
    this.#hooks = hooks;
  }

  connect(from: Host, to: Host, port: number, receiver: Receiver, onConnect: (accepted: boolean) => void): Endpoint {
    const name = this.#nameConnection(from, to);
    const client = new End(this.#dirty, from, from.nextPort++, `${name}/request`);
    const server = new End(this.#dirty, to, port, `${name}/response`);
    Object.assign(client, { peer: server, receiver, onConnect });
    server.peer = client;
    from.endpoints.add(client);
    client.outbox.push("syn");
    this.#dirty.add(client);
    return client;
  }

  /**
   * Numbers connections and their messages from the start, so that a warm run gets the IDs of a fresh one. An open
   * connection gets its number when it's next used, because a pool may hand out its connections in any order.
   *
   * @returns The route of each open connection, as in "shop>db", sorted.
   */
  renumber(hosts: Iterable<Host>): string[] {
    this.#connectionCounts.clear();
    const ends = [...hosts].flatMap(({ endpoints }) => [...endpoints] as End[]);
    const clients = ends.filter((end) => end.onConnect !== undefined && !end.wasReset && !end.isSevered);
    this.#unnumbered = new Set(clients);
    return clients.map(({ host, peer }) => `${host.name}>${peer.host.name}`).sort();
  }

  #numberOnFirstUse(end: End): void {
    const client = end.onConnect === undefined ? end.peer : end;
    if (!this.#unnumbered.delete(client)) return;
    const name = this.#nameConnection(client.host, client.peer.host);
    Object.assign(client, { label: `${name}/request`, sent: 1 });
    Object.assign(client.peer, { label: `${name}/response`, sent: 0 });
  }

  #nameConnection(from: Host, to: Host): string {
    const route = `${from.name}>${to.name}`;
    const count = (this.#connectionCounts.get(route) ?? 0) + 1;
    this.#connectionCounts.set(route, count);
    return `${route}#${count}`;
  }

  /** Sends everything that a socket wrote during one event as one message. */
  flush(): void {
    for (const end of this.#dirty) {
      this.#dirty.delete(end);
      const segments = end.outbox.splice(0);
      const data = segments.filter((segment) => typeof segment !== "string");
      if (data.length > 0) this.#send(end, Buffer.concat(data));
      for (const segment of segments) if (typeof segment === "string") this.#send(end, segment);
    }
  }

  #record(id: string, { host, peer, protocol, onConnect }: End, segment: Segment): Message {
    const [isRequest, { receiver }] = [onConnect !== undefined, peer];
    const commits = typeof segment === "string" ? 0 : (receiver?.countCommits?.(segment) ?? 0);
    return this.#hooks.record(id, host, peer.host, { segment, protocol, isRequest, commits });
  }

  #send(end: End, segment: Segment): void {
    this.#numberOnFirstUse(end);
    const id = `${end.label}${end.sent++}`;
    const latencyMicros = this.#hooks.latencyMicros(id);
    if (end.isSevered) return typeof segment === "string" ? undefined : this.#transmit(end.peer, "rst", latencyMicros);
    const message = this.#record(id, end, segment);
    const { fault } = message;
    if (fault?.kind === "reset") {
      const [head] = split(segment, fault.deliveredPercent);
      end.isSevered = end.peer.isSevered = true;
      if (head === undefined) return this.#transmit(end.peer, "refused", latencyMicros);
      this.#transmit(end, head, latencyMicros, message);
      for (const side of [end, end.peer]) this.#transmit(side, fault.closeWith, latencyMicros);
      return;
    }
    if (fault?.kind === "delay") {
      const [head, tail] = split(segment, fault.deliveredPercent);
      if (head !== undefined) this.#transmit(end, head, latencyMicros);
      return this.#transmit(end, tail, latencyMicros + fault.durationMs * 1000, message);
    }
    if (fault?.kind === "partition") {
      this.#partitionEndsMicros.set(linkOf(end), this.#scheduler.nowMicros + fault.durationMs * 1000);
    }
    if (fault?.kind === "pause" || fault?.kind === "crash") this.#hooks.failHost(fault);
    const crashedFirst = fault?.kind === "crash" && fault.host === end.host.name && !fault.isSent;
    if (!crashedFirst) this.#transmit(end, segment, latencyMicros, message);
  }

  #transmit(end: End, segment: Segment, latencyMicros: number, message?: Message): void {
    if (segment.length === 0) return;
    end.inFlight.push({ segment, message, dueMicros: this.#scheduler.nowMicros + latencyMicros });
    if (end.inFlight.length === 1) this.#scheduleNext(end);
  }

  #scheduleNext(end: End, isReleased = false): void {
    const [next] = end.inFlight;
    if (next === undefined) return;
    const gate = next.message?.fault?.kind === "delay" ? next.message.fault.gate : undefined;
    if (gate && !isReleased) return gate(() => this.#scheduleNext(end, true));
    this.#scheduler.after(Math.max(0, next.dueMicros - this.#scheduler.nowMicros), undefined, () => {
      const healsAtMicros = this.#partitionEndsMicros.get(linkOf(end)) ?? 0;
      if (healsAtMicros > this.#scheduler.nowMicros)
        next.dueMicros = healsAtMicros + this.#hooks.latencyMicros(end.label);
      else {
        end.inFlight.shift();
        if (next.message) next.message.arrivedAtMicros = this.#scheduler.nowMicros;
        const fault = next.message?.fault;
        this.#arrive(end.peer, next.segment, fault?.kind === "slow-commit" ? fault : undefined);
      }
      this.#scheduleNext(end);
    });
  }

  #arrive(end: End, segment: Segment, slowCommit?: SlowCommit): void {
    const respond = (response: "accepted" | "refused" | "rst", message?: Message): void =>
      this.#transmit(end, response, this.#hooks.latencyMicros(end.label + response), message);
    if (segment === "syn") {
      const listener = end.host.listeners.get(end.port);
      if (listener === undefined) return respond("refused", this.#record(end.label, end, "refused"));
      respond("accepted");
      end.protocol = end.peer.protocol = listener.protocol;
      end.host.endpoints.add(end);
      end.receiver = listener.accept(end);
    } else if (segment === "accepted" || segment === "refused") {
      end.wasReset = segment === "refused";
      end.onConnect!(segment === "accepted");
    } else if (end.isClosed) {
      if (typeof segment !== "string") respond("rst");
    } else if (!end.wasReset && !(segment === "fin" && end.receivedFin)) {
      end.wasReset = segment === "rst";
      end.receivedFin ||= segment === "fin";
      end.receiver?.receive(segment, slowCommit);
    }
  }
}
