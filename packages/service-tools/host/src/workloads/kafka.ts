import type { Completion, OperationDraws } from "@fieldbook/engine";
import type { AnyBody, Call, TestSettings, Turn, Workload } from "../workload.ts";
import { committedOffsetsSkipNothing, offsetsByKey } from "./committed-offsets.ts";
import { integer, readAnswer, withSchemaCheck } from "./responses.ts";
import { isEmpty, pollResults, asPollResults } from "./poll-results.ts";
import type { PollResult } from "./poll-results.ts";
import { buildLogProperties } from "./log-properties.ts";

const defaultKeys = 10;

/** Tracks the next offset that each client will poll from each log. */
class ConsumerOffsets {
  readonly #next = new Map<string, number>();
  readonly #rewound = new Set<number>();
  /** Logs that are known to have a message. A node may reject a poll of any other log. */
  readonly #nonEmpty = new Set<string>();

  get(client: number, key: string): number {
    return this.#next.get(`${client} ${key}`) ?? 0;
  }

  markNonEmpty(key: string): void {
    this.#nonEmpty.add(key);
  }

  advance(client: number, results: readonly PollResult[]): void {
    for (const [key, messages] of results) {
      if (messages.length > 0) this.markNonEmpty(key);
      const after = messages.reduce((next, [offset]) => Math.max(next, offset + 1), this.get(client, key));
      this.#next.set(`${client} ${key}`, after);
    }
  }

  /** Rewinds a client for its final polls, the first time it's called, and returns the keys to poll. */
  rewind(client: number): readonly string[] {
    const keys = [...this.#nonEmpty];
    if (!this.#rewound.has(client)) for (const key of keys) this.#next.delete(`${client} ${key}`);
    this.#rewound.add(client);
    return keys;
  }
}

/** The keys in use for request `k`. Each key is retired after about `maxWritesPerKey` messages. */
function listActiveKeys(
  { keyCount = defaultKeys, maxWritesPerKey, clients }: TestSettings,
  k: number,
): readonly string[] {
  const generation = Math.floor((k * clients) / 2 / (keyCount * maxWritesPerKey));
  return Array.from({ length: keyCount }, (_, index) => String(generation * keyCount + index));
}

const poll = (keys: readonly string[], from: (key: string) => number): Call => {
  const offsets = keys.map((key) => [key, from(key)] as const);
  return { f: "poll", input: offsets, body: { type: "poll", offsets: Object.fromEntries(offsets) } };
};

function generateCall(
  settings: TestSettings,
  { client, k }: Turn,
  draws: OperationDraws,
  next: (key: string) => number,
): Call {
  const keys = listActiveKeys(settings, k);
  const kind = draws.below(16, 0);
  if (kind < 8) {
    const key = keys[draws.below(keys.length, 1)]!;
    const msg = k * settings.clients + client;
    return { f: "send", key, input: msg, body: { type: "send", key, msg } };
  }
  if (kind === 8) {
    return { f: "list_committed_offsets", input: keys, body: { type: "list_committed_offsets", keys } };
  }
  const consumedKeys = keys.filter((key) => next(key) > 0);
  if (kind < 11 && consumedKeys.length > 0) {
    const offsets = consumedKeys.map((key) => [key, next(key) - 1] as const);
    const body = { type: "commit_offsets", offsets: Object.fromEntries(offsets) };
    return { f: "commit_offsets", input: offsets, body };
  }
  return poll(keys, kind === 11 ? () => 0 : next);
}

function complete({ f }: Call, reply: AnyBody): Completion {
  if (f === "send") return readAnswer(reply, "send_ok", "offset", integer);
  if (f === "poll") return readAnswer(reply, "poll_ok", "msgs", pollResults);
  if (f === "commit_offsets") return readAnswer(reply, "commit_offsets_ok");
  return readAnswer(reply, "list_committed_offsets_ok", "offsets", offsetsByKey);
}

/** @param offsetsByClient The consumer offsets for one run. */
const createKafkaWorkload = (offsetsByClient: ConsumerOffsets): Workload => ({
  name: "kafka",
  description: "clients append to logs and poll them, and no message is lost, duplicated, or skipped",
  forOneRun: () => createKafkaWorkload(new ConsumerOffsets()),
  call: (settings, turn, draws) => generateCall(settings, turn, draws, (key) => offsetsByClient.get(turn.client, key)),
  lastCall: (_settings, client) => poll(offsetsByClient.rewind(client), (key) => offsetsByClient.get(client, key)),
  complete(call, reply, client) {
    const completion = complete(call, reply);
    if (completion.outcome !== "ok") return completion;
    if (call.f === "send") offsetsByClient.markNonEmpty(call.key as string);
    if (call.f === "poll") offsetsByClient.advance(client, asPollResults(completion.output));
    return completion;
  },
  isLastAnswer: ({ msgs }) => isEmpty(asPollResults(pollResults.read(msgs))),
  properties: (settings) =>
    withSchemaCheck(settings, [...buildLogProperties(settings), committedOffsetsSkipNothing(settings)]),
});

export const kafka = createKafkaWorkload(new ConsumerOffsets());
