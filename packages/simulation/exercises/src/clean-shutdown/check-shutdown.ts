import { capitalize, pluralize } from "@fieldbook/kernel/internal";
import type { SceneEvent, Tone } from "@fieldbook/lab/internal";
import type { Failure } from "../scenarios/model.ts";
import { formatSeconds } from "../scenarios/time.ts";
import type { FailingScene } from "../verdict.ts";
import { flushTime, killAt, maxLag, startAt } from "./shutdown.ts";
import type { ShutdownRun } from "./shutdown.ts";

/** How long a server may stay up once the longest lag is over and its requests have finished, in ms. */
const maxIdle = 8_000;

/** A failure, and the period to shade in its scene. */
interface Finding extends Omit<Failure, "scene"> {
  readonly shade: readonly [from: number, until: number, label: string];
}

const findLastResponse = ({ accepted, endedAt }: ShutdownRun): number =>
  Math.max(0, ...accepted.map(({ end }) => end).filter((end) => end <= endedAt));

function checkRefusals({ refused, actions, closedAt, removedAt }: ShutdownRun): Finding | undefined {
  if (refused.length === 0) return undefined;
  const { failReadiness, closePort, exit } = actions;
  const action = closePort ? "Your code closed the port" : exit ? "Your code exited" : "The server was killed";
  const warning = closedAt - (failReadiness?.at ?? Infinity);
  return {
    message: `${pluralize(refused.length, "request gets", "requests get")} “connection refused.”`,
    cause:
      warning < 0
        ? `${action} at ${formatSeconds(closedAt)} without failing readiness first, so the load balancer had no warning.`
        : `${action} ${warning === 0 ? "right" : formatSeconds(warning)} after failing readiness, but the load balancer took ${formatSeconds(removedAt - failReadiness!.at)} to stop sending.`,
    location: (closePort ?? exit)?.location,
    shade: [closedAt, removedAt, "Closed, but the balancer doesn’t know yet|Balancer doesn’t know yet"],
  };
}

/** Code that waits for an empty log never exits if it stopped flushing too soon, so the log can be the real cause. */
function explainMissingExit(run: ShutdownRun): string {
  const lastResponse = findLastResponse(run);
  const lastFlush = run.flushes.at(-1);
  const finished = `The last request finished at ${formatSeconds(lastResponse)}`;
  if (lastFlush === undefined) return `Your code never called flush or exit. ${finished}.`;
  if (lastFlush >= lastResponse) return `Your code called flush, but never exit. ${finished}.`;
  return `${finished}, after your last flush at ${formatSeconds(lastFlush)}. Its log record stayed unflushed, and your code never called exit.`;
}

function checkExit(run: ShutdownRun): Finding | undefined {
  const {
    accepted,
    endedAt,
    lostRecords,
    flushes,
    actions: { exit },
  } = run;
  const lastResponse = findLastResponse(run);
  const hasHung = accepted.some(({ end }) => end === Infinity);
  if (exit === undefined) {
    return {
      message: `the server is killed after ${formatSeconds(killAt)}${lostRecords > 0 ? ` and loses ${pluralize(lostRecords, "log record")}` : ""}.`,
      cause: hasHung
        ? "One request hung, and your code waited too long for it. Draining needs a deadline that leaves time to flush."
        : explainMissingExit(run),
      shade: [lastResponse, killAt, "Waiting until SIGKILL"],
    };
  }
  const { location } = exit;
  const exited = `Your code exited at ${formatSeconds(endedAt)}`;
  const cut = accepted.filter(({ end }) => end > endedAt && end < Infinity);
  if (cut.length > 0) {
    const { at: arrivedAt, end: needed } = cut.reduce((a, b) => (b.end > a.end ? b : a));
    return {
      message: `${pluralize(cut.length, "request is", "requests are")} cut off halfway.`,
      cause: `${exited} with work in flight. A request that arrived at ${formatSeconds(arrivedAt)} needed another ${(needed - endedAt).toLocaleString("en-US")} ms.`,
      location,
      shade: [endedAt, needed, "Unfinished work"],
    };
  }
  if (lostRecords > 0) {
    const covering = flushes.find((at) => at >= lastResponse);
    const message = `${pluralize(lostRecords, "log record is", "log records are")} lost.`;
    if (covering !== undefined) {
      const cause = `${exited}, before the flush had finished. It takes ${formatSeconds(flushTime)}.`;
      return { message, cause, location, shade: [endedAt, covering + flushTime, "Flush unfinished"] };
    }
    const last = flushes.at(-1);
    const cause =
      last === undefined
        ? `${exited} without flushing the log.`
        : `Your code last flushed at ${formatSeconds(last)}, but requests kept adding records until ${formatSeconds(lastResponse)}.`;
    return { message, cause, location, shade: [last ?? startAt, endedAt, "Records only in memory"] };
  }
  if (hasHung || endedAt <= Math.max(maxLag, lastResponse) + maxIdle) return undefined;
  return {
    message: `the server sits idle for ${formatSeconds(endedAt - lastResponse)}, which slows every deployment.`,
    cause: `${exited}, although the last request finished at ${formatSeconds(lastResponse)}. Watch the requests in flight instead of waiting for the worst case.`,
    location,
    shade: [lastResponse, endedAt, "Nothing to do"],
  };
}

