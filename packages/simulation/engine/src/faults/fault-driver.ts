import type { Value } from "@fieldbook/check";
import type { Microseconds } from "@fieldbook/kernel";
import type { NodeClock } from "../nodes/clock.ts";
import type { NodeDisk } from "../nodes/node-disk.ts";
import type { NetworkConditions } from "../network/network-conditions.ts";
import { resolveTargets, hasSymbolicTarget } from "./targets.ts";
import type { Partitions } from "./partitions.ts";
import type { Fault } from "./fault.ts";
import type { PoisonMessages } from "./poison.ts";

/** The parts of a node that faults act on. */
export interface FaultedNode {
  readonly index: number;
  readonly self: string;
  readonly disk: NodeDisk;
  readonly host: { readonly clock: NodeClock };
  durable(): Record<string, unknown>;
}

/** A fault that triggers on the first matching write or message in its time window. */
export type ArmedFault = ArmedWrite | ArmedPause;

export interface ArmedWrite {
  readonly kind: "torn-write" | "misdirected-write" | "full-disk";
  readonly fault: number;
  readonly pick: number;
}

export interface ArmedPause {
  readonly kind: "pause-before-send";
  readonly fault: number;
  /** The message type, or undefined for any type. */
  readonly message: string | undefined;
  readonly until: Microseconds;
}

/** The simulation services that faults depend on. */
export interface FaultHost {
  readonly partitions: Partitions;
  readonly conditions: NetworkConditions;
  time(): Microseconds;
  /** Returns the current leader's name, if there is one. */
  leader(): string | undefined;
  /** Schedules a step of a fault. */
  at(time: Microseconds, fault: number, step: number): void;
}

/** The operations that faults perform on nodes. */
export interface FaultedNodes {
  node(name: string): FaultedNode;
  readonly nodes: readonly FaultedNode[];
  crash(node: FaultedNode): void;
  restart(node: FaultedNode, options: { readonly wiped: boolean; readonly next: boolean }): void;
  pause(node: FaultedNode, change: 1 | -1): void;
  /** @param listField A list field. If given, the delay applies per entry instead of per event. */
  slow(node: FaultedNode, by: Microseconds, listField?: string): void;
  arm(node: FaultedNode, armed: ArmedFault): void;
  disarm(node: FaultedNode, fault: number): void;
  /** Returns whether an armed fault stopped its node, and clears that record. The node must then resume. */
  takeStopped(fault: number): boolean;
  slowDisk(node: FaultedNode, by: Microseconds): void;
  operator(node: FaultedNode, command: string, data: Value): void;
  /** Active poison messages. A node that crashes on one schedules its restart as fault step 1 + its index. */
  readonly poisons: PoisonMessages;
}

/** How often a fault that targets the leader checks whether one has been elected. */
const recheckInterval = 1_000;

/** Runs faults as steps. Step 0 starts a fault, step −1 ends it, and other steps depend on its kind. */
export class FaultDriver {
  /** A fault that targets the leader is updated with its actual targets and start time once it starts. */
  readonly faults: readonly Fault[];
  readonly #faults: Fault[];
  /** Faults that are waiting for a leader to target. */
  readonly #awaitingLeader: Set<number>;
  readonly #nodes: FaultedNodes;
  readonly #host: FaultHost;

  constructor(faults: readonly Fault[], nodes: FaultedNodes, host: FaultHost) {
    this.#faults = [...faults];
    this.faults = this.#faults;
    this.#awaitingLeader = new Set(faults.flatMap((fault, index) => (hasSymbolicTarget(fault) ? [index] : [])));
    this.#nodes = nodes;
    this.#host = host;
  }

  /** Schedules the steps of all faults. */
  plan(): void {
    for (const [index, fault] of this.#faults.entries()) {
      this.#host.at(fault.at, index, 0);
      this.#host.at(fault.until, index, -1);
      if (fault.kind === "leap-second") this.#planLeapSecond(index, fault.at);
    }
  }

