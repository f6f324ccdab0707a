// Jest runs tests in a sandbox with its own globals and modules. The simulator has to load outside it.
import vm from "node:vm";
import { currentProcess } from "../context.ts";
import * as sim from "../index.ts";
import { unwatchSandbox, watchSandbox } from "../internals/host-globals.ts";
import { jestTest } from "../internals/test-runner.ts";

/** The part of jest-environment-node's class that's used here. */
export type NodeEnvironment = new (...args: never[]) => {
  readonly global: typeof globalThis;
  getVmContext(): vm.Context | null;
  exportConditions(): string[];
  setup(): Promise<void>;
  teardown(): Promise<void>;
};

interface TestEvent {
  readonly name: string;
  readonly test?: { readonly timeout?: number };
}

const emit = Reflect.get(process, "emit");

/** Gives function hosts the real global, which the simulator virtualizes. The test keeps Jest's copy. */
function bypassSandbox(sandbox: typeof globalThis, key: "process" | "console"): void {
  let copy: unknown = sandbox[key];
  Object.defineProperty(sandbox, key, {
    configurable: true,
    get: () => ((currentProcess()?.host.name ?? "test") === "test" ? copy : globalThis[key]),
    set(value: unknown) {
      copy = value;
    },
  });
}

export function extendEnvironment(Base: NodeEnvironment) {
  return class extends Base {
    /** This condition resolves `fieldbook/sim` to a CommonJS file that returns the global below. */
    override exportConditions(): string[] {
      return ["fieldbook-jest", ...super.exportConditions()];
    }

    override async setup(): Promise<void> {
      await super.setup();
      const { global } = this;
      global.Date = Date;
      bypassSandbox(global, "process");
      bypassSandbox(global, "console");
      watchSandbox(global);
      (vm.runInContext("Math", this.getVmContext()!) as Math).random = () => Math.random();
      const simulate: typeof sim.simulate = async (...args) => {
        if ("clock" in global.setTimeout || "_isMockFunction" in global.setTimeout) {
          throw new sim.NoVerdictError(
            "fake timers are on. Call jest.useRealTimers(), because simulate() has its own clock.",
          );
        }
        // Jest's dependencies put back an older process.emit, which would hide a host's uncaught errors.
        process.emit = emit;
        return sim.simulate(...args);
      };
      Reflect.set(global, Symbol.for("fieldbook.sim"), { ...sim, simulate });
    }

    override async teardown(): Promise<void> {
      unwatchSandbox(this.global);
      await super.teardown();
    }

    handleTestEvent({ name, test }: TestEvent, state: { readonly testTimeout: number }): void {
      if (name === "test_fn_start") jestTest.timeoutMs = test?.timeout ?? state.testTimeout;
      if (name === "test_done") jestTest.timeoutMs = undefined;
    }
  };
}