function listEvents(run: ShutdownRun): SceneEvent[] {
  const { actions, accepted, refused, flushes, removedAt, closedAt, endedAt, lostRecords } = run;
  const events: SceneEvent[] = [];
  const set = (of: string, at: number, value: number | string, tone: Tone): void =>
    void events.push({ kind: "state", of, at, value, tone });
  const bar = (of: string, at: number, until: number, label: string, isCut: boolean): void =>
    void events.push({ kind: "mark", name: of, of, at, until, label, tone: isCut ? "bad" : "ok" });
  set("balancer", startAt, "sends requests here|sends", "ok");
  set("balancer", removedAt, "has stopped|stopped", "idle");
  set("server", startAt, "ready", "ok");
  const unreadyAt = actions.failReadiness?.at ?? Infinity;
  if (unreadyAt < closedAt) set("server", unreadyAt, "not ready, still serving|not ready", "retry");
  set("server", closedAt, "port closed|closed", "idle");
  set("server", endedAt, actions.exit ? "exited" : "killed", actions.exit ? "idle" : "bad");
  const wire = { kind: "message", from: "balancer", to: "server", label: "" } as const;
  for (const { at } of refused) events.push({ ...wire, at, end: at, tone: "bad", isRejected: true });
  for (const { at, end } of accepted) {
    events.push({ ...wire, at, end: at });
    bar("work", at, Math.min(end, endedAt), end === Infinity ? "hung request" : "slow request", end > endedAt);
  }
  // Overlapping flushes are one bar.
  for (const [index, at] of flushes.entries()) {
    if (at - (flushes[index - 1] ?? -Infinity) <= flushTime) continue;
    const last = flushes.find((time, next) => time >= at && (flushes[next + 1] ?? Infinity) - time > flushTime)!;
    bar("log", at, Math.min(last + flushTime, endedAt), "flush", lostRecords > 0 && last + flushTime > endedAt);
  }
  const failures = [...refused.map(({ at }) => at), ...accepted.filter(({ end }) => end > endedAt).map(() => endedAt)];
  for (const [index, at] of failures.toSorted((a, b) => a - b).entries()) set("failed", at, index + 1, "bad");
  if (lostRecords > 0) set("lost", endedAt, lostRecords, "bad");
  return events;
}

const buildScene = (run: ShutdownRun, { message, shade: [at, until, label] }: Finding): FailingScene => ({
  description: "A load balancer sends requests to a server while your code shuts it down.",
  picture: {
    kind: "timeline",
    axis: 276,
    lanes: [
      { id: "balancer", label: "Load balancer", y: 62, shape: "values" },
      { id: "server", label: "Your server", y: 148, shape: "values" },
      { id: "work", label: "In flight", y: 202 },
      { id: "log", label: "Log", y: 250 },
    ],
    shades: { cause: label },
    tally: [
      { of: "failed", label: "Failed requests" },
      { of: "lost", label: "Lost log records" },
    ],
  },
  clock: { unit: "ms", show: "s" },
  from: startAt,
  until: 1.15 * Math.max(until, run.removedAt, run.endedAt) + 500,
  events: [...listEvents(run), { kind: "mark", name: "cause", at, until }, { kind: "mark", name: "result", at: until }],
  captions: {
    start: "Each line is a request. SIGTERM arrives at 0 s.",
    result: `**${capitalize(message)}** SIGTERM arrived at 0 s.`,
  },
});

/** Checks that the server stops promptly without losing a request or a log record. */
export function checkShutdown(run: ShutdownRun): Failure | undefined {
  const finding = checkRefusals(run) ?? checkExit(run);
  return finding && { ...finding, scene: buildScene(run, finding) };
}
