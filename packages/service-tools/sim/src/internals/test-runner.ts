// A test is a closure, so another process can only get it by running the same test file again.
import { escapeRegExp } from "@fieldbook/kernel/internal";
import { executionAsyncResource } from "node:async_hooks";
import { isMainThread } from "node:worker_threads";

export interface CurrentTest {
  /** Identifies this call to `simulate` in any process that runs the test. */
  readonly id: string;
  readonly timeoutMs?: number;
  /** Arguments for Node that run only this test, if there's a way to. */
  readonly args?: readonly string[];
}

interface Named {
  readonly name: string;
}

interface VitestState {
  readonly resolvingModules?: ReadonlySet<string>;
  readonly filepath: string;
  readonly config: { readonly name?: string; readonly testTimeout: number };
  readonly current?: Named & { readonly type: string; readonly id: string; timeout?: number; concurrent?: boolean };
}

/** Global setup is skipped, because the first process has already run it. */
const vitestScript = `
const [file, testNamePattern, project] = JSON.parse(process.argv[1]);
const { createVitest } = await import("vitest/node");
const options = { watch: false, cache: false, reporters: [{}], coverage: { enabled: false }, testTimeout: 0 };
const vitest = await createVitest("test", { ...options, testNamePattern, ...(project && { project }) });
for (const { config } of [vitest, ...vitest.projects]) config.globalSetup = [];
await vitest.start([file]);
await vitest.close();`;

const readVitestState = () => Reflect.get(globalThis, "__vitest_worker__") as VitestState | undefined;

const callCounts = new Map<string, number>();

function identify(test: string): string {
  callCounts.set(test, (callCounts.get(test) ?? 0) + 1);
  return `${test}#${callCounts.get(test)}`;
}

const toPattern = ({ name }: Named): string => `${escapeRegExp(name)}$`;

function findNodeTest(): Named | undefined {
  const resource = executionAsyncResource();
  if (resource.constructor?.name === "Test") return resource as Named;
  return (process.getBuiltinModule("node:test") as { getTestContext?(): Named | undefined }).getTestContext?.();
}

/** Set by the Jest environment while a test runs. */
export const jestTest: { timeoutMs?: number } = {};

export function findCurrentTest(): CurrentTest {
  if (jestTest.timeoutMs !== undefined) return { id: "", timeoutMs: jestTest.timeoutMs };
  const vitest = readVitestState();
  if (vitest !== undefined) {
    const { current, config, filepath } = vitest;
    if (current?.type !== "test" || current.concurrent) return { id: "" };
    const args = [
      "--input-type=module",
      "-e",
      vitestScript,
      JSON.stringify([filepath, toPattern(current), config.name]),
    ];
    return {
      id: identify(`${current.id} ${current.name}`),
      timeoutMs: (current.timeout ?? config.testTimeout) || undefined,
      args,
    };
  }
  const test = findNodeTest();
  if (test === undefined || !isMainThread) return { id: "" };
  const flags = process.execArgv.filter((flag) => !/^--(test|inspect|watch|experimental-test-coverage)/.test(flag));
  return {
    id: identify(test.name),
    args: [...flags, `--test-name-pattern=^${toPattern(test)}`, ...process.argv.slice(1)],
  };
}

/** Whether Vitest is fetching a module for an `import()`. That happens in another process, in real time. */
export const isRunnerImporting = (): boolean => (readVitestState()?.resolvingModules?.size ?? 0) > 0;
