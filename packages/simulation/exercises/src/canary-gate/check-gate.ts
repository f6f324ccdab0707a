import { formatPercent, pluralize } from "@fieldbook/kernel/internal";
import type { SceneEvent } from "@fieldbook/lab/internal";
import type { Failure } from "../scenarios/model.ts";
import type { FailingScene } from "../verdict.ts";
import { lastMinute, outage } from "./rollout.ts";
import type { Release, Rollout, Sample } from "./rollout.ts";

/** Errors are random, so no gate is always right. */
const maxWrongRate = 0.1;
/** A release with this error rate has to be rolled back within this many minutes. */
export const severe = { rate: 0.5, minutes: 5 } as const;
const fleetSize = 18;

const formatRate = ({ errors, requests }: Sample): string => formatPercent(errors / requests, 1);

function isCorrect({ bug }: Release, { decision, checks }: Rollout): boolean {
  if (bug === undefined) return decision === "promote";
  return decision === "rollback" && (bug.rate < severe.rate || checks.length <= bug.after + severe.minutes);
}

/** Returns what happened to the release, and why. */
function explain({ bug, hasOutage = false }: Release, { decision, checks }: Rollout): [result: string, cause: string] {
  const minute = checks.length;
  const { canary, baseline } = checks.at(-1)!;
  const seen = `${pluralize(canary.errors, "error")} on the canary and ${baseline.errors} on the baseline, in ${pluralize(canary.requests, "request")} each`;
  if (decision === "wait")
    return [
      "get no decision",
      `Your gate was still waiting at minute ${lastMinute}, with ${seen}. It has to decide with the traffic that it gets.`,
    ];
  const action = `Your gate ${decision === "promote" ? "promoted" : "rolled back"} at minute ${minute}, with ${seen}.`;
  if (bug === undefined) {
    const reason =
      hasOutage && minute > outage.after
        ? "A shared dependency was failing, which raised the errors and the noise on both versions."
        : canary.errors <= baseline.errors
          ? "The canary was no worse than the baseline."
          : "Both versions are equally good, so that gap was chance. Every check is another opportunity for a false alarm.";
    return ["are rolled back", `${action} ${reason}`];
  }
  if (decision === "rollback")
    return [
      `stay up for over ${severe.minutes} minutes`,
      `${action} The canary was already failing ${formatRate(checks[0]!.canary)} of requests at minute 1. A gap that large needs no more data.`,
    ];
  const promoted = "reach every instance";
  if (minute <= bug.after)
    return [promoted, `${action} The bug only starts after minute ${bug.after}, so the canary needed more bake time.`];
  if (bug.after > 0)
    return [
      promoted,
      `${action} The bug started after minute ${bug.after}, and the healthy minutes before that diluted the totals.`,
    ];
  const isClear = canary.errors - baseline.errors > 3 * Math.sqrt(canary.errors + baseline.errors);
  return [
    promoted,
    `${action} ${isClear ? "That gap is too large to be chance, so the threshold is too loose." : "That's too few requests to rule out a bug."}`,
  ];
}

function listEvents({ bug, hasOutage = false }: Release, { decision, checks }: Rollout, until: number): SceneEvent[] {
  const decidedAt = checks.length;
  const events: SceneEvent[] = [{ kind: "mark", name: "decision", at: decidedAt }];
  const set = (of: string, at: number, value: number | string): void =>
    void events.push({ kind: "state", of, at, value, tone: "idle" });
  for (let at = 0; at < until; at += 1) {
    const isOutage = hasOutage && at >= outage.after && at < outage.until;
    const getState = (updatedAt: number): string =>
      bug && at >= updatedAt + bug.after ? "failing" : isOutage ? "outage" : at >= updatedAt ? "new" : "old";
    const fleet = getState(decision === "promote" ? decidedAt : Infinity);
    set("0/0", at, getState(decision === "rollback" && at >= decidedAt ? Infinity : 0));
    set("1/0", at, fleet);
    for (let cell = 0; cell < fleetSize; cell += 1) set(`2/${cell}`, at, fleet);
  }
  for (const [index, { canary, baseline }] of checks.entries()) {
    for (const [group, sample] of [canary, baseline].entries()) {
      set(`${group}/0/text`, index + 1, sample.errors);
      set(String(group), index + 1, formatRate(sample));
    }
  }
  if (decision !== "wait")
    events.push({ kind: "mark", name: decision === "promote" ? "pass" : "fail", of: "0", at: decidedAt });
  return events;
}

function buildScene(release: Release, rollout: Rollout): FailingScene {
  const { bug, errorRate, traffic } = release;
  const { decision, checks } = rollout;
  const { canary, baseline } = checks.at(-1)!;
  const until = Math.ceil(1.25 * (checks.length + (bug?.after ?? 0))) + 1;
  const action = { wait: "is still waiting", promote: "promotes the release", rollback: "rolls back" }[decision];
  const truth = bug
    ? `The new version really fails **${formatPercent(errorRate + bug.rate, 1)}**.`
    : "The versions are **equally good**.";
  return {
    description: "A canary, a baseline, and the other instances, above a timeline with your gate's decision.",
    picture: {
      kind: "grid",
      heading: "Numbers are the errors that your gate saw.",
      groups: [
        { label: "Canary", size: 1 },
        { label: "Baseline", size: 1 },
        { label: "The rest", size: fleetSize },
      ],
      states: {
        old: { tone: "idle", label: "on the old version" },
        new: { tone: "ok", label: "on the new version" },
        failing: { tone: "bad", label: "hitting the bug" },
        outage: { tone: "retry", label: "hit by an outage" },
      },
      trail: "groups",
      trailLabel: "Each group over time",
      contrast: [`Your gate saw **${formatRate(canary)}** against **${formatRate(baseline)}**.`, truth],
    },
    clock: { unit: "min" },
    from: 0,
    until,
    events: listEvents(release, rollout, until),
    captions: {
      start: `The canary gets the new version and ${traffic} requests per minute.`,
      decision: `**At minute ${checks.length}, your gate ${action},** after ${pluralize(canary.requests, "request")}.`,
    },
  };
}

/** Checks many rollouts of one kind of release, and explains a typical wrong decision. */
export function checkGate(release: Release, rollouts: readonly Rollout[]): Failure | undefined {
  const wrong = rollouts.filter((rollout) => !isCorrect(release, rollout));
  if (wrong.length <= maxWrongRate * rollouts.length) return undefined;
  const typical = wrong.toSorted((a, b) => a.checks.length - b.checks.length)[wrong.length >> 1]!;
  const alike = wrong.filter(({ decision }) => decision === typical.decision).length;
  const others = alike < wrong.length ? `, and your gate is wrong about ${wrong.length - alike} more` : "";
  const [result, cause] = explain(release, typical);
  return {
    message: `${alike} of ${rollouts.length} ${release.bug ? "bad" : "good"} releases ${result}${others}.`,
    cause,
    scene: buildScene(release, typical),
  };
}