  /** Each clock repeats the second at its own local time, so some repeat it before others. */
  #planLeapSecond(index: number, at: Microseconds): void {
    for (const { index: node, host } of this.#nodes.nodes) {
      const wait = host.clock.trueDelay(Math.max(0, at - host.clock.timeOfDay(0)));
      this.#host.at(wait, index, 1 + node);
    }
  }

  /** Whether the step can run now. A fault that targets the leader waits until there is one. */
  isReady(index: number, step: number): boolean {
    if (!this.#awaitingLeader.has(index)) return true;
    if (step < 0) return false;
    const fault = this.#faults[index]!;
    const now = this.#host.time();
    const leader = this.#host.leader();
    if (leader === undefined) {
      if (now + recheckInterval < fault.until) this.#host.at(now + recheckInterval, index, 0);
      return false;
    }
    this.#awaitingLeader.delete(index);
    const names = this.#nodes.nodes.map(({ self }) => self);
    this.#faults[index] = { ...resolveTargets(fault, leader, names), at: now };
    return true;
  }

  /** Returns the index of the fault's node, or −1. */
  getNodeIndex(index: number): number {
    const fault = this.#faults[index]!;
    return "node" in fault ? this.#nodes.node(fault.node).index : -1;
  }

  step(index: number, step: number): void {
    const fault = this.#faults[index]!;
    if (step > 0) return this.#continue(index, fault, step);
    if (step === 0) this.#begin(index, fault);
    else this.#end(index, fault);
  }

  #begin(index: number, fault: Fault): void {
    const host = this.#host;
    const nodes = this.#nodes;
    switch (fault.kind) {
      case "partition":
      case "one-way-partition":
      case "bridge":
      case "isolation":
        return host.partitions.apply(fault, 1);
      case "flapping":
        host.partitions.apply(fault, 1);
        return host.at(Math.min(fault.until, host.time() + fault.cut), index, 1);
      case "loss":
      case "duplication":
      case "delay":
      case "reordering":
      case "clogging":
      case "bandwidth":
        return host.conditions.begin(index, fault);
      case "leap-second":
        return;
      case "poison-message":
        return nodes.poisons.begin(index, fault);
      case "operator":
        for (const name of fault.nodes) nodes.operator(nodes.node(name), fault.command, fault.data);
        return;
      case "upgrade": {
        const gap = Math.floor((fault.until - fault.at) / Math.max(1, fault.nodes.length));
        for (const order of fault.nodes.keys()) {
          const down = fault.at + order * gap;
          host.at(down, index, 1 + 2 * order);
          host.at(Math.min(fault.until, down + Math.min(gap, fault.downtime)), index, 2 + 2 * order);
        }
        return;
      }
      default:
        return this.#beginOnNode(index, fault, nodes.node(fault.node));
    }
  }

  #beginOnNode(index: number, fault: Extract<Fault, { node: string }>, node: FaultedNode): void {
    const host = this.#host;
    const nodes = this.#nodes;
    switch (fault.kind) {
      case "isolation":
        return;
      case "crash":
      case "wipe":
        return nodes.crash(node);
      case "pause":
        return nodes.pause(node, 1);
      case "pause-before-send": {
        const { kind, message, until } = fault;
        return nodes.arm(node, { kind, fault: index, message, until });
      }
      case "slow-node":
        return nodes.slow(node, fault.by, fault.each);
      case "torn-write":
      case "misdirected-write":
        return nodes.arm(node, { kind: fault.kind, fault: index, pick: fault.pick });
      case "full-disk":
        node.disk.full += 1;
        return nodes.arm(node, { kind: fault.kind, fault: index, pick: 0 });
      case "lost-fsync":
        return node.disk.beginLostSync(node.durable());
      case "bit-rot":
        node.disk.rot(fault.pick, node.durable());
        return;
      case "slow-disk":
        return nodes.slowDisk(node, fault.by);
      case "clock-step":
        return node.host.clock.step(fault.by);
      case "clock-drift":
      case "sync-failure":
        return node.host.clock.changeDrift(host.time(), fault.drift);
    }
  }

  #end(index: number, fault: Fault): void {
    const host = this.#host;
    const nodes = this.#nodes;
    switch (fault.kind) {
      case "partition":
      case "one-way-partition":
      case "bridge":
      case "isolation":
        return host.partitions.apply(fault, -1);
      case "flapping":
        if (this.#isPartitioned(fault, fault.until)) host.partitions.apply(fault, -1);
        return;
      case "loss":
      case "duplication":
      case "delay":
      case "reordering":
      case "clogging":
      case "bandwidth":
        return host.conditions.end(index);
      case "poison-message":
        return nodes.poisons.end(index);
      case "leap-second":
      case "operator":
      case "upgrade":
        return;
      default:
        return this.#endOnNode(index, fault, nodes.node(fault.node));
    }
  }

  #endOnNode(index: number, fault: Extract<Fault, { node: string }>, node: FaultedNode): void {
    const host = this.#host;
    const nodes = this.#nodes;
    switch (fault.kind) {
      case "isolation":
      case "bit-rot":
        return;
      case "crash":
      case "wipe":
        return nodes.restart(node, { wiped: fault.kind === "wipe", next: false });
      case "pause":
        return nodes.pause(node, -1);
      case "pause-before-send":
        nodes.disarm(node, index);
        if (nodes.takeStopped(index)) nodes.pause(node, -1);
        return;
      case "slow-node":
        return nodes.slow(node, -fault.by, fault.each);
      case "torn-write":
      case "misdirected-write":
      case "full-disk":
        if (fault.kind === "full-disk") node.disk.full -= 1;
        nodes.disarm(node, index);
        if (nodes.takeStopped(index)) nodes.restart(node, { wiped: false, next: false });
        return;
      case "lost-fsync":
        return node.disk.endLostSync();
      case "slow-disk":
        return nodes.slowDisk(node, -fault.by);
      case "clock-step":
        return node.host.clock.step(-fault.by);
      case "clock-drift":
        return node.host.clock.changeDrift(host.time(), -fault.drift);
      case "sync-failure":
        node.host.clock.changeDrift(host.time(), -fault.drift);
        return node.host.clock.synchronize(host.time());
    }
  }

  /** Whether a flapping partition is active at a given time, ignoring any transition at exactly that time. */
  #isPartitioned(fault: Extract<Fault, { kind: "flapping" }>, time: Microseconds): boolean {
    return (time - fault.at - 1) % (fault.cut + fault.open) < fault.cut;
  }

  #continue(index: number, fault: Fault, step: number): void {
    const host = this.#host;
    const nodes = this.#nodes;
    if (fault.kind === "leap-second") {
      return nodes.nodes[step - 1]!.host.clock.step(-1_000_000);
    }
    if (fault.kind === "poison-message") return nodes.restart(nodes.nodes[step - 1]!, { wiped: false, next: false });
    if (fault.kind === "upgrade") {
      const node = nodes.node(fault.nodes[Math.floor((step - 1) / 2)]!);
      return step % 2 === 1 ? nodes.crash(node) : nodes.restart(node, { wiped: false, next: true });
    }
    if (fault.kind !== "flapping" || host.time() >= fault.until) return;
    // Odd steps heal the partition, and even steps restore it.
    const isPartitioned = step % 2 === 0;
    host.partitions.apply(fault, isPartitioned ? 1 : -1);
    host.at(Math.min(fault.until, host.time() + (isPartitioned ? fault.cut : fault.open)), index, step + 1);
  }
}
