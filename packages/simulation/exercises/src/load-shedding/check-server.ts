import { formatPercent, pluralize } from "@fieldbook/kernel/internal";
import type { SceneEvent } from "@fieldbook/lab/internal";
import type { Failure } from "../scenarios/model.ts";
import { formatSeconds } from "../scenarios/time.ts";
import type { FailingScene } from "../verdict.ts";
import { duration, kinds, timeout, workers } from "./server.ts";
import type { Job, RequestKind, Traffic } from "./server.ts";

const plurals = { login: "logins", search: "searches", report: "reports" } as const;

/** A policy may leave a tenth of the capacity unused, and lose a few of the requests that fit in the rest. */
const usableCapacity = 0.9;
const requiredRate = { login: 0.95, search: 0.9, report: 0.9 } as const;

interface Explanation {
  readonly cause: string;
  /** The first request that failed for this reason. */
  readonly first: Job;
  readonly caption: string;
}

const findTypical = (jobs: readonly Job[]): Job => jobs.toSorted((a, b) => a.queued - b.queued)[jobs.length >> 1]!;

function explain(jobs: readonly Job[], kind: RequestKind, { workTime }: Traffic): Explanation {
  const select = (outcome: Job["outcome"]): Job[] => jobs.filter((job) => job.kind === kind && job.outcome === outcome);
  const [late, rejected] = [select("late"), select("rejected")];
  const name = plurals[kind];
  if (late.length > 0.05 * select("ok").length) {
    const { queued, at, start, end } = findTypical(late);
    return {
      cause: `Your code let the queue grow to ${pluralize(queued, "request")}. That's ${(start - at).toLocaleString("en-US")} ms of waiting plus ${end - start} ms of work, and clients leave after ${formatSeconds(timeout)}.`,
      first: late[0]!,
      caption: `**The queue is too long to get through in time.** Workers serve ${name} whose clients have left.`,
    };
  }
  const first = rejected[0]!;
  const { queued } = findTypical(rejected);
  const admitted = jobs.filter(({ outcome }) => outcome !== "rejected");
  const lower = admitted.filter((job) => kinds.indexOf(job.kind) > kinds.indexOf(kind) && job.at >= first.at);
  if (queued > 0 && lower.length > rejected.length / 2) {
    const rival = lower.reduce((a, b) => (b.queued > a.queued ? b : a));
    return {
      cause: `Your code rejected ${name} with ${queued} queued, but admitted ${plurals[rival.kind]} with up to ${rival.queued} queued. Less important requests took the room that ${name} needed.`,
      first,
      caption: `**A ${kind} is rejected while ${plurals[rival.kind]} still get in.**`,
    };
  }
  const idle = Math.max(0, 1 - (admitted.length * workTime) / (workers * duration));
  return {
    cause: `Your code rejected ${name} with ${queued === 0 ? "nothing" : `only ${queued}`} queued, when they'd have finished in ${formatSeconds((queued / workers + 1) * workTime)}. The workers were idle ${formatPercent(idle)} of the time.`,
    first,
    caption: `**A ${kind} is rejected, although there's time to serve it.**`,
  };
}

function buildScene(
  jobs: readonly Job[],
  kind: RequestKind,
  { workTime }: Traffic,
  { first, caption }: Explanation,
): FailingScene {
  const name = plurals[kind];
  const capacity = Math.round((workers * 1_000) / workTime);
  const toRate = (count: number): number => Math.round((count * 1_000) / duration);
  const room = jobs.reduce((longest, { queued }) => Math.max(longest, queued), workers);
  const events = jobs.map(({ at, start, end, outcome, kind: own }): SceneEvent => ({
    kind: "attempt",
    at,
    start,
    end,
    outcome,
    group: own === kind ? name : "others",
  }));
  events.push({ kind: "state", at: 0, of: "capacity", value: capacity }, { kind: "mark", at: first.at, name: "first" });
  return {
    description: "The requests that your code admitted wait in one queue for a pool of workers.",
    picture: {
      kind: "queue",
      room,
      perDot: Math.ceil(room / 600),
      workers,
      timeout,
      groups: [name, "others"],
      labels: {
        clients: "Clients",
        load: `${toRate(jobs.filter((job) => job.kind === kind).length)} ${name}/s`,
        queue: "Admitted by your code",
        workers: "Workers",
        comparison: `Wait: #. Work: **${formatSeconds(workTime)}**. Clients leave after **${formatSeconds(timeout)}**.`,
      },
      chart: {
        shows: "arrivals",
        from: 0,
        until: duration,
        step: 500,
        max: 1.3 * Math.max(1.5 * capacity, toRate(jobs.length)),
      },
    },
    clock: { unit: "ms", show: "s" },
    from: 0,
    until: duration,
    still: jobs.findLast((job) => job.kind === kind && job.outcome === first.outcome)!.at,
    events,
    captions: { start: `Blue is a ${kind}, and gray is any other request.`, first: `${caption} Blue is a ${kind}.` },
  };
}

/** Checks that each kind of request gets the capacity that the more important kinds leave. */
export function checkServer(jobs: readonly Job[], traffic: Traffic): Failure | undefined {
  const capacity = (workers * duration) / traffic.workTime;
  let taken = 0;
  for (const kind of kinds) {
    const own = jobs.filter((job) => job.kind === kind);
    const served = own.filter(({ outcome }) => outcome === "ok").length;
    if (served < Math.floor(requiredRate[kind] * Math.min(own.length, usableCapacity * capacity - taken))) {
      const fits = (capacity - taken) / own.length;
      const explanation = explain(jobs, kind, traffic);
      return {
        message: `${formatPercent(served / own.length)} of ${plurals[kind]} succeed, when there's capacity for ${fits >= 1 ? "all of them" : formatPercent(fits)}.`,
        cause: explanation.cause,
        scene: buildScene(jobs, kind, traffic, explanation),
      };
    }
    taken += own.length;
  }
  return undefined;
}
