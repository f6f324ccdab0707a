import { keyedRandom } from "@fieldbook/kernel";
import type { AnyExperiment, ValuesOf } from "@fieldbook/lab";
import { flag, integer } from "@fieldbook/lab";
import type { Recorder } from "@fieldbook/lab/internal";
import { generateArrivals } from "../../modeling/arrivals.ts";
import { smallModel } from "../../modeling/small-model.ts";
import { createTimeline } from "../../modeling/timeline-recorder.ts";
import { withBound } from "../../modeling/with-bound.ts";

const slotCount = 8;
const duration = 3_600;
const chatTimeout = 5;

const parameters = {
  reports: integer("reports", { unit: "per minute", min: 0, max: 8, default: 4 }, "Each takes about 60 s."),
  cap: integer("slots open to reports", { min: 1, max: slotCount, default: slotCount }, "Chats can use any slot."),
  chatsFirst: flag("chats go first", false, "A free slot goes to a waiting chat before any report."),
} as const;
type Values = ValuesOf<typeof parameters>;

interface Job {
  readonly isReport: boolean;
  readonly at: number;
  readonly work: number;
  /** Missing if a chat timed out in the queue. */
  served?: { readonly start: number; readonly slot: number };
}

function generateJobs(seed: number, isReport: boolean, gap: number, meanWork: number): Job[] {
  const random = keyedRandom(seed);
  const source = Number(isReport);
  return generateArrivals(random, source, gap, duration).map((at, index) => ({
    isReport,
    at,
    work: meanWork * (0.5 + random.unit(2, source, index)),
  }));
}

/** Starts whichever job can start next, until none are left. */
function serve(chats: readonly Job[], reports: readonly Job[], { cap, chatsFirst }: Values): void {
  const freeAt = Array.from({ length: slotCount }, () => 0);
  const findStart = (job: Job | undefined, slots: number): number =>
    Math.max(job?.at ?? Infinity, Math.min(...freeAt.slice(0, slots)));
  let [nextChat, nextReport] = [0, 0];
  while (nextChat < chats.length || nextReport < reports.length) {
    const [chat, report] = [chats[nextChat], reports[nextReport]];
    const [chatStart, reportStart] = [findStart(chat, slotCount), findStart(report, cap)];
    const isChat = chatStart === reportStart ? chatsFirst || chat!.at < report!.at : chatStart < reportStart;
    const job = isChat ? chats[nextChat++]! : reports[nextReport++]!;
    const start = Math.min(chatStart, reportStart);
    if (isChat && start > job.at + chatTimeout) continue;
    const isFree = (time: number): boolean => time <= start;
    const slot = isChat ? freeAt.findLastIndex(isFree) : freeAt.findIndex(isFree);
    freeAt[slot] = start + job.work;
    job.served = { start, slot };
  }
}

function recordJobs(record: Recorder, jobs: readonly Job[]): void {
  const timeline = createTimeline(record);
  const changes: [at: number, change: number][] = [];
  for (const { isReport, at, work, served } of jobs) {
    const name = isReport ? "report" : "chat";
    const waitsUntil = served?.start ?? at + chatTimeout;
    if (waitsUntil > at) record({ kind: "mark", name: "queued", of: name, at, until: waitsUntil });
    if (served === undefined) {
      timeline.mark("timeout", at + chatTimeout);
      continue;
    }
    const { start, slot } = served;
    record({ kind: "mark", name, of: `${name}-${slot}`, at: start, until: start + work });
    if (!isReport) continue;
    changes.push([start, 1], [start + work, -1]);
    if (start > at + chatTimeout) timeline.mark("report-waits", at);
  }
  let held = 0;
  for (const [at, change] of changes.toSorted((a, b) => a[0] - b[0])) {
    held += change;
    timeline.mark(`held-${held}`, at);
  }
}

const oneServer = smallModel({
  id: "model-slots",
  title: "Chats and reports on one model server",
  summary:
    "A server generates eight responses at a time, for an hour. A chat arrives every second on average, takes 1 to " +
    "3 s, and times out if it waits 5 s to start. A report takes 30 to 90 s and waits as long as it has to.",
  leavesOut: "Memory, preemption, and the way a larger batch slows every response in it.",
  parameters,
  metrics: {
    timedOut: { label: "chats that time out", unit: "%", digits: 1 },
    reportWait: { label: "wait for a report", unit: "s", digits: 0 },
  },
  chart: { metric: "timedOut", parameter: "reports", at: [0, 1, 2, 3, 4, 5, 6] },
  measure(values, seed, record) {
    const chats = generateJobs(seed, false, 1, 2);
    const reports = generateJobs(seed, true, 60 / values.reports, 60);
    serve(chats, reports, values);
    if (record) recordJobs(record, [...chats, ...reports]);
    return {
      timedOut: (100 * chats.filter(({ served }) => served === undefined).length) / chats.length,
      reportWait: reports.reduce((sum, { at, served }) => sum + served!.start - at, 0) / Math.max(1, reports.length),
    };
  },
});

/** Short and long generations that compete for a server's slots. */
export const modelSlots: AnyExperiment = withBound(oneServer, "responsive", {
  description: "At most 1% of chats time out.",
  metric: "timedOut",
  atMost: 1,
});
