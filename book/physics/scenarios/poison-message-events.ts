import type { Recorder } from "@fieldbook/lab/internal";
import type { Tone } from "@fieldbook/lab/internal";
import { mark, state } from "../../modeling/scene-events.ts";

interface Consumer {
  readonly crashedAt: number;
  readonly upAt: number;
}

interface Topic {
  readonly consumers: readonly Consumer[];
  /** The consumers that have partitions. */
  readonly group: readonly Consumer[];
  /** The number of unprocessed records in each partition. */
  readonly backlog: readonly number[];
}

const cellSeconds = 30;
const cells = 40;
const poisonCell = 60 / cellSeconds;

/** Returns a function that records the topic after each second. Row 0 is the consumers, and the rest are partitions. */
export function createTopicRecorder(record: Recorder, rate: number) {
  const latest = new Map<string, string | number>();
  let crashes = 0;
  return (second: number, { consumers, group, backlog }: Topic): void => {
    const set = (of: string, value: string | number, tone?: Tone): void => {
      if (latest.get(of) !== value) record(state(second, of, value, tone));
      latest.set(of, value);
    };
    const toName = (consumer: Consumer): string => String.fromCodePoint(65 + consumers.indexOf(consumer));
    const offsets = backlog.map((waiting) => (second + 1) * rate - waiting);
    if (second % 60 === 59)
      set(
        "processed",
        offsets.reduce((sum, offset) => sum + offset),
      );
    if (second > cells * cellSeconds) return;
    for (const [index, consumer] of consumers.entries()) {
      set(`0/${index}`, second < consumer.upAt ? "bad" : "done");
      set(`0/${index}/text`, `${toName(consumer)} ${second < consumer.upAt ? "down" : "up"}`);
      if (consumer.crashedAt !== second) continue;
      crashes += 1;
      set("0", `**${crashes}** ${crashes === 1 ? "crash" : "crashes"}`);
      record(mark(second, index === 0 ? "crash" : "inherited"));
    }
    if (consumers.every(({ upAt }) => second < upAt)) record(mark(second, "all-down"));
    for (const [partition, offset] of offsets.entries()) {
      const row = partition + 1;
      const owner = group[partition % Math.max(1, group.length)];
      const isUp = owner !== undefined && second >= owner.upAt;
      const status = owner === undefined ? "no consumer" : `${toName(owner)} is ${isUp ? "reading" : "down"}`;
      const position = offset / rate / cellSeconds;
      set(String(row), status, isUp ? "ok" : "bad");
      set(`${row}/cursor`, Math.floor(position * 4) / 4);
      if (partition === 0 && position > poisonCell && crashes > 0 && latest.get(`1/${poisonCell}`) === "bad") {
        record(mark(second, "skipped"));
      }
      for (let cell = 0; cell < cells && cell * cellSeconds <= second; cell += 1) {
        const isPoison = partition === 0 && cell === poisonCell && position <= poisonCell;
        set(`${row}/${cell}`, isPoison ? "bad" : cell < position ? "done" : "waiting");
      }
    }
  };
}
