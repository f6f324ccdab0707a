import { expect, onTestFinished, test } from "vitest";
import { judgeTest, ProgramTest, WorkFolder } from "../index.ts";
import { configureNodes, echoHandler, writeJsNode } from "../run/programs.fixture.ts";
import { echo } from "../workloads/echo.ts";

function createTest(handler: string): ProgramTest {
  const dir = new WorkFolder();
  onTestFinished(() => dir.remove());
  const request = {
    workload: "echo",
    bin: writeJsNode(handler),
    args: [],
    ...configureNodes(1),
    rate: 10,
    lasts: 500_000,
    latency: 0,
    latencyKind: "constant",
    topology: "grid",
    faults: [],
    faultInterval: 1_000_000,
    maxTxnLength: 4,
    maxWritesPerKey: 16,
    consistency: [],
  } as const;
  return new ProgramTest(echo, request, "real", dir);
}

test.each([
  ["a correct program", echoHandler, { verdict: "right", hasStory: false }],
  ["a wrong response", 'reply({ echo: "other" });', { verdict: "wrong", hasStory: true }],
])("ProgramTest and judgeTest give %s its released verdict", (_, handler, verdict) => {
  const programTest = createTest(handler);
  expect(judgeTest(programTest.run(1))).toMatchObject(verdict);
  expect(programTest.logs).toHaveLength(1);
});

test("a crash has the released kind of problem", () => {
  const tested = createTest("process.exit(3);").run(1);
  expect([tested.problem?.kind, judgeTest(tested).verdict]).toEqual(["wrong", "wrong"]);
});
