import type { QueueStep, QueueValues, RecordedStep } from "@fieldbook/book/stages";
import type { AnyValues } from "@fieldbook/lab";
import { mapStrings } from "@fieldbook/lab/internal";
import type { Recording, SceneEvent, ScenePicture } from "@fieldbook/lab/internal";
import { setStage } from "../../drawing/scene/stage.ts";
import type { Stage } from "../../drawing/scene/stage.ts";
import { findExplanation, listFacts, quoteReadings } from "../scene/facts.ts";
import { applySliders } from "../scene/settings.ts";
import { measureQueue, simulateQueue } from "./queue-model.ts";
import type { History } from "./queue-model.ts";

/** A step as it's embedded in the page, with its experiment's ID. */
export type StepData = QueueStep | (Omit<RecordedStep, "experiment"> & { readonly experiment: string });

export type StepRun = Pick<Recording, "events" | "metrics">;

/** The picture reads arrivals this many ms before and after the time that it draws. */
export const margin = 3_000;

export const getGroups = ({ picture }: StepData) => (picture.kind === "queue" ? picture.groups : undefined);

/** Runs a step of the queue model. Its metrics cover the second half of the part that plays. */
export function runQueueStep(step: QueueStep, values: AnyValues): StepRun {
  const { from, until, seed = 1, changes = [], picture } = step;
  const history: History[number][] = [{ ...(values as QueueValues), at: 0 }];
  for (const change of changes) history.push({ ...history.at(-1)!, ...change });
  const first = (picture.kind === "queue" ? picture.chart.from : from) - margin;
  const groups = getGroups(step);
  const events = simulateQueue(history, { from: first, until: until + margin, seed, groups });
  const marks = changes.map(({ at }, index): SceneEvent => ({ kind: "mark", name: `change-${index + 1}`, at }));
  const metrics = measureQueue(events, { from: (from + until) / 2, until, groups }, step.values.timeoutMs);
  return { events: [...marks, ...events], metrics };
}

export const isScripted = ({ values: own, sliders = [] }: StepData, values: AnyValues): boolean =>
  sliders.every(({ parameter }) => values[parameter] === (own as AnyValues)[parameter]);

const fill = (template: string, numbers: AnyValues): string =>
  template
    .replaceAll("'", "’")
    .replaceAll(/\{(\w+)(?::(\d))?\}/g, (_, name: string, digits?: string) =>
      Number(numbers[name]).toLocaleString("en-US", { maximumFractionDigits: Number(digits ?? 0) }),
    );

/** Prepares a run for the player. Once a slider has moved, only the caption that's computed from the run remains. */
export function stageRun(step: StepData, values: AnyValues, { events, metrics }: StepRun, isCompact: boolean): Stage {
  const compact = step.picture.kind === "queue" ? { isCompact } : isCompact && step.docked;
  const picture = applySliders({ ...step.picture, ...compact } as ScenePicture, step.sliders ?? [], values);
  const captions = isScripted(step, values) ? step.captions : { end: step.result ?? "" };
  const shot = {
    ...step,
    // A label names the load, even if a metric has the same name.
    picture: mapStrings(picture, (template) => fill(template, values)),
    captions: mapStrings(captions, (template) => fill(template, { ...values, ...metrics })),
  };
  return setStage("fix", shot, step.clock, events);
}

/** A scripted step's run, with the text that depends on how it ends. */
export interface ExplainedStage extends Stage {
  readonly facts: AnyValues;
  /** Empty until a slider has moved. */
  readonly explanation: string;
}

export function explainRun(step: StepData, values: AnyValues, run: StepRun, isCompact: boolean): ExplainedStage {
  const stage = stageRun(step, values, run, isCompact);
  const facts = listFacts(values, run.metrics, stage);
  const found = isScripted(step, values) ? undefined : findExplanation(step.explanations ?? [], facts);
  const explanation = found ? fill(`${found.title} ${found.text}`, facts) : "";
  return { ...stage, facts, ...quoteReadings({ moments: stage.moments, explanation }, facts) };
}
