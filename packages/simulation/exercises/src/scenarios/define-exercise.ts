import { hashPlain, keyedRandom, RunningHash } from "@fieldbook/kernel";
import { capitalize } from "@fieldbook/kernel/internal";
import { defineExperiment } from "@fieldbook/lab";
import type { AnyExperiment, TimeSeriesChart } from "@fieldbook/lab";
import type { ExerciseText, ServiceExercise } from "../exercise.ts";
import { registerCode, validateHandlers } from "../with-code.ts";
import { judgeModel, runModel } from "./judge-model.ts";
import type { Failure, Model, Outcome } from "./model.ts";

const summarize = ({ solved }: ExerciseText, failure: Failure | undefined): string =>
  failure === undefined ? solved : `${capitalize(failure.message)} ${failure.cause}`;

function buildChart(text: ExerciseText, { tally: { label, times }, failure }: Outcome): TimeSeriesChart {
  const x = Array.from({ length: Math.ceil(Math.max(1, ...times) / 1_000) + 1 }, (_, second) => second);
  const values = x.map((second) => times.filter((time) => time <= second * 1_000).length);
  const panel = { title: capitalize(label), unit: "so far", series: [{ label, role: "run" as const, values }] };
  return { kind: "time-series", x, panels: [panel], spans: [], description: summarize(text, failure) };
}

const createExperiment = <Code, Scenario>(
  text: ExerciseText,
  model: Model<Code, Scenario>,
  code: Code,
): AnyExperiment =>
  defineExperiment({
    id: text.id,
    title: text.title,
    summary: "Your code in one random scenario per seed.",
    leavesOut: model.leavesOut,
    parameters: {},
    properties: { solved: { description: text.solved } },
    metrics: { cost: { ...model.cost, digits: 1 } },
    run(_, seed) {
      const { cost, decisions, failure } = runModel(model, code, model.generate(keyedRandom(seed)), seed);
      const hash = new RunningHash();
      for (const decision of decisions) hash.add(hashPlain(decision));
      const message = summarize(text, failure);
      return {
        verdicts: { solved: { verdict: failure === undefined ? "holds" : "violated", message } },
        metrics: { cost },
        traceHash: hash.digest(),
        events: decisions.length,
      };
    },
    picture: (_, seed) => buildChart(text, runModel(model, code, model.generate(keyedRandom(seed)), seed)),
  });

/** Defines an exercise that's graded in its own model, and whose failing run plays as a scene. */
export const defineExercise = <Code, Scenario>(text: ExerciseText, model: Model<Code, Scenario>): ServiceExercise => ({
  ...text,
  judge: (code, options) => judgeModel(model, validateHandlers(text, code) as Code, options),
  experiment: (code) => registerCode(code, createExperiment(text, model, validateHandlers(text, code) as Code)),
});
