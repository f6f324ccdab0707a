import type { AnyValues } from "@fieldbook/lab";
import { encodeMoment, parseMoment } from "../scene/moment-link.ts";
import type { StepData } from "./step-run.ts";

/** Builds a link to a moment in a scripted step. Without a time, it's the still frame. `anchor` is the ID of the step's element. */
export function buildStepLink(base: string, anchor: string, step: StepData, values: AnyValues, time?: number): string {
  const moved = Object.entries(values).filter(([name, value]) => value !== (step.values as AnyValues)[name]);
  const query = new URLSearchParams({ scene: anchor, ...encodeMoment(Object.fromEntries(moved), time) });
  return new URL(`?${query.toString()}#${anchor}`, base).href;
}

/** Returns the moment that a URL links to, if it's in this step. */
export function parseStepLink(href: string, anchor: string, { sliders = [] }: StepData) {
  const query = new URL(href).searchParams;
  return query.get("scene") === anchor ? parseMoment(query, sliders) : undefined;
}
