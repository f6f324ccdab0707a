import { filledText } from "@fieldbook/lab";
import type { AnyValues } from "@fieldbook/lab";
import { mapStrings } from "@fieldbook/lab/internal";
import type { Recording, SceneEvent } from "@fieldbook/lab/internal";
import { setStage } from "../../drawing/scene/stage.ts";
import type { Stage } from "../../drawing/scene/stage.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { findExplanation, listFacts, quoteReadings } from "./facts.ts";
import type { SceneData, ScriptedRun, Settings } from "./scene-data.ts";
import { applySliders, getValues, isScripted } from "./settings.ts";

/** A run that's ready to play, with all the text that's shown around it. */
export interface OpenRun extends ScriptedRun {
  readonly heading: string;
  readonly setup: string;
  readonly stage: Stage;
  readonly facts: AnyValues;
}

type Fill = <Text>(templates: Text) => Text;

/** Replaces a run's scripted text with the text that holds for any values. */
function adjustRun({ live, sliders }: SceneData, run: ScriptedRun, values: AnyValues, fill: Fill): ScriptedRun {
  const picture = { ...fill(run.live.picture), contrast: undefined };
  return {
    ...run,
    values,
    from: live.from ?? run.from,
    until: live.until ?? run.until,
    still: live.until ?? run.until,
    picture: applySliders(picture, sliders, values),
    captions: fill(live.captions),
    label: uiText.scene.yourSettings,
    result: fill(live.result),
    title: "",
    text: "",
    price: fill(run.live.price),
    note: uiText.scene.run(""),
  };
}

/** Returns the time at which playback ends, which is early if the run has this mark. */
function findEnd({ from, until }: ScriptedRun, name: string | undefined, events: readonly SceneEvent[]): number {
  const mark = events.find((event) => event.kind === "mark" && event.name === name && event.at > from);
  return Math.min(mark?.at ?? until, until);
}

/** Ends playback early, without changing the speed or the picture's axis. */
function stopAt(stage: Stage, end: number): Stage {
  const { from, until, seconds, moments } = stage;
  if (end >= until) return stage;
  const played = (end - from) / (until - from);
  return { ...stage, until: end, seconds: seconds * played, moments: moments.filter(({ at }) => at <= end) };
}

/** Combines the reader's settings with their recording. Once a slider has moved, the outcome picks the explanation. */
export function openRun(data: SceneData, settings: Settings, { events, metrics: measured }: Recording): OpenRun {
  const { live, parameters, metrics } = data;
  const values = getValues(data, settings);
  const fill: Fill = (templates) =>
    mapStrings(templates, (template) => filledText(template, { parameters, values, metrics, measured }));
  const isMoved = !isScripted(data, settings);
  const scripted = data.runs[settings.run]!;
  const run = isMoved ? adjustRun(data, scripted, values, fill) : scripted;
  const step = settings.run === 0 && !isMoved ? "why" : "fix";
  const end = findEnd(run, data.stopsAt, events);
  const still = Math.min(run.still, end);
  const stage = stopAt(setStage(step, { ...run, still }, data.clock, events), end);
  const facts = listFacts(values, measured, stage);
  const explanation = isMoved ? fill(findExplanation(live.explanations, facts)) : undefined;
  const ending = explanation ? [{ at: stage.until, caption: `**${explanation.title}**` }] : [];
  const { result, title, price } = run;
  const text = explanation?.text ?? run.text;
  return {
    ...run,
    ...quoteReadings({ heading: fill(live.title), setup: fill(live.setup), result, title, text, price }, facts),
    until: stage.until,
    still,
    stage: { ...stage, moments: quoteReadings([...stage.moments, ...ending], facts) },
    facts,
  };
}
