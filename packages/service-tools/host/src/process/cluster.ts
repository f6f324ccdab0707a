import { readFileSync, rmSync } from "node:fs";
import { guarded, mostAtOnce } from "@fieldbook/engine";
import type { Context, Fault, ExternalNodes } from "@fieldbook/engine";
import { hashText, RunningHash } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import type { Stall } from "../clock/real-time.ts";
import { isBusy } from "../clock/threads.ts";
import { isGoExecutable } from "../clock/waits.ts";
import { services } from "../services/services.ts";
import type { TestedNode } from "../test-system.ts";
import type { AnyBody } from "../workload.ts";
import { Member, setupClient } from "./member.ts";
import type { MemberOptions } from "./member.ts";
import { serializeContent, fromEngineBody, sortByDest, toEngineBody } from "./message-body.ts";
import { ProblemError, toProblem } from "./problem.ts";
import type { Problem } from "./problem.ts";
import { Program } from "./program.ts";
import type { Command } from "./program.ts";
import { RequestLog } from "./request-log.ts";
import { RealScheduler, VirtualScheduler } from "./schedulers.ts";
import type { ClientWindow, Scheduler, Wakeup } from "./schedulers.ts";
import { TimedProgram } from "./timed-program.ts";
import { Traffic } from "./traffic.ts";
import type { WorkDir } from "./work-dir.ts";

export interface ClusterOptions extends Pick<MemberOptions, "batched" | "completeSetup"> {
  readonly command: Command;
  /** The node names that programs see, such as "n0". The engine always counts from "n1". */
  readonly names: readonly string[];
  readonly clients: number;
  /** Requests per second across all clients. */
  readonly rate: number;
  readonly clock: "virtual" | "real";
  /** How much wall-clock time a run in virtual time may take. */
  readonly timeout: Microseconds;
  /** Sent to each program after `init`. */
  readonly setup: AnyBody | undefined;
  readonly clientWindow: ClientWindow;
  readonly dir: WorkDir;
}

/** A program's or service's state in the engine. */
export interface ClusterState {
  handled: number;
  readonly service?: object;
}

/** Facts about a run that the engine's history doesn't show. */
export interface Observations {
  /** Set if the run ended early for a reason unrelated to the workload's properties. */
  readonly problem: Problem | undefined;
  readonly warnings: readonly string[];
  /** An explanation for each request type that never succeeded. */
  readonly failures: ReadonlyMap<string, Pick<Problem, "message" | "log">>;
  /** The end of the log of a node that had stopped responding when the run ended. */
  readonly unresponsiveLog: readonly string[];
  /** The number of messages between nodes, including services. */
  readonly betweenNodes: number;
  /** Describes an unusually high message count, which may explain a failure. */
  readonly storm: string | undefined;
  readonly stalls: readonly Stall[];
  readonly hadConcurrentMessages: boolean;
  /** A hash of everything the programs sent, and when. Identical runs in virtual time have the same hash. */
  readonly trace: string;
}

export interface NodeLog {
  /** The engine's name for the node. */
  readonly name: string;
  readonly text: string;
}

type ProgramContext = Context<AnyBody, AnyBody>;

/** In virtual time, nodes start this far apart so that random generators seeded from the clock get different seeds. */
const startStagger: Microseconds = 3_017;

const toEngineName = (index: number): string => `n${index + 1}`;
const toNodeIndex = (name: string): number => Number(name.slice(1)) - 1;

/** Runs programs and Maelstrom's services as engine nodes. Each instance handles one run at a time. */
export class Cluster implements ExternalNodes {
  readonly #options: ClusterOptions;
  /** Maps the engine's names to the names that programs use, and back. */
  readonly #programNames: ReadonlyMap<string, string>;
  readonly #engineNames: ReadonlyMap<string, string>;
  readonly #endpoints: ReadonlySet<string>;
  #members: Member[] = [];
  /** Every program of the last run, including those replaced after a crash. */
  readonly #programs: Program[] = [];
  readonly #waking = new Set<number>();
  /** The first warning about each node. */
  readonly #warnings = new Map<string, string>();
  #problem: Problem | undefined;
  #scheduler: Scheduler | undefined;
  #requests = new RequestLog();
  #traffic = new Traffic(0, 0);
  #trace = new RunningHash();
  #messageId = 0;

  constructor(options: ClusterOptions) {
    this.#options = options;
    const clients = Array.from({ length: options.clients }, (_, index) => `c${index + 1}`);
    const pairs = [
      ...[...options.names, ...services.map(({ name }) => name)].map(
        (name, index) => [toEngineName(index), name] as const,
      ),
      ...clients.map((name) => [name, name] as const),
    ];
    this.#programNames = new Map(pairs);
    this.#engineNames = new Map(pairs.map(([engine, program]) => [program, engine]));
    this.#endpoints = new Set([setupClient, ...this.#engineNames.keys()]);
  }

