import { call, crash, cut, scene } from "@fieldbook/engine";
import { findSentMessage, createLivenessClue, createSafetyClue } from "../clues.ts";
import type { CallContext, InspectorFactory } from "../clues.ts";
import { describeContradiction } from "../exercise.ts";
import type { Exercise } from "../exercise.ts";
import type { ExerciseContext, Received } from "../exercise-context.ts";
import { blameRead } from "../blame.ts";

/** A position in the order of writes. */
export interface Version {
  readonly counter: number;
  readonly writer: string;
}

/** A read that this server is coordinating. Any fields you add last until the read finishes. */
export interface Read {
  readonly request: Received<object>;
  phase: "query" | "store";
  /** The number of servers that have responded in this phase. */
  answers: number;
  /** The newest version seen so far, and its value. */
  version: Version;
  value: number | null;
  [field: string]: unknown;
}

export interface RegisterState {
  /** Reads in progress, by ID. */
  readonly coordinations: Map<number, Read>;
}

/** Another server's response. */
interface QueryResponse {
  readonly type: string;
  readonly version: Version;
  readonly value: number | null;
}

export interface NewThenOldCode {
  queried(state: RegisterState, response: Received<QueryResponse>, id: number, ctx: ExerciseContext): void;
  stored(state: RegisterState, response: Received<QueryResponse>, id: number, ctx: ExerciseContext): void;
}

/** Reports whether one version is newer than another. */
export const isNewer = (a: Version, b: Version): boolean =>
  a.counter > b.counter || (a.counter === b.counter && a.writer > b.writer);

/** Returns the size of a majority. */
export const majority = (ctx: { readonly nodes: readonly string[] }): number => Math.floor(ctx.nodes.length / 2) + 1;

/** Responds to the client with the read's value. */
export function finish(state: RegisterState, id: number, ctx: ExerciseContext): void {
  const read = state.coordinations.get(id);
  if (read === undefined) return;
  state.coordinations.delete(id);
  ctx.reply(read.request, { type: "read_ok", value: read.value });
}

const diagnose: InspectorFactory<NewThenOldCode> = () => {
  /** Each read's responses by sender, and the servers that acknowledged its write-back. */
  const reads = new Map<string, { readonly responses: Map<string, QueryResponse>; readonly acks: Set<string> }>();
  /** The last response that each read handled in its query phase, which is where it picks its value. */
  const choices = new Map<string, CallContext>();
  return (invocation) => {
    const { server, serverCount } = invocation;
    const [{ coordinations }, { src, body }, id] = invocation.before;
    if (!coordinations.has(id)) return undefined;
    const read = reads.get(`${server} ${id}`) ?? {
      responses: new Map<string, QueryResponse>(),
      acks: new Set<string>(),
    };
    reads.set(`${server} ${id}`, read);
    const { responses, acks } = read;
    if (invocation.handler === "stored") acks.add(src);
    else if (coordinations.get(id)!.phase === "query") {
      responses.set(src, body);
      choices.set(`${server} ${id}`, invocation);
    }
    const culprit = choices.get(`${server} ${id}`);
    const quorum = Math.floor(serverCount / 2) + 1;
    const formatCount = (count: number): string => `${count} of ${serverCount} servers`;
    const reply = findSentMessage(invocation, "read_ok");
    if (reply === undefined) {
      const count = invocation.handler === "stored" ? acks.size : responses.size;
      const isWaiting =
        invocation.sent.length === 0 && (invocation.handler === "stored" || coordinations.get(id)!.phase === "query");
      if (count < quorum || !isWaiting) return undefined;
      return createLivenessClue(
        `A read on ${server} had responses from ${formatCount(count)} in "${invocation.handler}". That's a majority, but it kept waiting.`,
      );
    }
    if (responses.size < quorum)
      return createSafetyClue(
        `A read on ${server} chose its value after hearing from only ${formatCount(responses.size)}.`,
        { culprit },
      );
    const [holder, newest] = [...responses].reduce((best, next) =>
      isNewer(next[1].version, best[1].version) ? next : best,
    );
    if (reply["value"] !== newest.value) {
      return createSafetyClue(
        `A read on ${server} received a newer version from ${holder} but returned an older value.`,
        { culprit, blame: blameRead("version", "value") },
      );
    }
    const current = [...responses].filter(([, { version }]) => !isNewer(newest.version, version));
    const holders = new Set([...acks, ...current.map(([name]) => name)]);
    if (holders.size >= quorum) return undefined;
    return createSafetyClue(
      `A read on ${server} returned a value that only ${formatCount(holders.size)} had acknowledged. The next read's majority could miss it.`,
    );
  };
};

