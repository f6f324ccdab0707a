import { isIPv4 } from "node:net";
import { isLoopback } from "../context.ts";
import type { Lockstep } from "../databases/lockstep.ts";
import { NoVerdictError } from "../errors.ts";
import { createHostGlobals } from "../internals/host-globals.ts";
import type {
  Endpoint,
  Exchange,
  Fault,
  FaultSite,
  Host,
  Message,
  Phase,
  SimProcess,
  TestCase,
  TraceEntry,
  World,
} from "../model.ts";
import type { Settings } from "../options.ts";
import { firstWord } from "../report/describe-message.ts";
import { EventLoop } from "./event-loop.ts";
import { FaultSource } from "./fault-source.ts";
import { Network } from "./network.ts";
import type { NetworkHooks } from "./network.ts";
import type { Service, ServiceWorld } from "./service.ts";

/** Fixed, so that a host starts the same way under every seed. */
const startupLatencyMicros = 200;
const maxHosts = 250;
const maxTraceBytes = 500e6;
const entryOverhead = 500;

/** Whether a message is data or a connection attempt from one host to another. The test's own traffic isn't. */
export const isBetweenHosts = ({ from, to, segment }: Message): boolean =>
  from !== to && from !== "test" && to !== "test" && (typeof segment !== "string" || segment === "syn");

/** The state of one run. */
export class SimWorld implements ServiceWorld, NetworkHooks {
  readonly scheduler: EventLoop;
  faults: FaultSource;
  readonly warnings = new Set<string>();
  readonly hosts = new Map<string, Host>();
  readonly services = new Map<string, Service>();
  /** Names that the test hasn't added yet, each with the first host that looked it up. */
  readonly unknownNames = new Map<string, string>();
  readonly sites: FaultSite[] = [];
  readonly trace: TraceEntry[] = [];
  readonly http2Exchanges: Exchange[] = [];
  readonly databases: Lockstep[] = [];
  /** Whether the test has called `sim.tempDir()`. */
  hasFiles = false;
  readonly cleanups: (() => unknown)[] = [];
  /** The number of host starts and setup steps in progress. */
  starting = 0;
  stage: Exclude<Phase, "startup"> = "open";
  faultsEndMicros = 0;
  /** Picks each connection's real destination. With a router, any name resolves. */
  route: ((from: Host, to: Host, port: number) => Host) | undefined;
  isAbsent?: (name: string) => boolean;
  readonly globals = createHostGlobals();
  readonly network: Network;
  /** Hosts that were stopped, and whose names the test may use again. */
  readonly #removed = new Set<string>();
  /** The ports that each host tried to reach on its own localhost. */
  readonly #localTargets = new Map<string, { readonly host: Host; readonly port: number }>();
  #traceBytes = 0;

  constructor(settings: Settings, testCase: TestCase, messages: number) {
    this.faults = new FaultSource(settings, testCase, messages);
    this.scheduler = new EventLoop({
      timeLimitMs: settings.timeLimit,
      timersFirst: () => this.faults.timersFirst,
      flush: () => this.network.flush(),
      switchTo: (proc) => this.switchTo(proc),
    });
    this.network = new Network(this.scheduler, this);
  }

  get phase(): Phase {
    return this.starting > 0 ? "startup" : this.stage;
  }