  /** The engine's node definition for every program and service. */
  get node(): TestedNode<ClusterState> {
    const findService = (self: string) => services[toNodeIndex(self) - this.#options.names.length];
    return {
      name: "program",
      durable: [],
      on: {},
      init(_config, self) {
        const service = findService(self);
        return service === undefined ? { handled: 0 } : { handled: 0, service: service.init() };
      },
      start: ({ service }, ctx) => {
        if (service === undefined) this.#guard(() => this.#startNode(ctx));
      },
      receive: (state, message, ctx) => {
        state.handled += 1;
        const { src } = message;
        const body = message.body as AnyBody;
        if (src.startsWith("n")) this.#guard(() => this.#count(src, body, ctx));
        if (state.service === undefined) return this.#guard(() => this.#deliver(src, body, ctx));
        const reply = findService(ctx.self)!.serve(state.service, src, body, (bound) => ctx.random(bound, "service"));
        // `msg_id` is optional. A request without one still gets a response.
        ctx.send(src, body.msg_id === undefined ? reply : { ...reply, in_reply_to: body.msg_id });
      },
      wake: (state, ctx) => {
        state.handled += 1;
        this.#guard(() => this.#wake(ctx));
      },
    };
  }

  /** Each program's stderr from the last run. */
  get logs(): readonly NodeLog[] {
    return this.#programs.map(({ name, log }) => ({ name, text: readFileSync(log, "utf8") }));
  }

  /** Starts a run. The programs start in parallel, since startup is mostly waiting. Always call `stop` afterward. */
  start(faults: readonly Fault[]): void {
    const { names, rate, dir, clock, clientWindow, timeout } = this.#options;
    for (const { log } of this.#programs.splice(0)) rmSync(log, { force: true });
    this.#problem = undefined;
    this.#traffic = new Traffic(names.length, rate);
    this.#trace = new RunningHash();
    this.#requests = new RequestLog();
    this.#messageId = 0;
    this.#warnings.clear();
    this.#waking.clear();
    this.#members = [];
    this.#scheduler =
      clock === "virtual"
        ? new VirtualScheduler(this.#members, clientWindow, timeout)
        : new RealScheduler(this.#members, clientWindow, faults);
    dir.clear(names.map((_, index) => toEngineName(index)));
    try {
      for (const index of names.keys()) this.#members.push(this.#launch(index, 0));
      // Node.js takes a while to load the globals that the engine's guard replaces, so do that while the programs start.
      guarded(() => undefined);
      for (const { program } of this.#members) if (program instanceof TimedProgram) program.takeClock();
    } catch (error) {
      this.#recordProblem(error);
    }
  }

  /** Kills all programs and returns what was observed during the run. */
  stop(): Observations {
    try {
      // A node that just restarted may legitimately still be starting.
      const late = this.#members.find(({ isReady, startedAt }) => !isReady && startedAt === 0);
      if (late !== undefined) this.#problem ??= late.program.problem("error", late.notReadyMessage);
      try {
        if (this.#problem === undefined) for (const member of this.#members) member.assertLineTerminated();
      } catch (error) {
        this.#recordProblem(error);
      }
      return this.#observe();
    } finally {
      for (const program of this.#programs) program.kill();
    }
  }

  next(now: Microseconds, until: Microseconds): Wakeup | undefined {
    let wakeup: Wakeup | undefined;
    try {
      if (this.#problem === undefined) wakeup = this.#scheduler!.next(now, until, this.#waking);
    } catch (error) {
      this.#recordProblem(error);
      // Only a handler can abort the engine's run. The first service's handler runs even if every program is down.
      return { node: this.#options.names.length, at: now };
    }
    if (wakeup !== undefined) this.#waking.add(wakeup.node);
    return wakeup;
  }

  /** Records that the engine aborted the run because too many events happened at one instant. */
  recordLivelock(): void {
    const message = this.#traffic.describeBurst(mostAtOnce, "at once");
    const hint =
      "Nodes should only forward messages they haven't seen, and back off before resending. If yours do, this machine is too slow for this many nodes.";
    this.#problem ??=
      this.#options.clock === "real"
        ? { kind: "error", message: `${message}. ${hint}`, log: [] }
        : { kind: "needs-real-time", message, log: [] };
  }

  #observe(): Observations {
    const getProgram = (node: string): Program => this.#members[toNodeIndex(node)]!.program;
    const failures = [...this.#requests.failures((node) => isBusy(getProgram(node).pid))];
    const warnings = [...this.#warnings.values()];
    const [node, missed = 0] = [...this.#requests.unresponsive].toSorted(([, a], [, b]) => b - a)[0] ?? [];
    // A single missing response could be due to a fault or the end of the test.
    if (node !== undefined && missed > 1) {
      const hint = isBusy(getProgram(node).pid) ? " and was still busy at the end. Look for an infinite loop" : "";
      warnings.push(`${node} didn't respond to its last ${missed} requests${hint}.`);
    }
    return {
      problem: this.#problem,
      warnings,
      failures: new Map(
        failures.map(([type, { node: name, message }]) => [type, getProgram(name).problem("failed", message)]),
      ),
      unresponsiveLog: node === undefined ? [] : getProgram(node).problem("failed", "").log,
      betweenNodes: this.#traffic.total,
      storm: this.#traffic.describeStorm(this.#requests.size),
      stalls: this.#scheduler?.stalls ?? [],
      hadConcurrentMessages: this.#members.some((member) => member.hadConcurrentMessages),
      trace: this.#trace.digest(),
    };
  }

  /** Counts a message between nodes. A storm only aborts virtual time, because a real-time run ends on schedule anyway. */
  #count(src: string, { type }: AnyBody, ctx: ProgramContext): void {
    const message = this.#traffic.add(src, type, ctx.monotonic());
    if (message === undefined || this.#options.clock === "real") return;
    throw new ProblemError({ kind: "needs-real-time", message, log: [] });
  }

  /** Runs a handler and records any problem it throws. Once there's a problem, every handler aborts the run. */
  #guard(handler: () => void): void {
    if (this.#problem !== undefined) throw new ProblemError(this.#problem);
    try {
      handler();
    } catch (error) {
      this.#recordProblem(error);
      throw error;
    }
  }

  #recordProblem(error: unknown): void {
    const problem = toProblem(error);
    if (problem === undefined) throw error;
    this.#problem ??= problem;
  }

  #launch(index: number, now: Microseconds): Member {
    const { clock, names, command, dir, setup, batched, completeSetup } = this.#options;
    const self = names[index]!;
    const isGo = clock === "virtual" && isGoExecutable(command.file);
    const program = new (clock === "virtual" ? TimedProgram : Program)(toEngineName(index), command, dir, isGo);
    this.#programs.push(program);
    if (program instanceof TimedProgram) {
      program.startAt(now === 0 ? (index - names.length) * startStagger : now, index);
      if (isGo) program.presetClock();
    }
    const handshake = [{ type: "init", node_id: self, node_ids: names }, ...(setup === undefined ? [] : [setup])];
    const allocateId = (): number => this.#messageId++;
    return new Member(
      program,
      { self, endpoints: this.#endpoints, handshake, completeSetup, batched, nextId: allocateId },
      now,
    );
  }

  /** At time 0 the program is already running. After a crash, a new process replaces it. */
  #startNode(ctx: ProgramContext): void {
    const index = toNodeIndex(ctx.self);
    const now = ctx.monotonic();
    if (now > 0) {
      this.#members[index]!.program.kill();
      // The engine drops wakeups for a node that's down.
      this.#waking.delete(index);
      const member = this.#launch(index, now);
      this.#members[index] = member;
      if (member.program instanceof TimedProgram) member.program.takeClock();
    }
    this.#members[index]!.start(now);
    this.#sendOutput(ctx);
  }

  #deliver(src: string, engineBody: AnyBody, ctx: ProgramContext): void {
    const isFromClient = src.startsWith("c");
    // The engine's clients count from 0, which some libraries treat as "no ID."
    const numbered = isFromClient ? { ...engineBody, msg_id: engineBody.msg_id! + 1 } : engineBody;
    if (isFromClient) this.#requests.recordRequest(src, ctx.self, numbered);
    const { forwardedFor, body } = fromEngineBody(numbered);
    this.#members[toNodeIndex(ctx.self)]!.deliver(forwardedFor ?? this.#programNames.get(src)!, body, ctx.monotonic());
    // In real time, the scheduler wakes the node once it has printed something.
    if (this.#options.clock === "virtual") this.#sendOutput(ctx);
  }

  #wake(ctx: ProgramContext): void {
    const index = toNodeIndex(ctx.self);
    this.#waking.delete(index);
    this.#members[index]!.wake(ctx.monotonic());
    this.#sendOutput(ctx);
  }

  #sendOutput(ctx: ProgramContext): void {
    const messages = this.#members[toNodeIndex(ctx.self)]!.takeOutput(ctx.monotonic());
    for (const { src, dest, body } of this.#options.clock === "real" ? messages : sortByDest(messages)) {
      this.#trace.add(hashText(`${ctx.monotonic()} ${ctx.self} ${dest} ${serializeContent(body)}`));
      const recipient = this.#engineNames.get(dest)!;
      if (recipient.startsWith("c")) {
        const response = body as AnyBody;
        const warning = this.#requests.recordResponse(ctx.self, recipient, response);
        if (warning !== undefined && !this.#warnings.has(ctx.self)) this.#warnings.set(ctx.self, warning);
        ctx.send(recipient, { ...response, in_reply_to: Number(response.in_reply_to) - 1 });
      } else {
        const isForwarded = (this.#engineNames.get(src) ?? ctx.self) !== ctx.self;
        ctx.send(recipient, toEngineBody(body, isForwarded ? src : undefined));
      }
    }
  }
}
