import { expect, it } from "vitest";
import type { Attempt } from "../backend.ts";
import type { Alarm } from "../checks/alarm.ts";
import { createStep } from "../checks/runs.fixture.ts";
import type { Case } from "./case.ts";
import { createContext } from "./context.ts";
import { Findings } from "./findings.ts";

const lost: Alarm = { check: "lost", summary: "", detail: "(a)" };
const item = { step: createStep("POST /a"), when: "x", hasTrap: true } as Case;

/** A service that raises some alarms when it's reused, and others after a fresh start. */
const createService = (warm: Alarm[], fresh: Alarm[], wasSprung = true) => ({
  context: createContext({ steps: [] }, [], new Set()),
  close: async () => {},
  attempt: async <Value>(_script: unknown, isFresh = false): Promise<Attempt<Value>> => ({
    value: (async () => (isFresh ? fresh : warm)) as Value,
    isWarm: !isFresh,
    wasSprung,
    crash: undefined,
    problem: undefined,
    log: "",
    drawDiagram: () => "",
  }),
});

it("only counts a new finding if a fresh service repeats it", async () => {
  const findings = new Findings();
  await findings.tryCase(createService([lost], []), "1.1", item);
  expect(findings.list()).toEqual([]);
  await findings.tryCase(createService([lost], [lost]), "1.2", item);
  expect(findings.list()).toMatchObject([{ key: "lost POST /a (a)", causes: [{ case: "1.2" }] }]);
});

it("fails a finding if any of its causes does, and shows that cause first", async () => {
  const findings = new Findings();
  for (const [index, needsReview] of [true, false, true].entries()) {
    const alarms = [{ ...lost, needsReview }];
    await findings.tryCase(createService(alarms, alarms), `1.${index}`, item);
  }
  expect(findings.list()).toMatchObject([
    { needsReview: false, causes: [{ case: "1.1" }, { case: "1.0" }, { case: "1.2" }] },
  ]);
});

it("has no verdict if the fault never happened", async () => {
  await expect(new Findings().tryCase(createService([], [], false), "1.1", item)).rejects.toThrow("got no fault");
});
