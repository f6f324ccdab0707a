import type { Microseconds } from "@fieldbook/kernel";
import { formatClock, minute } from "./clock.ts";
import type { Debrief } from "./debrief.ts";
import { describeImpact } from "./debrief-text.ts";
import type { Drill } from "./drill.ts";
import type { Move } from "./moves.ts";
import { pickDrill } from "./pick-drill.ts";
import type { Progress } from "./progress.ts";
import { computeProgress } from "./progress.ts";
import type { Scores } from "./score-steps.ts";

const expected = { none: "no change", some: "an improvement", all: "a recovery" } as const;

/**
 * Formats a drill as a Markdown postmortem, using the template from the on-call chapter.
 *
 * @param belief The player's description of an assumption that turned out to be wrong.
 */
export function formatPostmortem(
  base: Drill,
  moves: readonly Move[],
  debrief: Debrief & Scores,
  belief: string,
): string {
  const drill = pickDrill(base, moves);
  const { actual, steps, explanation, headline, lasting, bestSummary } = debrief;
  const helped = steps.filter(({ effect }) => effect === "helped").map(({ at, done }) => `${done} at ${at}.`);
  return `# Postmortem: ${drill.name.replace(/\.$/, "")}

**Impact**: ${describeImpact(drill, actual)}. ${headline}

**Timeline**: ${formatMilestones(drill, debrief)}

${formatEvents(drill, computeProgress(drill, moves), debrief).join("\n")}

**What made it possible?** ${explanation.whyTonight}

**What made it last?** ${explanation.summary}

**What did we believe that wasn't true?** ${belief}

**What went well?** ${helped.join(" ")}

**Will the fix hold?** ${lasting}

**What else could we have done?** ${bestSummary}

| Action items (three at most) | Owner | Due | How we'll know it helped |
| ---------------------------- | ----- | --- | ------------------------ |
|                              |       |     |                          |
`;
}

function formatMilestones(drill: Drill, { actual, timeline, timeToMitigate }: Debrief & Scores): string {
  const formatTime = (at: Microseconds): string => formatClock(drill, at);
  const started = timeline.find(({ kind }) => kind === "fault" || kind === "traffic");
  const resolved =
    actual.over === undefined ? `not resolved by ${formatTime(drill.ends)}` : `resolved ${formatTime(actual.over)}`;
  return [
    ...(started === undefined ? [] : [`started ${started.at}`]),
    `detected ${formatTime(drill.pagedAt)}`,
    `acknowledged ${formatTime(drill.pagedAt + minute)}`,
    timeToMitigate === undefined ? "no mitigation" : `first mitigation ${formatTime(drill.pagedAt + timeToMitigate)}`,
    actual.over === drill.pagedAt ? "no outage after the page" : resolved,
  ].join(" · ");
}

function formatEvents(drill: Drill, progress: Progress, { timeline, steps }: Debrief & Scores): readonly string[] {
  const updates = progress.statusUpdates.map(({ at, status }) => ({
    time: at,
    text: `Status page: “${drill.status[status]}”`,
  }));
  const entries = timeline.map(({ time, text, step }) => {
    if (step === undefined) return { time, text };
    const { prediction } = progress.steps[step - 1]!;
    const expectation = prediction === undefined ? "" : ` We expected ${expected[prediction]}.`;
    return { time, text: `${text}.${expectation} ${steps[step - 1]!.because}` };
  });
  return [...updates, ...entries]
    .toSorted((a, b) => a.time - b.time)
    .map(({ time, text }) => `- ${formatClock(drill, time)} ${text}`);
}
