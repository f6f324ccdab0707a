// Runs scripts against real processes, starting from the state that the first pass saved.
import { NoVerdict } from "../backend.ts";
import type { Attempt, Script, Session } from "../backend.ts";
import type { Effect } from "../data/effects.ts";
import { OutOfBudget } from "../search/budget.ts";
import type { Step } from "../types.ts";
import { drawDiagram } from "./diagram.ts";
import { Crash } from "./service-processes.ts";
import type { Testbed } from "./testbed.ts";
import type { StoreSnapshot } from "./sandbox.ts";
import type { FirstRun, FirstPass } from "./first-pass.ts";
import { NeedsRestart, ProcessTools } from "./tools.ts";

const maxRuns = 3;

export class ProcessSession implements Session {
  readonly firstEffect: Effect | undefined;
  readonly #testbed: Testbed;
  readonly #firstPass: FirstPass;
  /** The state that every script starts from, once `#unsent` is empty. */
  #saved: Pick<FirstRun, "start" | "restoreClient"> | undefined;
  /** The earlier requests from the point where they leave the file's order. The first pass saved no state for those. */
  #unsent: readonly Step[];
  /** The data once the service had started. It's missing if the service needs a restart. */
  #start: StoreSnapshot | undefined;
  #hasConfirmedHang = false;

  constructor(testbed: Testbed, firstPass: FirstPass, steps: readonly Step[], earlier: readonly Step[]) {
    const index = steps.findIndex((step, position) => step !== earlier[position]);
    this.#testbed = testbed;
    this.#firstPass = firstPass;
    this.#saved = firstPass.runs[index];
    this.#unsent = earlier.slice(index);
    this.firstEffect = this.#unsent.length === 0 ? firstPass.runs[index]?.effect : undefined;
  }

  /** A run that didn't go as planned is discarded. */
  async attempt<Value>(script: Script<Value>, isFresh = false, maxMs = Infinity): Promise<Attempt<Value>> {
    const deadlineMs = performance.now() + maxMs;
    if (this.#testbed.owner !== this) {
      this.#testbed.owner = this;
      // A process may have loaded the data when it started, and this request starts from other data.
      for (const member of this.#testbed.processes.members) member.isUsed = true;
      await this.close();
    }
    for (let runs = 1; ; runs++) {
      const attempt = await this.#run(script, isFresh, deadlineMs).catch((error: unknown) => {
        if (!(error instanceof NeedsRestart)) throw error;
        return this.#run(script, true, deadlineMs);
      });
      const problem = this.#testbed.wire.disturbance;
      if (problem === undefined) return attempt;
      if (runs === maxRuns) return { ...attempt, value: undefined, problem };
    }
  }

  /** The processes are killed when the next attempt starts, because those that were never used can stay. */
  async close(): Promise<void> {
    this.#start = undefined;
  }

  async #run<Value>(script: Script<Value>, isFresh: boolean, deadlineMs: number): Promise<Attempt<Value>> {
    const [testbed, firstPass] = [this.#testbed, this.#firstPass];
    const { wire, processes } = testbed;
    const isWarm = !isFresh && this.#start !== undefined && processes.members.every(({ process }) => process);
    // Once a hang is a finding, the full wait would only add more of its causes.
    const hangMs = isWarm && this.#hasConfirmedHang ? Math.min(testbed.hangMs, testbed.lateMs) : testbed.hangMs;
    let tools: ProcessTools | undefined;
    let timer: NodeJS.Timeout | undefined;
    let [value, crash, problem]: [Value?, string?, string?] = [];
    try {
      value = await testbed.supervise(async () => {
        if (this.#unsent.length > 0) await this.#sendUnsent();
        const start = await this.#reset(isWarm);
        wire.timeline = [];
        wire.disturbance = undefined;
        tools = new ProcessTools({ testbed, firstPass, start, isWarm, hangMs });
        // Only the script is cut short, because half a reset would still be running during the next one.
        if (deadlineMs < Infinity)
          timer = setTimeout(() => testbed.fail(new OutOfBudget()), Math.max(0, deadlineMs - performance.now()));
        return script(tools);
      });
    } catch (error) {
      if (error instanceof Crash) crash = error.message;
      else if (error instanceof NoVerdict) problem = error.message;
      else throw error;
    } finally {
      clearTimeout(timer);
      if (tools) tools.isOver = true;
    }
    if (tools?.hasHung && !isWarm) this.#hasConfirmedHang = true;
    const own = wire.timeline.filter(({ call, action }) => action ?? !wire.background.has(call?.label ?? ""));
    for (const member of processes.members) member.isUsed ||= own.some(({ from }) => from === member.name);
    // An open transaction's locks would block the restore.
    const hasLeftovers =
      testbed.pendingRequests.size > 0 || wire.links.values().some(({ hasOpenWrites }) => hasOpenWrites);
    if ((crash ?? problem) !== undefined || tools?.isRestless || tools?.hasHung || hasLeftovers) await this.close();
    const endMs = (crash === undefined && wire.timeline[tools?.diagramEnd ?? -1]?.timeMs) || Infinity;
    const draw = (): string => drawDiagram(own.filter(({ timeMs }) => timeMs < endMs));
    return {
      value,
      crash,
      problem,
      isWarm,
      wasSprung: tools?.wasSprung ?? false,
      log: processes.log,
      drawDiagram: draw,
    };
  }

  /** Saves the state that the earlier requests leave, so that their IDs are the same in every script. */
  async #sendUnsent(): Promise<void> {
    const testbed = this.#testbed;
    const { client, quietMs } = this.#firstPass;
    await this.#reset(false);
    for (const member of testbed.processes.members) member.isUsed = true;
    for (const step of this.#unsent) {
      const sent = await testbed.deliver(testbed.processes.members[0]!, (how) =>
        client.sendEarlier(step, this.#unsent, how),
      );
      if (!sent.isAccepted) throw new NoVerdict(`${step.route} got ${sent.response.status} when it was sent early.`);
      await testbed.settle(quietMs.get(step.route) ?? testbed.settleMs);
    }
    this.#saved = { start: await testbed.snapshot(), restoreClient: client.save() };
    this.#unsent = [];
  }

  /** Puts the data back, and returns it. */
  async #reset(isWarm: boolean): Promise<StoreSnapshot> {
    const [testbed, saved] = [this.#testbed, this.#saved];
    if (saved === undefined) throw new NoVerdict(this.#firstPass.rejection);
    saved.restoreClient();
    if (!isWarm) await testbed.stop(testbed.processes.members.filter(({ isUsed, process }) => isUsed || !process));
    testbed.wire.watch();
    await (isWarm ? this.#start! : saved.start).restore();
    await testbed.startAll();
    const start = await testbed.snapshot();
    if (!isWarm) this.#start = start;
    return start;
  }
}
