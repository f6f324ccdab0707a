import { keyedRandom } from "@fieldbook/kernel";
import { importFile } from "@fieldbook/lab/node";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { canaryGate } from "../canary-gate/canary-gate.ts";
import { cleanShutdown } from "../clean-shutdown/clean-shutdown.ts";
import type { CleanShutdownCode } from "../clean-shutdown/shutdown.ts";
import { confusedDeputy } from "../confused-deputy/confused-deputy.ts";
import { loadShedding } from "../load-shedding/load-shedding.ts";
import { singleFlight } from "../single-flight/single-flight.ts";
import { tokenBucket } from "../token-bucket/token-bucket.ts";
import { findCode } from "../with-code.ts";

async function loadCode(id: string, name: string): Promise<object> {
  const exported = await importFile(fileURLToPath(new URL(`../../code/${id}/${name}.ts`, import.meta.url)));
  return findCode(Object.values(exported)[0] as object)!;
}

describe.each([loadShedding, tokenBucket, singleFlight, cleanShutdown, canaryGate, confusedDeputy])(
  "$id",
  (exercise) => {
    it("compares readers with the same solution that the page shows", async () => {
      const verdict = exercise.judge(await loadCode(exercise.id, "solution"), { runs: 5 });
      expect(verdict).toHaveProperty("comparison.message", expect.stringContaining("Both have the same"));
    });

    it("is a reproducible experiment that catches the starter code", async () => {
      const experiment = exercise.experiment(await loadCode(exercise.id, "starter"));
      const runs = Array.from({ length: 10 }, (_, seed) => experiment.run({}, seed));
      expect(runs.map(({ verdicts }) => verdicts["solved"]!.verdict)).toContain("violated");
      expect(experiment.run({}, 0)).toEqual(runs[0]);
      expect(experiment.picture({}, 0)).toHaveProperty("description", runs[0]!.verdicts["solved"]!.message);
    });
  },
);

it("accepts a shutdown exactly when its delay and deadline meet the stated requirements", () => {
  const random = keyedRandom(1);
  for (let index = 0; index < 60; index += 1) {
    const [delay, deadline] = [500 * random.below(28, 0, index), 500 * (20 + random.below(42, 1, index))];
    const code: CleanShutdownCode = {
      shutdown(state, server) {
        server.failReadiness();
        if (server.elapsed < delay) return;
        server.closePort();
        if (server.inFlight > 0 && server.elapsed < deadline) return;
        if (state["exitAt"] === undefined) server.flush();
        state["exitAt"] ??= server.elapsed + 1_000;
        if (state["exitAt"] === server.elapsed) server.exit();
      },
    };
    const isCorrect = delay >= 5_000 && delay <= 12_000 && deadline >= 15_000 && deadline < 29_000;
    expect(cleanShutdown.judge(code, { runs: 2 }).kind, `${delay} ${deadline}`).toBe(isCorrect ? "solved" : "wrong");
  }
});

let calls = 0;

it.each<[message: string, allow: (state: Record<string, number>, request: Record<string, number>) => unknown]>([
  ["returned nothing. Return true or false", () => undefined],
  ["used Date", () => Date.now() > 0],
  ["can't be async", async () => true],
  ['has no "time"; it has client, now', (_, request) => request["time"]! > 0],
  ["state.tokens is not a number", (state) => (state["tokens"]! -= 1) > 0],
  ["A global variable", () => (calls += 1) < 200],
])("reports a coding error instead of the failure it causes: %s", (message, allow) => {
  expect(tokenBucket.judge({ allow }, {})).toMatchObject({
    kind: "error",
    message: expect.stringContaining(message) as string,
  });
});
