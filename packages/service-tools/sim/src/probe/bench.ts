// Runs scripts against the service, starting from the state that the earlier requests left.
import {
  countHeld,
  readCatalog,
  readKeyColumns,
  skipIds,
  Client,
  describeRejection,
  hangMs,
  subtractRows,
} from "@fieldbook/probe";
import type { Attempt, CatalogEntry, Effect, Plan, Row, Script, Session, Step, Tools, Trap } from "@fieldbook/probe";
import type { Database, PostgresDatabase, Sim } from "../api.ts";
import { abandon, active } from "../context.ts";
import { NoVerdictError } from "../errors.ts";
import { readSettings } from "../options.ts";
import type { SimWorld } from "../world/sim-world.ts";
import { WarmSession } from "../world/warm-session.ts";
import type { SimulatedOutside } from "./simulated-outside.ts";
import { overlap } from "./overlap.ts";
import { killService, listInstances, listProcesses, resetClients, startService } from "./processes.ts";
import { draw, findCrash, readReason } from "./run-results.ts";
import { readPostgres, readRedis, readRedisCommands } from "./stores.ts";
import { Decoder, watchCalls } from "./traps.ts";
import type { TrapWatch } from "./traps.ts";
import { waits } from "./waits.ts";
import { runAdvice } from "./run-advice.ts";

/** Long enough for a WebSocket's handshake and first reply, and shorter than the client's wait before it closes. */
const abandonMs = 700;
const settings = readSettings({ timeLimit: 6 * 3_600_000 });

export interface Dependencies {
  readonly postgres: PostgresDatabase | undefined;
  readonly redis: Database | undefined;
  readonly outside: SimulatedOutside;
  /** Filled in once the service has started, because it may create its own tables. */
  readonly keyColumns: Map<string, readonly string[]>;
  readonly catalog: CatalogEntry[];
}

/** The events of the current run. `start` and `end` are positions in its trace. */
interface Marks {
  wasSprung: boolean;
  wasKilled: boolean;
  start: number;
  end: number;
  hold?: TrapWatch["hold"];
}

interface Snapshot {
  readonly rows: readonly Row[];
  readonly expiring: readonly Row[];
}

const compare = (before: readonly Row[], after: readonly Row[]): Effect => ({
  added: subtractRows(after, before),
  removed: subtractRows(before, after),
});

/** The service tried to reach a database that has to be started first. */
export class MissingDatabase extends Error {}

export class Bench implements Session {
  readonly #plan: Plan;
  readonly #dependencies: Dependencies;
  readonly #earlier: readonly Step[];
  readonly #decoder = new Decoder();
  /** The Redis keys whose TTL has been seen to outlast a case. */
  readonly #lastingKeys = new Set<string>();
  #session: WarmSession | undefined;
  #script: Script<void> = async () => {};
  #marks: Marks = { wasSprung: false, wasKilled: false, start: 0, end: Infinity };
  #canReuse = true;
  /** Whether the service timed out during a long hold. From then on, holds don't wait for a slow rival. */
  #isImpatient = false;

  constructor(plan: Plan, dependencies: Dependencies, earlier: readonly Step[]) {
    this.#plan = plan;
    this.#dependencies = dependencies;
    this.#earlier = earlier;
  }

