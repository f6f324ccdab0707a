import { milliseconds } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";
import type { System, SystemRun } from "../system/define-system.ts";
import { isAboutRecovery } from "../system/define-system.ts";
import type { CopyLatencies } from "../network/delivery-schedule.ts";
import type { Fault } from "../faults/fault.ts";
import type { Plan } from "../plans/plan.ts";
import { nodeNames } from "../plans/plan.ts";
import type { ScriptedCall } from "../simulation/run-input.ts";
import { isStepProperty } from "../search/violation-search.ts";
import { SimulationError } from "../simulation/simulation-error.ts";
import { eventsOf, getLastResponseTime, findRelevanceCutoff } from "./relevant-events.ts";
import { toExplicitPlan } from "./explicit-plan.ts";
import { reduceList } from "./reduce-list.ts";
import { simplifyFault, withCore, withNodes } from "./smaller-plans.ts";

export interface ShrinkOptions {
  /** The maximum number of replays. Default: 2,000. */
  readonly budget?: number;
  /** The event budget across all replays. Default: 500,000, or more with more replays. */
  readonly eventBudget?: number;
  /**
   * Whether the nodes are external processes. If so, every replay uses all nodes, and because replays are expensive,
   * the conflicting operations are tried alone first.
   */
  readonly programs?: boolean;
  /** Called before each replay. Return true to stop. */
  readonly isOver?: () => boolean;
  /** Called periodically with the number of replays and remaining events. */
  readonly onProgress?: (replays: number, events: number) => void;
}

export interface ShrinkResult {
  /** The smallest run found with the same failure. */
  readonly result: SystemRun;
  /** The number of essential events. See `essentialEvents`. */
  readonly events: number;
  readonly replays: number;
  /** The total number of events across all replays. */
  readonly tried: number;
  /** Whether shrinking finished within the budget. */
  readonly complete: boolean;
}

/** 500,000 events take one to three seconds on one core (2025 hardware). */
export const computeEventBudget = (budget: number): number => Math.max(500_000, 250 * budget);

/** The relative cost of an event that is followed by a convergence check. */
const convergenceCheckCost = 2;

/** The relative cost of an event that includes a state comparison. */
const comparisonCost = 4;

/**
 * A dropped message needs an explanation, so it must save more than this many events (a heartbeat's arrival and its
 * reply).
 */
const lossCost = 2;

class BudgetExceededError extends Error {}

/** Returns a plan that stops at the first protocol deviation. */
export function stopAtFirstDeviation({ pastSteps: _pastSteps, ...plan }: Plan): Plan {
  return plan;
}

/**
 * Shrinks a failing run while preserving the violated property and anomaly type. It removes faults, operations, unusual
 * messages, and nodes, then minimizes events. Deterministic, so the browser and CLI get the same result.
 *
 * @throws RangeError if the run doesn't fail.
 */
export function shrink(system: System, failing: SystemRun, options: ShrinkOptions = {}): ShrinkResult {
  if (failing.verdict !== "violated") throw new RangeError("Only a run that violates a property can be shrunk.");
  return new Shrinker(system, failing, options).shrink();
}

class Shrinker {
  readonly #system: System;
  readonly #seed: number;
  readonly #property: string;
  readonly #kind: string;
  readonly #budget: number;
  readonly #eventBudget: number;
  readonly #usesProcesses: boolean;
  /**
   * How long external processes keep running after the last reply. Messages are identified by sequence number, so
   * removing some can give the last reply a longer latency, and it must still arrive in time.
   */
  readonly #gracePeriod: Microseconds;
  readonly #isOver: () => boolean;
  readonly #onProgress: (replays: number, events: number) => void;
  /** Whether the correct system must pass each candidate plan. If too much is removed, no system can recover. */
  readonly #correctSystemMustPass: boolean;
  #best: SystemRun;
  /** The best run's essential events, computed lazily. */
  #essential: readonly number[] | undefined;
  #replays = 0;
  /** The total number of events replayed so far. */
  #replayedEvents = 0;

