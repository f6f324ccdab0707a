import vm from "node:vm";
import { expect, it, onTestFinished } from "vitest";
import type * as Api from "../index.ts";
import { extendEnvironment } from "./environment.ts";

/** A sandbox like Jest's: a new context that borrows Node's timers. */
class Sandbox {
  readonly #context = vm.createContext({ setTimeout, process: { env: { NAME: "test" } } });
  readonly global = vm.runInContext("this", this.#context) as typeof globalThis;
  getVmContext = (): vm.Context => this.#context;
  exportConditions(): string[] {
    return ["node"];
  }
  async setup(): Promise<void> {}
  async teardown(): Promise<void> {}
}

async function setUp() {
  const environment = new (extendEnvironment(Sandbox))();
  await environment.setup();
  onTestFinished(() => environment.teardown());
  const { simulate } = Reflect.get(environment.global, Symbol.for("fieldbook.sim")) as typeof Api;
  const evaluate = (code: string): unknown => vm.runInContext(code, environment.getVmContext()!);
  return { environment, simulate, evaluate };
}

it("gives function hosts their own environment and output, and reports their errors", async () => {
  const { simulate, evaluate } = await setUp();
  const test: Api.SimTest = async (sim) => {
    await sim.host("app", () => evaluate("console.log(process.env.NAME)"), { env: { NAME: "app" } });
    expect([sim.logs("app"), evaluate("process.env.NAME")]).toEqual(["app\n", "test"]);
    evaluate('throw new Error("lost", { cause: new Error("reset") })');
  };
  await expect(simulate(test)).rejects.toThrow(/^lost \(reset\)/);
});

it("has no verdict if function hosts share one of the sandbox's globals", async () => {
  const { simulate, evaluate } = await setUp();
  const test: Api.SimTest = async (sim) => {
    for (const name of ["a", "b"]) await sim.host(name, () => evaluate("globalThis.cache ??= {}"));
  };
  await expect(simulate(test)).rejects.toThrow("No verdict: b used globalThis.cache");
});

it("gives a sandbox the simulator, its clock, its random numbers, and the test's timeout", async () => {
  const { environment, simulate, evaluate } = await setUp();
  const seen = new Set<unknown>();
  const test = () => seen.add(evaluate("`${Date.now()} ${Math.random()}`"));
  await simulate(test, { seeds: 0, quiet: true });
  expect([...seen]).toEqual([expect.stringMatching(/^2000000000000 0\./)]);

  environment.handleTestEvent({ name: "test_fn_start" }, { testTimeout: 1 });
  const result = simulate(test, { seeds: 100_000, quiet: true }).then(({ text }) => text, String);
  environment.handleTestEvent({ name: "test_done" }, { testTimeout: 1 });
  expect(await result).toContain("The 1 ms budget");

  Reflect.set(
    environment.global,
    "setTimeout",
    Object.assign(() => {}, { clock: {} }),
  );
  await expect(simulate(test)).rejects.toThrow("fake timers are on");
});
