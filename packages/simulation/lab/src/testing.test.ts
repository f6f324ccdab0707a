import { findSystem } from "@fieldbook/systems";
import { expect, it } from "vitest";
import { SystemFailure, testSystem } from "./testing.ts";

const raft = findSystem("raft");

it("passes a system whose properties hold in all runs", () => {
  testSystem(raft, { runs: 20 });
});

it("reports the smallest failing run and the command to reproduce it", () => {
  const settings = { mutant: "half-elects" };
  const fail = (): void => testSystem(raft, { runs: 200, file: "raft.ts", settings, budget: 200 });
  expect(fail).toThrow(SystemFailure);
  expect(fail).toThrow(
    / ms {2}n\d[^]*The correct system under the same faults: holds[^]*npx --no-install fieldbook shrink raft\.ts --seed \d+ --mutant half-elects$/u,
  );
});

it("detects state that leaks between runs", () => {
  let runs = 0;
  const leaking = {
    ...raft,
    run: (...args: Parameters<typeof raft.run>) => {
      const result = raft.run(...args);
      runs += 1;
      return { ...result, run: { ...result.run, traceHash: String(runs) } };
    },
  };
  expect(() => testSystem(leaking, { runs: 2 })).toThrow("state is leaking between runs");
});