export const newThenOld: Exercise = {
  id: "new-then-old",
  system: "quorum-register",
  chapter: "physics/consistency-models",
  title: "New, then old",
  minutes: 35,
  question:
    "Three servers replicate one value. One client reads the new value, and then the next client reads the old one. Change the read so that no client sees an older value than a previous read did.",
  describeViolation: describeContradiction,
  headlines: {
    unanswered: "a client’s {operation} never gets a response, even though a majority of servers are up.",
  },
  solved: "No read returns an older value than a previous one.",
  hints: [
    "The read queries a majority and takes the newest value. Suppose only one server has that value. Which servers might the next read query?",
    'Before it responds, the read can write the value back to a majority. `ctx.call(node, { type: "store", version, value }, "stored", id)` stores a value on a server.',
    'Sending isn’t enough, because messages can be lost. Set `read.phase` to "store" and `read.answers` to 0, then call `finish` in `stored` once a majority has acknowledged.',
  ],
  explanation:
    "The handbook’s solution always writes the value back to a majority before it responds. That’s simple, but it costs a second round trip, which a read can skip if the whole majority agrees.",
  uses: [
    {
      name: "state.coordinations",
      description: "the reads in progress. `get(id)` returns this one, with `phase`, `answers`, `version`, and `value`",
    },
    { name: "finish(state, id, ctx)", description: "responds to the client with `read.value`" },
    { name: "isNewer(a, b)", description: "compares two versions" },
    { name: "majority(ctx)", description: "the size of a majority" },
    { name: "ctx.nodes", description: "all servers, including this one" },
    {
      name: 'ctx.call(node, { type: "store", version, value }, "stored", id)',
      description: "stores a value on a server unless it has a newer one. `stored` gets the response",
    },
  ],
  handlers: ["queried", "stored"],
  responseTypes: ["read_ok"],
  testCases: [
    {
      title: "A read waits for every server",
      scene: scene(
        { nodes: 3, calm: true, answersAll: true, shown: [0, 400] },
        call(5, "c1 write n1"),
        call(60, "c2 read n1"),
        crash([50, 600], "n3"),
      ),
    },
    {
      title: "Two concurrent writes have the same counter",
      scene: scene(
        { nodes: 3, calm: true, shown: [0, 300] },
        call(5, "c1 write n1"),
        call(5, "c2 write n3"),
        call(70, "c1 read n1"),
        call(130, "c2 read n3"),
        call(190, "c1 read n1"),
        cut([0, 400], "n1 | n3"),
      ),
    },
  ],
  helpers: { finish, isNewer, majority },
  diagnose,
  /** Writes use the built-in handlers. */
  install(base, readerHandlers) {
    const replies = Object.entries(base.replies ?? {}).map(([name, handler]): [string, typeof handler] => [
      name,
      (state, response, id, ctx) => {
        const { coordinations } = state as {
          readonly coordinations: ReadonlyMap<number, { readonly writes: unknown }>;
        };
        if (coordinations.get(id)?.writes === null) readerHandlers[name]!(state, response, id, ctx);
        else handler(state, response, id, ctx);
      },
    ]);
    return { ...base, replies: Object.fromEntries(replies) };
  },
};
