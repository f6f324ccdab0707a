import { pluralize } from "@fieldbook/kernel/internal";
import type { SceneRecord } from "@fieldbook/lab";
import type { Landmark } from "./verdict.ts";

/** How much to show on each side of a landmark, and how long a skipped stretch appears to be, in ms. */
const margin = 20;
const skipLength = 20;

/**
 * Cuts the stretches between landmarks out of a long run, so that a cause and its effect fit in one timeline. Each cut
 * becomes a landmark that says what's missing.
 */
export function condenseRecord(
  record: SceneRecord,
  landmarks: readonly Landmark[],
): { readonly record: SceneRecord; readonly landmarks: readonly Landmark[] } {
  const times = [...landmarks.map(({ at }) => at), record.until].toSorted((a, b) => a - b);
  const from = Math.max(record.from, times[0]! - margin);
  const gaps = times
    .slice(1)
    .map((time, index) => ({ start: times[index]! + margin, end: time - margin }))
    .filter(({ start, end }) => end - start > 5 * skipLength);
  const isShown = (first: number, last: number): boolean =>
    last >= from && !gaps.some(({ start, end }) => first > start && last < end);
  const warp = (time: number): number =>
    gaps.reduce(
      (warped, { start, end }) => warped - Math.max(0, Math.min(time, end) - start) * (1 - skipLength / (end - start)),
      time,
    );
  const warpSpan = <Span extends { readonly from: number; readonly until: number }>(span: Span): Span => ({
    ...span,
    from: warp(span.from),
    until: warp(span.until),
  });
  const skips = gaps.map(({ start, end }) => ({
    at: start,
    title: `${Math.round(end - start).toLocaleString("en-US")} ms pass`,
    description: `The timeline and its clock skip this stretch, which has ${pluralize(record.calls.filter(({ at, until }) => at > start && until < end).length, "other request")}.`,
  }));
  const states = record.states.filter(({ node, at }, index) => {
    const next = record.states.find((other, position) => position > index && other.node === node);
    return isShown(at, next?.at ?? Infinity);
  });
  return {
    record: {
      ...warpSpan({ ...record, from }),
      states: states.map((state) => ({ ...state, at: warp(state.at) })),
      calls: record.calls
        .filter(({ at, until }) => isShown(at, until))
        .map((call) => ({ ...call, at: warp(call.at), until: warp(call.until) })),
      messages: record.messages
        .filter(({ sentAt, endedAt }) => isShown(sentAt, endedAt))
        .map((message) => ({ ...message, sentAt: warp(message.sentAt), endedAt: warp(message.endedAt) })),
      cuts: record.cuts.map(warpSpan),
      troubles: record.troubles.map(warpSpan),
    },
    landmarks: [...landmarks, ...skips]
      .map((landmark) => ({ ...landmark, at: warp(landmark.at) }))
      .toSorted((a, b) => a.at - b.at),
  };
}