  /** Reuses the running service unless `isFresh` is set. Its data is rolled back, but its memory isn't. */
  async attempt<Value>(script: Script<Value>, isFresh = false): Promise<Attempt<Value>> {
    const wasImpatient = this.#isImpatient;
    let value: Value | undefined;
    this.#script = async (tools) => void (value = await script(tools));
    this.#marks = { wasSprung: false, wasKilled: false, start: 0, end: Infinity };
    // One seed gives the earlier requests the same IDs in every start.
    const testCase = { seed: 0, faults: [] };
    let run = isFresh || !this.#canReuse ? undefined : await this.#session?.run(testCase);
    if (run === undefined) {
      await this.close();
      this.#session = new WarmSession((sim) => this.#start(sim), settings, 0, true);
      run = (await this.#session.run(testCase))!;
    }
    const { wasSprung, wasKilled, start, end } = this.#marks;
    const [crash, { outcome, isWarm, logs }] = [findCrash(run), run];
    const isMissing = this.#dependencies.outside.router.needsRestart;
    if (isMissing || wasKilled || crash !== undefined || outcome.kind !== "pass") await this.close();
    if (isMissing) throw new MissingDatabase();
    if (this.#isImpatient !== wasImpatient) return this.attempt(script, true);
    const problem =
      outcome.kind === "pass"
        ? undefined
        : outcome.kind === "fail"
          ? outcome.message
          : readReason(outcome.error, this.#plan);
    const shown = { ...run, trace: run.trace.slice(start, crash === undefined ? end : undefined) };
    return {
      value,
      wasSprung,
      crash,
      problem:
        problem !== undefined && this.#dependencies.outside.absences.isStarting ? `${problem}\n${runAdvice}` : problem,
      isWarm,
      log: [...logs.values()].join(""),
      drawDiagram: () => draw(shown),
    };
  }

  async close(): Promise<void> {
    await this.#session?.close();
    this.#session = undefined;
  }

  async #read(): Promise<Snapshot> {
    const { postgres, redis, outside } = this.#dependencies;
    const rows = postgres ? await readPostgres(postgres) : [];
    // Without a database, Redis has all the data, whether it expires or not.
    const keys = redis && (await readRedis(postgres && this.#lastingKeys));
    return { rows: [...rows, ...(keys?.rows ?? []), ...outside.rows], expiring: keys?.expiring ?? [] };
  }

  /** Starts the service's processes, and returns the port for requests. */
  async #launch(sim: Sim, world: SimWorld): Promise<number> {
    const { absences } = this.#dependencies.outside;
    absences.isStarting = true;
    const port = await sim.setup(() => startService(sim, world, this.#plan));
    absences.isStarting = false;
    return port;
  }

  async #start(sim: Sim): Promise<() => Promise<void>> {
    const { steps, schemaHint } = this.#plan;
    const { postgres, redis, outside, keyColumns, catalog } = this.#dependencies;
    const world = active.world as SimWorld;
    if (postgres) await sim.attach("db", postgres);
    if (redis) await sim.attach("redis", redis);
    await outside.start(sim, world);
    // Every wait here ends in virtual time, so the limit on real time only has to catch a run that makes no progress.
    const progress = setInterval(() => world.scheduler.restartLimits(), 500);
    const port = await this.#launch(sim, world);
    const secrets = listProcesses(world).flatMap(({ proc }) => Object.values(proc.env).map(String));
    const client = new Client({ host: "app", port, secrets, hangMs });
    await sim.setup(async () => {
      for (const step of this.#earlier) {
        const { response, isAccepted } = await client.sendEarlier(step, steps);
        if (!isAccepted)
          throw abandon(
            new NoVerdictError(
              describeRejection(
                step,
                response,
                listProcesses(world)
                  .map(({ host }) => host.log)
                  .join(""),
                schemaHint,
              ),
            ),
          );
        await sim.sleep(waits.gap);
      }
    });
    clearInterval(progress);
    let restore: (() => void) | undefined;
    let initial: Snapshot | undefined;
    return async () => {
      if (initial === undefined) this.#canReuse = (restore = outside.save()) !== undefined;
      restore?.();
      const needsKeys = initial === undefined && postgres !== undefined;
      for (const [table, columns] of needsKeys ? await readKeyColumns(postgres) : []) keyColumns.set(table, columns);
      // Every start makes these calls, so that they all have the same timing.
      if (needsKeys) catalog.splice(0, Infinity, ...(await readCatalog(postgres)));
      if (initial === undefined && redis) this.#decoder.redisCommands = await readRedisCommands();
      initial = await this.#read();
      this.#marks.start = world.trace.length;
      await this.#script(this.#createTools(sim, client, port, initial));
    };
  }

  /** @param onKill Gets a promise for the restart, if the trap kills the service. */
  #watch(sim: Sim, trap: Trap | undefined, onKill: (restarted: Promise<unknown>) => void): TrapWatch {
    const [world, marks] = [active.world as SimWorld, this.#marks];
    // A dead process's call stays lost.
    if (marks.hold?.isActive && !marks.wasKilled) marks.hold.release();
    const watch = watchCalls(world, this.#decoder, trap, (call) => {
      marks.wasSprung = true;
      if (trap?.action === "reject" && call?.decoded.kind === "http")
        this.#dependencies.outside.rejected = `${call.decoded.method} ${call.decoded.url}`;
      if (trap?.action === "disconnect") resetClients(world);
      if (trap?.action !== "kill") return;
      marks.wasKilled = true;
      killService(world);
    });
    if (trap?.action === "kill") onKill(watch.sprung.then(() => this.#launch(sim, world)));
    marks.hold = watch.hold;
    return watch;
  }

  #createTools(sim: Sim, client: Client, port: number, initial: Snapshot): Tools {
    const [world, marks, { postgres }] = [active.world as SimWorld, this.#marks, this.#dependencies];
    const startedAtMs = Date.now();
    let baseline = initial.rows;
    let restarted: Promise<unknown> | undefined;
    let gapMs = waits.gap;
    const watch = (trap?: Trap) => this.#watch(sim, trap, (promise) => void (restarted = promise));
    const settle = async (ms: number): Promise<Effect> => {
      await sim.sleep(ms);
      if (marks.wasKilled) await restarted;
      // A fault that started late needs its own time.
      const leftMs = (world.faultsEndMicros - world.scheduler.nowMicros) / 1000 + ms;
      if (leftMs > 0) await sim.sleep(leftMs);
      const { rows, expiring } = await this.#read();
      return {
        ...compare(baseline, rows),
        expiring: compare(initial.expiring, expiring),
        existing: initial.rows,
        startedAtMs,
      };
    };
    const tools: Tools = {
      instances: listInstances(world, port).length,
      pause: (before) => sim.sleep(before === "next-request" ? gapMs : waits.nextFault),
      async *backOff(retryAfterMs) {
        yield sim.sleep(Math.min(waits.maxRetryAfter, Math.max(waits.recovery, retryAfterMs)));
      },
      send: (target) =>
        client.send(target, target.instance ? { host: listInstances(world, port)[target.instance] } : {}),
      async abandon(step) {
        void client.send(step, { isCutOff: true });
        await sim.sleep(abandonMs);
        resetClients(world);
      },
      listResponses: (sent) => client.listResponses(sent),
      hasCredentials: (step) => client.hasCredentials(step),
      signIn: async (step) => {
        const before = await this.#read();
        await sim.setup(() => client.signIn(step));
        await sim.sleep(1000);
        const { added, removed } = compare(before.rows, (await this.#read()).rows);
        baseline = [...subtractRows(baseline, removed), ...added];
      },
      watch,
      overlap: async (first, rival, trap) => {
        const run = await overlap({ sim, trap, send: tools.send, watch: watch(trap) }, first, rival, this.#isImpatient);
        this.#isImpatient ||= run.wasHeldTooLong;
        return run;
      },
      restart: async () => {
        marks.wasKilled = true;
        killService(world);
        watch();
        await this.#launch(sim, world);
      },
      settle: (awaited) => settle(waits[awaited ?? "quiet"]),
      watchIdle: async () => ({ calls: watch().calls, effect: await settle(waits.idle) }),
      async countHeld() {
        const count = postgres ? await countHeld(postgres) : 0;
        // A background job may be in the middle of a transaction.
        return count > 0 ? sim.sleep(1700).then(async () => Math.min(count, await countHeld(postgres!))) : 0;
      },
      async vary() {
        gapMs = waits.variedGap;
        for (const [name, { proc }] of world.services) proc.random = world.createGenerator(`${name}/varied`);
        if (postgres) await skipIds(postgres);
        await sim.sleep(1234);
      },
      endDiagram: () => void (marks.end = world.trace.length),
    };
    return tools;
  }
}