  addHost(name: string): Host {
    if (typeof name !== "string" || !/^[a-z\d]([a-z\d._-]*[a-z\d])?$/.test(name) || isLoopback(name)) {
      throw new NoVerdictError(`"${name}" can't be a host name. Use a lowercase DNS name other than localhost.`);
    }
    if (this.unknownNames.delete(name) || this.#removed.delete(name)) return this.hosts.get(name)!;
    if (this.hosts.has(name)) throw new NoVerdictError(`there's already a host named "${name}". Pick another name.`);
    return this.#createHost(name);
  }

  removeService(name: string): void {
    this.services.get(name)!.kill();
    this.services.delete(name);
    this.#removed.add(name);
  }

  /** Switches to another test case's faults and random numbers. */
  beginCase(faults: FaultSource): void {
    this.faults = faults;
    this.stage = "open";
    this.scheduler.restartLimits();
    for (const [name, { proc }] of this.services) proc.random = faults.createGenerator(`${name}/case`);
  }

  clearTrace(): void {
    this.trace.length = this.http2Exchanges.length = this.sites.length = this.#traceBytes = 0;
  }

  /** Describes each attempt to reach something that doesn't exist. */
  listUnreachable(): string[] {
    const names = [...this.unknownNames].map(
      ([name, from]) =>
        `${from} tried to reach "${name}", which isn't a simulated host. Nothing was sent. ` +
        `Add a fake server, or sim.host("${name}", () => {}) to refuse its connections.`,
    );
    const ports = [...this.#localTargets.values()]
      .filter(({ host, port }) => !host.usedPorts.has(port))
      .map(
        ({ host, port }) =>
          `${host.name} tried to reach localhost:${port}, where it never listened. ` +
          "Each host has its own localhost, so use the other host's name.",
      );
    return [...names, ...ports];
  }

  #createHost(name: string): Host {
    if (this.hosts.size >= maxHosts) throw new NoVerdictError(`a test can have at most ${maxHosts} hosts.`);
    // 192.0.2.0/24 is reserved for documentation.
    const address = isIPv4(name) ? name : `192.0.2.${this.hosts.size + 1}`;
    const state = {
      canFail: false,
      hasTalked: false,
      nextPort: 40_000,
      pausedUntilMicros: 0,
      activeAtMicros: 0,
      log: "",
    };
    const host: Host = { name, address, listeners: new Map(), endpoints: new Set(), usedPorts: new Set(), ...state };
    this.hosts.set(name, host);
    return host;
  }

  resolve(from: Host, given: string): Host {
    const name = given.toLowerCase().replace(/\.$/, "");
    if (isLoopback(name)) return from;
    const host = this.hosts.get(name) ?? [...this.hosts.values()].find(({ address }) => address === name);
    if (host !== undefined) return host;
    if (this.route === undefined) this.unknownNames.set(name, from.name);
    return this.#createHost(name);
  }

  connect(...[from, target, port, ...rest]: Parameters<World["connect"]>): Endpoint {
    const to = this.route?.(from, target, port) ?? target;
    if (
      from !== to &&
      this.starting === 0 &&
      to.listeners.size > 0 &&
      !to.listeners.has(port) &&
      !to.usedPorts.has(port)
    ) {
      const open = [...to.listeners.keys()].join(", ");
      this.warnings.add(`${from.name} connected to ${to.name}:${port}, but ${to.name} only listens on ${open}.`);
    }
    if (from === to) this.#localTargets.set(`${to.name}:${port}`, { host: to, port });
    return this.network.connect(from, to, port, ...rest);
  }

  switchTo(proc: SimProcess | undefined): void {
    for (const globals of this.globals) globals.switchTo(proc);
  }

  defer(cleanup: () => unknown): void {
    this.cleanups.push(cleanup);
  }

  note({ name }: Host, note: string): void {
    this.trace.push({ timeMicros: this.scheduler.nowMicros, from: name, note });
  }

  createGenerator(name: string): () => number {
    return this.faults.createGenerator(name);
  }

  latencyMicros(id: string): number {
    return this.starting > 0 ? startupLatencyMicros : this.faults.latencyMicros(id);
  }

  /** Whether a message exercises its hosts. Any message does for a database, which can't be marked `optional`. */
  #isUse({ from, to, phase, protocol, segment, isRequest }: Message): boolean {
    if (from === to || typeof segment === "string") return false;
    if (protocol !== undefined) return true;
    if ((isRequest ? from : to) === "test") return false;
    return phase !== "startup" || this.services.values().every(({ hasStarted }) => hasStarted);
  }

  record(...[id, from, to, details]: Parameters<NetworkHooks["record"]>): Message {
    const timeMicros = (from.activeAtMicros = to.activeAtMicros = this.scheduler.nowMicros);
    const { phase } = this;
    const message: Message = { ...details, id, timeMicros, from: from.name, to: to.name, phase };
    if (this.#isUse(message)) from.hasTalked = to.hasTalked = true;
    this.trace.push(message);
    this.#traceBytes += message.segment.length + entryOverhead;
    if (this.#traceBytes > maxTraceBytes) throw new NoVerdictError("one run's trace exceeded 500 MB. Send less data.");
    if (phase === "startup" || phase === "settled" || !isBetweenHosts(message)) return message;
    const targets = [to, from].filter(({ canFail }) => canFail).map(({ name }) => name);
    const site = { at: id, word: firstWord(message), message, targets };
    this.sites.push(site);
    const fault = (message.fault = this.faults.pick(site));
    if (fault === undefined) return message;
    const durationMs = "durationMs" in fault ? fault.durationMs : 0;
    this.extendFaults(durationMs);
    // A fault during `settle` restarts its wait, so the time until then doesn't count either.
    this.scheduler.extraTimeMs += durationMs + (phase === "settling" ? timeMicros / 1000 : 0);
    return message;
  }

  extendFaults(ms: number): void {
    this.faultsEndMicros = Math.max(this.faultsEndMicros, this.scheduler.nowMicros + ms * 1000);
  }

  failHost({ kind, host, durationMs }: Extract<Fault, { host: string }>): void {
    this.services.get(host)![kind](durationMs);
  }
}
