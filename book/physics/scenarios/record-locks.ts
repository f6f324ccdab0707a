import type { MessageEvent, ProtocolEvents, Recorder } from "@fieldbook/lab/internal";
import { createTimeline } from "../../modeling/timeline-recorder.ts";
import type { TimelineRecorder } from "../../modeling/timeline-recorder.ts";

const readToken = ({ label }: MessageEvent): number => Number(/token (\d+)/.exec(label)?.[1]);

const select = (messages: readonly MessageEvent[], type: string): MessageEvent[] =>
  messages.filter(({ label }) => label.split(" ")[0] === type);

/** Counts time from the first grant, and names the workers A, B, and C in the order the lock service answers them. */
function rename(messages: readonly MessageEvent[]): MessageEvent[] {
  const zero = select(messages, "acquire_ok")[0]?.at ?? 0;
  const workers = [...new Set(messages.filter(({ from }) => from === "n1").map(({ to }) => to))];
  const getName = (node: string): string => (node === "n2" ? "storage" : ("ABC"[workers.indexOf(node)] ?? node));
  return messages.map((message) => {
    const { at, end, from, to } = message;
    return { ...message, at: at - zero, end: end - zero, from: getName(from), to: getName(to) };
  });
}

function recordLeases(timeline: TimelineRecorder, messages: MessageEvent[], term: number, isFenced: boolean): void {
  const grants = select(messages, "acquire_ok");
  for (const grant of grants) {
    const token = readToken(grant);
    const find = (type: string) => select(messages, type).find((message) => readToken(message) === token);
    const until = Math.min(find("release")?.end ?? Infinity, grant.at + term);
    timeline.bar(grant.to, [grant.at, until], isFenced ? `token #${token}|#${token}` : "holds the lock|lock");
    const landsAt = find("put")?.end ?? 0;
    if (landsAt > until) timeline.mark("expired", until, landsAt);
  }
  const waitsUntil = new Map<string, number>();
  for (const { at, to } of select(messages, "held")) {
    if (at < (waitsUntil.get(to) ?? 0)) continue;
    const until = grants.find((grant) => grant.to === to && grant.at > at)?.at ?? messages.at(-1)!.at;
    waitsUntil.set(to, until);
    timeline.bar(to, [at, until], "waits for the lock|waits", "abandoned");
    timeline.mark("wait", at);
  }
}

/** Records the leases, reads, and writes of workers that increment a counter. `n1` is the lock, and `n2` the storage. */
export function recordLocks(events: ProtocolEvents, term: number, isFenced: boolean, record: Recorder): void {
  const timeline = createTimeline(record);
  const messages = rename(events.messages);
  recordLeases(timeline, messages, term, isFenced);
  const stored = [{ at: -1_000, value: 0 }];
  const getValue = (time: number): number => stored.findLast(({ at }) => at <= time)!.value;
  timeline.value("storage", -1_000, 0);
  for (const put of select(messages, "put").toSorted((a, b) => a.end - b.end)) {
    const value = Number(put.label.split(" ")[1]);
    const isRejected = select(messages, "refused").some(({ at, to }) => at === put.end && to === put.from);
    const isStale = value <= getValue(put.end);
    const label = isRejected ? `write ${value}, old token #${readToken(put)}` : `write ${value}`;
    timeline.arrow(put.from, "storage", [put.at, put.end], { label, tone: isStale ? "bad" : "ok", isRejected });
    timeline.mark(isRejected ? "rejected" : isStale ? "overwrite" : `write-${value}`, put.end);
    if (isRejected) continue;
    stored.push({ at: put.end, value });
    for (const name of ["storage", "counter"]) timeline.value(name, put.end, value, isStale ? "bad" : undefined);
  }
  for (const { at, end, to } of select(messages, "get_ok")) {
    timeline.arrow("storage", to, [at, end], { label: `read ${getValue(at)}`, tone: "idle" });
  }
  for (const [index, { at, from }] of select(messages, "increment_ok").entries()) {
    timeline.moment(`${from}-acks`, at, "+1");
    timeline.value("acknowledged", at, index + 1);
  }
}
