import type { AnyValues } from "@fieldbook/lab";
import { mapStrings } from "@fieldbook/lab/internal";
import type { Recording, RunCondition, SceneExplanation } from "@fieldbook/lab/internal";
import { count } from "../../drawing/scene/draw.ts";
import { stillWidths } from "../../drawing/scene/player-markup.ts";
import type { Stage } from "../../drawing/scene/stage.ts";

/** Returns what's known about a run: its parameters, its metrics, and its last frame's readings, as `#name`. */
export function listFacts(values: AnyValues, metrics: Recording["metrics"], { draw, until }: Stage): AnyValues {
  const readings = Object.entries(draw(until, stillWidths.wide).readings ?? {});
  return { ...values, ...metrics, ...Object.fromEntries(readings.map(([name, value]) => [`#${name}`, value])) };
}

export function matches(condition: RunCondition, facts: AnyValues): boolean {
  const read = (bound: number | string): number => (typeof bound === "number" ? bound : Number(facts[bound]));
  return Object.entries(condition).every(([name, expected]) => {
    if (typeof expected !== "object") return facts[name] === expected;
    const [min, max = Infinity] = expected;
    return read(name) >= read(min) && read(name) <= read(max);
  });
}

/** Lists the facts that a condition refers to. */
export const listNames = (condition: RunCondition): string[] =>
  Object.entries(condition).flatMap(([name, expected]) => [
    name,
    ...(typeof expected === "object" ? expected.filter((bound) => typeof bound === "string") : []),
  ]);

export const findExplanation = (explanations: readonly SceneExplanation[], facts: AnyValues) =>
  explanations.find(({ when = {} }) => matches(when, facts));

/** Replaces each `#name` with that reading. Any other `#` is ordinary text. */
export const quoteReadings = <Text>(templates: Text, facts: AnyValues): Text =>
  mapStrings(templates, (template) =>
    template.replaceAll(/#\w+(?:-\w+)*/g, (name) => {
      const value = facts[name] ?? name;
      return typeof value === "number" ? count(value) : String(value);
    }),
  );
