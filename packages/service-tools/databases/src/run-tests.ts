import { randomInt } from "node:crypto";
import { isUserError, UserError } from "@fieldbook/kernel";
import { assertClientInstalled, findInstallation } from "./installation.ts";
import { openDatabase } from "./isolation/open-database.ts";
import { runIsolation } from "./isolation/run-isolation.ts";
import type { SqlDatabase } from "./isolation/sql.ts";
import type { Product } from "./product.ts";
import { getErrorMessage } from "./recorder.ts";
import type { Cell, Report } from "./report/report.ts";
import { Sandbox } from "./sandbox.ts";
import type { Installation } from "./sandbox.ts";
import { toInconclusiveRun, ResultCollector } from "./result-collector.ts";
import { describeTarget } from "./target.ts";
import type { Target } from "./target.ts";

export interface RunOptions {
  /** How many times to run each test. Default: 1. */
  readonly repeat?: number;
  /** Stops the run. It cleans up, then throws the signal's reason. */
  readonly signal?: AbortSignal;
  /** Called before the isolation tests write anything. It can throw to cancel them. */
  readonly onSettings?: (settings: readonly string[], defaultSetting: string | undefined) => void;
  /** Called after each run of a test. */
  readonly onRun?: (cell: Cell) => void;
}

export interface ProductOptions extends RunOptions {
  /** Where to look for the server, in the format of `PATH`. */
  readonly path: string | undefined;
  readonly suites: readonly ("isolation" | "faults")[];
}

const getToday = (): string => new Date().toISOString().slice(0, 10);
const createIdleSignal = (): AbortSignal => new AbortController().signal;

/**
 * Tests a product on throwaway servers.
 *
 * @throws UserError if it isn't installed, or if the server for the isolation tests doesn't start.
 */
export async function testProduct(product: Product, options: ProductOptions): Promise<Report> {
  const { id, title, isolation } = product;
  const { path, suites, signal = createIdleSignal(), onRun } = options;
  const installation = await findInstallation(product, path);
  const collector = new ResultCollector(onRun);
  let server: Partial<Report> = {};
  if (isolation !== undefined && suites.includes("isolation")) {
    server = await Sandbox.use(installation, signal, async (sandbox) => {
      const database = await open(sandbox, isolation(sandbox), `Can't start ${title}`);
      return testIsolation(sandbox, database, collector, options);
    });
  }
  if (suites.includes("faults")) await testFaults(product, installation, collector, { ...options, signal });
  const { version = installation.version ?? "", defaultSetting } = server;
  return { product: id, title, version, date: getToday(), defaultSetting, results: collector.results };
}

/**
 * Runs the isolation tests on the user's own database. It injects no faults and changes no global settings.
 *
 * @throws UserError if it can't connect, or the database isn't suitable.
 */
export async function testTarget(
  products: readonly Product[],
  { scheme, target }: { readonly scheme: string; readonly target: Target },
  options: RunOptions = {},
): Promise<Report> {
  const candidates = products.filter(({ driver }) => driver?.schemes.includes(scheme));
  const [first] = candidates;
  if (first === undefined) {
    const schemes = new Set(products.flatMap(({ driver }) => driver?.schemes ?? []));
    throw new UserError(`The URL's scheme must be one of: ${[...schemes].join(", ")}.`);
  }
  assertClientInstalled(first);
  const collector = new ResultCollector(options.onRun);
  const name = describeTarget(target);
  return Sandbox.use({ paths: new Map() }, options.signal ?? createIdleSignal(), async (sandbox) => {
    const database = await open(sandbox, openDatabase(sandbox, first.driver!, target), `Can't connect to ${name}`);
    const { id, title } = candidates.find((candidate) => candidate.title === database.title) ?? first;
    const server = await testIsolation(sandbox, database, collector, options);
    return { product: id, title, ...server, date: getToday(), target: name, results: collector.results };
  });
}

async function open(sandbox: Sandbox, opening: Promise<SqlDatabase>, failure: string): Promise<SqlDatabase> {
  try {
    return await sandbox.withTimeout("the server", opening);
  } catch (error) {
    sandbox.signal.throwIfAborted();
    throw isUserError(error) ? error : new UserError(`${failure}: ${getErrorMessage(error)}`);
  }
}

async function testIsolation(sandbox: Sandbox, database: SqlDatabase, collector: ResultCollector, options: RunOptions) {
  const { version, settings } = database;
  const defaultSetting = settings.find(({ isDefault }) => isDefault)?.name;
  options.onSettings?.(
    settings.map(({ name }) => name),
    defaultSetting,
  );
  for (let run = 0; run < (options.repeat ?? 1); run += 1) {
    await runIsolation(sandbox, database, randomInt(2 ** 32), collector);
  }
  return { version, defaultSetting };
}

/** Each run gets new servers, because a fault leaves them broken. */
async function testFaults(
  { faults = [] }: Product,
  installation: Installation,
  collector: ResultCollector,
  { repeat = 1, signal }: RunOptions & { readonly signal: AbortSignal },
): Promise<void> {
  for (const fault of faults) {
    for (const [setting, strength] of Object.entries(fault.settings)) {
      for (let run = 0; run < repeat; run += 1) {
        const result = await Sandbox.use(installation, signal, (sandbox) =>
          sandbox.withTimeout("the test to finish", fault.run(sandbox, setting)).catch(toInconclusiveRun),
        );
        signal.throwIfAborted();
        collector.add({ kind: "fault", test: fault.name, setting, isStrong: strength === "strong" }, result);
      }
    }
  }
}
