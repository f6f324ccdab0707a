import { describeStepResult, readStepResult } from "@fieldbook/content/progress";
import type { StoredWork } from "@fieldbook/content/progress";
import type { TrackData } from "./track-data.ts";

/** "4 of 7 done" */
export const formatCount = ({ steps }: TrackData, work: StoredWork): string =>
  `${steps.filter(({ keys }) => readStepResult(keys, work) !== undefined).length} of ${steps.length} done`;

/** Formats a learner's progress for a chat message or a ticket. It has exactly what a lead's table would show. */
export function formatProgressText(track: TrackData, work: StoredWork): string {
  const lines = track.steps.map((step) => {
    const result = readStepResult(step.keys, work);
    if (result === undefined) return `[ ] ${step.title}`;
    const { summary, detail } = describeStepResult(step, result);
    return `[x] ${step.title}: ${summary}${detail === undefined ? "" : ` (${detail})`}`;
  });
  return [`${track.title}: ${formatCount(track, work)} (self-reported)`, ...lines].join("\n");
}