  constructor(system: System, failing: SystemRun, options: ShrinkOptions) {
    this.#system = system;
    this.#seed = failing.seed;
    this.#property = failing.property;
    this.#kind = failing.kind;
    this.#budget = options.budget ?? 2_000;
    this.#eventBudget = options.eventBudget ?? computeEventBudget(this.#budget);
    this.#usesProcesses = options.programs ?? false;
    this.#gracePeriod = this.#usesProcesses ? 10 * (system.calmLatency + milliseconds(1)) : 0;
    this.#isOver = options.isOver ?? (() => false);
    this.#onProgress = options.onProgress ?? (() => {});
    const plan = isStepProperty(system, failing.property) ? stopAtFirstDeviation(failing.plan) : failing.plan;
    this.#best = system.run(plan, failing.seed, { deliverySchedule: true, causes: true });
    this.#essential = eventsOf(this.#best);
    this.#correctSystemMustPass = isAboutRecovery(failing) && !this.#correctSystemFails(plan);
  }

  shrink(): ShrinkResult {
    let complete = false;
    try {
      const explicit = toExplicitPlan(this.#best);
      const fullPlan = { ...explicit, until: explicit.until + (explicit.recovers ? 0 : this.#gracePeriod) };
      if (!this.#usesProcesses || !this.#tryConflictingOnly(fullPlan)) this.#try(fullPlan);
      let before = Infinity;
      // Each pass can enable the others, so repeat until none makes progress.
      while (this.#size() < before) {
        before = this.#size();
        this.#endEarlier();
        this.#removeClients();
        // A run that doesn't recover always runs to the end, so removing nodes first makes later replays cheaper.
        if (this.#plan.recovers) this.#removeNodes();
        this.#removeFaults();
        this.#removeOperations();
        this.#restoreDeliveries();
        // Messages are identified by sequence number, so fewer scripted messages make more operations removable.
        this.#removeOperations();
        this.#endEarlier();
        this.#removeNodes();
        this.#simplifyFaults();
        this.#shortenFaults();
        this.#compactOperations();
        this.#endEarlier();
        // This pass costs the most and gains the least.
        if (this.#size() === before) this.#dropMessages();
      }
      complete = true;
    } catch (error) {
      if (!(error instanceof BudgetExceededError)) throw error;
    }
    const events = this.#events;
    return { result: this.#best, events, replays: this.#replays, tried: this.#replayedEvents, complete };
  }

  get #plan(): Plan {
    return this.#best.plan;
  }

  /** The number of essential events in the best run. */
  get #events(): number {
    return this.#essentialEvents().length;
  }

  #essentialEvents(): readonly number[] {
    if (this.#essential === undefined) {
      const { plan } = this.#best;
      this.#best = { ...this.#withCauses(this.#best), plan };
      this.#essential = eventsOf(this.#best);
    }
    return this.#essential;
  }

  /** Replays the run, recording causes and the delivery schedule. */
  #withCauses(candidate: SystemRun): SystemRun {
    const changesUntil = findRelevanceCutoff(candidate);
    const result = this.#system.run(candidate.plan, this.#seed, { deliverySchedule: true, causes: true, changesUntil });
    const compared = result.run.handled.filter(({ time }) => time <= changesUntil).length;
    this.#replayedEvents += result.run.events + comparisonCost * compared;
    return result;
  }

  #size(): number {
    const { faults, script, clocks } = this.#plan;
    const skewedClocks = clocks.filter(({ offset, drift }) => offset !== 0 || drift !== 0).length;
    return faults.length + skewedClocks + (script?.length ?? 0) + this.#events;
  }

  /** Whether the correct system also fails the mutant's plan. */
  #correctSystemFails({ mutant, ...plan }: Plan): boolean {
    if (mutant === undefined) return false;
    const { verdict, run } = this.#system.run(plan, this.#seed);
    this.#replayedEvents += run.events * convergenceCheckCost;
    return verdict === "violated";
  }

  /** Runs a plan. Returns undefined if the plan is invalid or doesn't produce the same failure. */
  #run(plan: Plan): SystemRun | undefined {
    try {
      const candidate = this.#system.run(plan, this.#seed);
      this.#replayedEvents += candidate.run.events * (plan.recovers ? convergenceCheckCost : 1);
      const same =
        candidate.verdict === "violated" && candidate.property === this.#property && candidate.kind === this.#kind;
      return same && !(this.#correctSystemMustPass && this.#correctSystemFails(plan)) ? candidate : undefined;
    } catch (error) {
      // A candidate may remove something that another part refers to.
      if (error instanceof SimulationError) return undefined;
      throw error;
    }
  }

  /** Runs a plan and keeps it if it produces the same failure without too many events. */
  #try(plan: Plan, maxEvents = Infinity): boolean {
    if (this.#replays >= this.#budget || this.#replayedEvents >= this.#eventBudget || this.#isOver())
      throw new BudgetExceededError();
    this.#replays += 1;
    let result = this.#run(plan);
    if (result === undefined) return false;
    let essential: readonly number[] | undefined;
    // Only check when necessary, because it costs several times as much as the run.
    if (maxEvents < Infinity) {
      result = this.#withCauses(result);
      essential = eventsOf(result);
      if (essential.length > maxEvents) return false;
    }
    const until =
      plan.recovers || plan.script === undefined
        ? plan.until
        : Math.min(plan.until, result.run.endedAt + this.#gracePeriod);
    this.#best = { ...result, plan: { ...plan, until } };
    this.#essential = essential;
    if (essential !== undefined) this.#onProgress(this.#replays, essential.length);
    return true;
  }

  /** Ends the run at the last relevant reply, or ends faults sooner for a recovery failure. */
  #endEarlier(): void {
    if (this.#plan.recovers) return this.#healEarlier();
    const until = getLastResponseTime(this.#best) + this.#gracePeriod;
    if (this.#best.run.alarm === undefined && until < this.#plan.until) this.#try({ ...this.#plan, until });
  }

  #healEarlier(): void {
    const { healedAt, until, faults, script = [] } = this.#plan;
    const last = Math.max(0, ...faults.filter((fault) => fault.until < until).map((fault) => fault.until));
    const newHealedAt = Math.max(last, ...script.map(({ at }) => at)) + 1_000;
    if (newHealedAt >= healedAt) return;
    const moved = faults.map((fault) => (fault.at === healedAt ? { ...fault, at: newHealedAt } : fault));
    this.#try({ ...this.#plan, faults: moved, healedAt: newHealedAt, until: until - healedAt + newHealedAt });
  }

  #tryConflictingOnly(fullPlan: Plan): boolean {
    const { operations, run } = this.#best;
    const conflicting = new Set(operations.map((index) => `${run.history[index]!.client} ${run.history[index]!.k}`));
    const script = fullPlan.script?.filter(({ client, k }) => conflicting.has(`${client} ${k}`)) ?? [];
    return script.length > 0 && this.#try({ ...fullPlan, script });
  }

  #removeFaults(): void {
    reduceList(this.#plan.faults, (faults) => this.#try({ ...this.#plan, faults }));
    const { clocks } = this.#plan;
    for (const node of clocks.keys()) {
      const { offset, drift } = clocks[node]!;
      if (offset === 0 && drift === 0) continue;
      const corrected = this.#plan.clocks.map((clock, index) => (index === node ? { offset: 0, drift: 0 } : clock));
      this.#try({ ...this.#plan, clocks: corrected });
    }
  }

  /** Each remaining client keeps calling until it gets a reply. */
  #removeClients(): void {
    for (let clients = 1; clients < this.#plan.clients; clients += 1) {
      const script = this.#plan.script?.filter(({ client }) => client < clients) ?? [];
      if (this.#try({ ...this.#plan, clients, script })) break;
    }
  }

  /** Removes non-conflicting operations first, which makes later replays cheaper. */
  #removeOperations(): void {
    const { script } = this.#plan;
    if (script === undefined) return;
    const { operations, run } = this.#best;
    const conflicts = operations.map((index) => run.history[index]!);
    const retained = script.filter((call) => conflicts.some(({ client, k }) => client === call.client && k === call.k));
    const others = script.filter((call) => !retained.includes(call));
    const mergeInScriptOrder = (part: readonly ScriptedCall[]): readonly ScriptedCall[] =>
      script.filter((call) => retained.includes(call) || part.includes(call));
    if (retained.length > 0)
      reduceList(others, (part) => this.#try({ ...this.#plan, script: mergeInScriptOrder(part) }));
    reduceList(this.#plan.script!, (part) => this.#try({ ...this.#plan, script: part }));
  }

  /** Removes nodes or marks them absent, down to the system's minimum. */
  #removeNodes(): void {
    for (let nodes = this.#system.nodes.min; nodes < this.#plan.nodes; nodes += this.#system.nodes.step ?? 1) {
      if (this.#try(withCore(withNodes(this.#plan, nodes), this.#system.core(nodes)))) break;
    }
    // A fault-free run can't have absent nodes.
    if (this.#plan.recovers || this.#plan.undisturbed === true || this.#usesProcesses) return;
    const maxAbsent = Math.floor((this.#plan.nodes - 1) / 2);
    for (const name of nodeNames(this.#plan.nodes).toReversed()) {
      const absent = this.#plan.absent ?? [];
      if (absent.includes(name) || absent.length >= maxAbsent) continue;
      this.#try({ ...this.#plan, absent: [...absent, name] }, this.#events);
    }
  }

  /** Restores normal delivery for delayed, lost, and duplicated messages. */
  #restoreDeliveries(): void {
    const { deliverySchedule } = this.#plan;
    if (deliverySchedule === undefined) return;
    const latency = this.#system.calmLatency;
    // Lost messages shorten the run, so leave them to the last pass.
    const deviating = [...deliverySchedule].filter(
      ([, delays]) => delays.length > 0 && !(delays.length === 1 && delays[0] === latency),
    );
    const dropped = [...deliverySchedule].filter(([, delays]) => delays.length === 0);
    const retained = reduceList(deviating, (part) =>
      this.#try({ ...this.#plan, deliverySchedule: new Map([...part, ...dropped]) }),
    );
    let lost = dropped.length;
    reduceList(dropped, (part) => {
      const arriving = lost - part.length;
      const accepted = this.#try(
        { ...this.#plan, deliverySchedule: new Map([...retained, ...part]) },
        this.#events + lossCost * arriving,
      );
      if (accepted) lost = part.length;
      return accepted;
    });
  }

  /** Replaces flapping and bridged partitions with plain ones, and complex crashes with plain crashes. */
  #simplifyFaults(): void {
    for (const [index, fault] of this.#plan.faults.entries()) {
      const simpler = simplifyFault(fault);
      if (simpler !== undefined) this.#try(this.#withFault(index, simpler));
    }
  }

  /** Shortens the gaps between operations, so that fewer timers fire. */
  #compactOperations(): void {
    const { script } = this.#plan;
    if (script === undefined) return;
    const { history } = this.#best.run;
    const ends = history.map(({ returnedAt, calledAt }) => (returnedAt === Infinity ? calledAt : returnedAt));
    for (let index = script.length - 1; index >= 0; index -= 1) {
      const call = this.#plan.script![index]!;
      const before = Math.max(0, ...ends.filter((end) => end < call.at));
      const gap = call.at - before - 1_000;
      if (gap < 1_000) continue;
      const moved = this.#plan.script!.map((other) => (other.at >= call.at ? { ...other, at: other.at - gap } : other));
      const faults = this.#plan.faults.map((fault) =>
        fault.at >= call.at ? { ...fault, at: fault.at - gap, until: fault.until - gap } : fault,
      );
      if (!this.#try({ ...this.#plan, script: moved, faults }, this.#events))
        this.#try({ ...this.#plan, script: moved }, this.#events);
    }
  }

  /** Repeatedly halves fault durations. */
  #shortenFaults(): void {
    for (let index = 0; index < this.#plan.faults.length; index += 1) {
      for (let attempt = 0; attempt < 4; attempt += 1) {
        const fault = this.#plan.faults[index]!;
        const half = Math.floor((Math.min(fault.until, this.#best.run.endedAt) - fault.at) / 2);
        if (half < 1_000) break;
        const ends = this.#try(this.#withFault(index, { ...fault, until: fault.at + half }));
        if (!ends && !this.#try(this.#withFault(index, { ...fault, at: fault.at + half }))) break;
      }
    }
  }

  #withFault(index: number, fault: Fault): Plan {
    return { ...this.#plan, faults: this.#plan.faults.map((other, position) => (position === index ? fault : other)) };
  }

  /** Drops messages if that saves events. An asynchronous network can delay any message indefinitely. */
  #dropMessages(): void {
    if (!this.#system.mayMissMessages || this.#plan.undisturbed === true) return;
    // In a run that must recover, a message that never arrives counts as lost.
    if (this.#plan.recovers && !this.#system.survives.includes("loss")) return;
    const collectKeys = (): number[] => {
      const essential = this.#essentialEvents();
      const { handled } = this.#best.run;
      const keys = essential.map((index) => handled[index]!.deliveryKey);
      return [...new Set(keys.filter((key) => key >= 0))];
    };
    const without = (keys: readonly number[]): Plan => {
      const deliverySchedule = new Map<number, CopyLatencies>(this.#plan.deliverySchedule);
      for (const key of keys) deliverySchedule.set(key, []);
      return { ...this.#plan, deliverySchedule };
    };
    for (let size = Math.ceil(collectKeys().length / 2); size >= 1; size = Math.floor(size / 2)) {
      for (let end = collectKeys().length; end > 0; end -= size) {
        const part = collectKeys().slice(Math.max(0, end - size), end);
        if (part.length > 0) this.#try(without(part), this.#events - lossCost * part.length - 1);
      }
    }
  }
}
