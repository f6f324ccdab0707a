import type { QueueStep } from "@fieldbook/book/stages";
import { clamp } from "../../drawing/scene/draw.ts";
import { encodeMoment, parseMoment } from "../scene/moment-link.ts";
import { Challenge } from "./challenge.ts";

/** Keeps a link from tying up the page. */
const maxChanges = 1_000;

/** An attempt at a hands-on step, at one point in time. */
export interface Attempt {
  readonly challenge: Challenge;
  readonly time: number;
}

/**
 * Builds a link to a hands-on step. Without an attempt, it opens at the start, whatever the recipient has played.
 *
 * Each change is its time and then every slider's value, so `play=2250_20_80~9000_100_80` has two changes.
 */
export function buildAttemptLink(base: string, anchor: string, { sliders = [] }: QueueStep, attempt?: Attempt): string {
  const play = attempt?.challenge.changes
    .map(({ at, values }) => [at, ...sliders.map(({ parameter }) => values[parameter])].join("_"))
    .join("~");
  const query = new URLSearchParams({ scene: anchor, ...(attempt && { ...encodeMoment({}, attempt.time), play }) });
  return new URL(`?${query.toString().replaceAll("%7E", "~")}#${anchor}`, base).href;
}

/** Replays the attempt that a URL links to, if it has one for this step. Invalid changes are skipped. */
export function replayAttemptLink(href: string, anchor: string, step: QueueStep): Attempt | undefined {
  const query = new URL(href).searchParams;
  const { sliders = [], from, until } = step;
  const linkedTime = parseMoment(query, []).time;
  if (query.get("scene") !== anchor || linkedTime === undefined) return undefined;
  const time = clamp(linkedTime, from, until);
  const challenge = new Challenge(step);
  for (const change of (query.get("play") ?? "").split("~", maxChanges)) {
    const [at = "", ...values] = change.split("_");
    if (!(Number(at) > 0)) continue;
    const fields = sliders.map(({ parameter }, index) => [`set.${parameter}`, values[index] ?? ""]);
    // The reader made each change just before it took effect.
    challenge.advance(Math.min(Number(at) - 1, time));
    challenge.change(parseMoment(new URLSearchParams(fields), sliders).changes, Number(at));
  }
  challenge.advance(time);
  return { challenge, time };
}
