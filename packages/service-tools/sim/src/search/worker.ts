// Both ends of the connection to a worker process. They exchange one line of JSON per run.
import { once } from "node:events";
import net from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { getHeapStatistics } from "node:v8";
import { Supervisor } from "@fieldbook/processes";
import type { SupervisedProcess } from "@fieldbook/processes";
import type { CurrentTest } from "../internals/test-runner.ts";
import type { RunResult, TestCase } from "../model.ts";
import type { Runner } from "./confirm.ts";

export interface RunReport {
  readonly passed: boolean;
  readonly faultCount: number;
  readonly isWarm: boolean;
  readonly timingHash: string;
  readonly warnings: readonly string[];
  readonly idleHosts: readonly string[];
  /** Whether the process has leaked so much memory that it should be replaced. */
  readonly isFull: boolean;
}

const variable = "FIELDBOOK_SIM_WORKER";

/** Set if this process is a worker. */
export const assignment = JSON.parse(process.env[variable] ?? "null") as {
  id: string;
  path: string;
  messages: number;
} | null;

export function toReport({ outcome, faults, timingHash, warnings, idleHosts, isWarm }: RunResult): RunReport {
  const { used_heap_size: used, external_memory: external, heap_size_limit: limit } = getHeapStatistics();
  const isFull = used + external > Math.min(1.5e9, limit * 0.4);
  return {
    passed: outcome.kind === "pass",
    faultCount: faults.length,
    timingHash,
    warnings,
    idleHosts,
    isWarm,
    isFull,
  };
}

/** Runs test cases for the first process, which kills this one when it's done. */
export async function serve(path: string, run: Runner): Promise<never> {
  const socket = net.connect(path);
  for await (const line of createInterface(socket)) {
    socket.write(`${JSON.stringify(toReport(await run(JSON.parse(line) as TestCase)))}\n`);
  }
  throw new Error("The process that started this worker has disconnected.");
}

/** A process that runs the same test. */
export class Worker {
  readonly #supervisor = new Supervisor("sim");
  readonly #server = net.createServer();
  readonly #child: SupervisedProcess;
  readonly #exited: Promise<never>;
  readonly #connected: Promise<{ socket: net.Socket; lines: AsyncIterator<string, undefined> }>;

  constructor({ id, args = [] }: CurrentTest, messages: number) {
    const path = join(this.#supervisor.dir, "socket");
    this.#connected = once(this.#server.listen(path), "connection").then((values) => {
      const socket = values[0] as net.Socket;
      return { socket, lines: createInterface(socket)[Symbol.asyncIterator]() };
    });
    const job = JSON.stringify({ id, path, messages });
    const env = { ...process.env, NODE_TEST_CONTEXT: undefined, NODE_V8_COVERAGE: undefined, [variable]: job };
    const child = this.#supervisor.start(process.execPath, args, { cwd: process.cwd(), env });
    this.#child = child;
    this.#exited = child.exited.then(({ description }) => {
      throw new Error(`it ${description}. ${child.log(5)}`.trim());
    });
  }

  async run(testCase: TestCase): Promise<RunReport> {
    const { socket, lines } = await Promise.race([this.#connected, this.#exited]);
    socket.write(`${JSON.stringify(testCase)}\n`);
    const { value } = await lines.next();
    return value === undefined ? this.#exited : (JSON.parse(value) as RunReport);
  }

  async close(): Promise<void> {
    this.#server.close();
    // The supervisor would kill the whole tree, including the watchdog that removes the worker's databases.
    this.#child.signal("SIGKILL");
    await this.#child.exited;
    return this.#supervisor.close();
  }
}
