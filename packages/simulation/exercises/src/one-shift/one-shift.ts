import { call, crash, scene } from "@fieldbook/engine";
import type { AnyNode, PlannedCall } from "@fieldbook/engine";
import { findSentMessage, createLivenessClue, createSafetyClue } from "../clues.ts";
import type { InspectorFactory } from "../clues.ts";
import type { Exercise, Handlers } from "../exercise.ts";
import type { ExerciseContext, Received } from "../exercise-context.ts";
import { instrumentObject } from "../instrument.ts";
import type { Hooks } from "../instrument.ts";
import { blameChange, blameRead } from "../blame.ts";

/** A committed value, with its transaction's start and commit timestamps. */
export interface Version {
  readonly start: number;
  readonly commit: number;
  readonly value: number;
}

/** A transaction's uncommitted write. */
export interface Lock {
  /** The transaction's start timestamp, which is unique. */
  readonly start: number;
  /** The key whose lock decides the outcome of the whole transaction. */
  readonly primary: number;
  readonly value: number;
  /** When the lock expires, on this server's monotonic clock. */
  readonly until: number;
}

export interface Row {
  /** Oldest first. */
  readonly versions: readonly Version[];
  readonly lock: Lock | null;
  /** The start timestamps of transactions that were rolled back. */
  readonly rolledBack: readonly number[];
}

export interface ShardState {
  readonly config: { readonly lockFor: number };
  /** On disk. */
  readonly rows: Map<number, Row>;
  [field: string]: unknown;
}

type Read = Received<{ readonly key: number; readonly start: number }>;
type Write = Received<{
  readonly key: number;
  readonly start: number;
  readonly value: number;
  readonly primary: number;
}>;

export interface OneShiftCode {
  get(state: ShardState, message: Read, ctx: ExerciseContext): void;
  prewrite(state: ShardState, message: Write, ctx: ExerciseContext): void;
}

/** Returns this server's row for a key. */
export const rowOf = ({ rows }: ShardState, key: number): Row =>
  rows.get(key) ?? { versions: [], lock: null, rolledBack: [] };

/** Locks the key for the writing transaction. */
export function lockRow(state: ShardState, { body }: Write, ctx: ExerciseContext): void {
  const { key, start, value, primary } = body;
  const lock = { start, primary, value, until: ctx.monotonic() + state.config.lockFor };
  state.rows.set(key, { ...rowOf(state, key), lock });
}

/** The state that the built-in node needs to handle a `resolve` response. */
interface ResolverState {
  begun: number;
  readonly asked: Map<number, { readonly key: number; readonly start: number }>;
}

/** Asks the primary key's server for a lock's outcome. The response either commits or removes the lock. */
export function askAbout(state: ShardState, key: number, ctx: ExerciseContext): void {
  const { lock } = rowOf(state, key);
  if (lock === null) return;
  const resolver = state as unknown as ResolverState;
  for (const [id, lookup] of resolver.asked) if (lookup.key === key) resolver.asked.delete(id);
  resolver.begun += 1;
  resolver.asked.set(resolver.begun, { key, start: lock.start });
  // The first node is the timestamp oracle, and keys are assigned to the others round robin.
  const server = ctx.nodes[1 + (lock.primary % (ctx.nodes.length - 1))]!;
  ctx.call(server, { type: "resolve", key: lock.primary, start: lock.start }, "resolved", resolver.begun);
}

function install(base: AnyNode, readerHandlers: Handlers): AnyNode {
  const prewrite: AnyNode["on"][string] = (rawState, message, ctx) => {
    const state = rawState as ShardState;
    const { key, start } = (message as unknown as Write).body;
    const { lock, versions } = rowOf(state, key);
    const isDone = lock?.start === start || versions.some((version) => version.start === start);
    // A duplicate gets the built-in response if the reader's code responded to the original.
    const unanswered = (state["silent"] ?? []) as readonly string[];
    if (isDone && unanswered.includes(`${key} ${start}`)) return;
    if (isDone) return base.on["prewrite"]!(rawState, message, ctx);
    let hasReply = false;
    const onSend: Hooks["onSend"] = (_dest, _captureLocation, type) => (hasReply ||= type !== "resolve");
    readerHandlers["prewrite"]!(state, message, instrumentObject("ctx", ctx, { onSend }));
    if (!hasReply && rowOf(state, key).lock?.start === start) state["silent"] = [...unanswered, `${key} ${start}`];
  };
  return { ...base, on: { ...base.on, get: readerHandlers["get"]!, prewrite } };
}

/** A client's transaction: the keys it reads and the keys it writes. */
type Input = readonly [reads: readonly number[], writes: readonly number[]];

/** A transaction that reads and writes the first key, and writes no others. */
const signUp = (...args: Parameters<typeof call>): PlannedCall => ({
  ...call(...args),
  fits(input) {
    const [reads, writes] = input as Input;
    return reads.includes(0) && writes.length === 1 && writes[0] === 0;
  },
});

const diagnose: InspectorFactory<OneShiftCode> = () => (invocation) => {
  const { key, start } = invocation.before[1].body;
  const { versions, lock, rolledBack } = rowOf(invocation.before[0], key);
  const request = `On ${invocation.server}, a ${invocation.handler === "get" ? "read" : "write"} of key ${key} by the transaction that started at time ${start}`;
  const lockDescription = `the transaction that started at time ${lock?.start} held the lock`;
  const hasSentResolve = findSentMessage(invocation, "resolve") !== undefined;
  if (invocation.handler === "get") {
    const reply = findSentMessage(invocation, "get_ok");
    const mayCommitFirst = lock !== null && lock.start <= start;
    if (reply === undefined) {
      if (!mayCommitFirst)
        return createLivenessClue(`${request} got no response even though no earlier transaction held the lock.`);
      return hasSentResolve
        ? undefined
        : createLivenessClue(`${request} waited while ${lockDescription} but never called askAbout to resolve it.`);
    }
    if (mayCommitFirst) {
      return {
        ...createSafetyClue(
          `${request} returned a value while ${lockDescription}. That transaction may already have committed.`,
        ),
        isWeak: true,
      };
    }
    const value = versions.findLast(({ commit }) => commit <= start)?.value ?? 0;
    if (reply["value"] === value) return undefined;
    return createSafetyClue(
      `${request} returned ${String(reply["value"])}, but the last value committed by then was ${value}.`,
      { blame: blameRead("start") },
    );
  }
  const newer = versions.find(({ commit }) => commit > start);
  const conflict =
    (lock === null ? undefined : lockDescription) ??
    (newer && `another transaction had committed a value at time ${newer.commit}`) ??
    (rolledBack.includes(start) ? "it had already been rolled back" : undefined);
  const isLocked = rowOf(invocation.after[0], key).lock?.start === start;
  const isAccepted = findSentMessage(invocation, "prewrite_ok") !== undefined;
  if (isLocked && conflict !== undefined)
    return createSafetyClue(`${request} took the lock even though ${conflict}.`, { blame: blameChange("rows") });
  if (isAccepted)
    return isLocked ? undefined : createSafetyClue(`${request} was acknowledged without locking the key.`);
  if (findSentMessage(invocation, "conflict") === undefined)
    return createLivenessClue(`${request} was neither accepted nor rejected.`);
  if (conflict === undefined)
    return createLivenessClue(`${request} was rejected even though nothing conflicted with it.`);
  return lock === null || hasSentResolve
    ? undefined
    : createLivenessClue(`${request} was rejected while ${lockDescription} but never called askAbout to resolve it.`);
};

export const oneShift: Exercise = {
  id: "one-shift",
  system: "snapshot-isolation",
  chapter: "physics/transactions-and-sagas",
  title: "Two doctors, one shift",
  minutes: 60,
  question:
    "Doctors sign up for open shifts. Two of them see that the same shift is open, both get a confirmation, and the second signup overwrites the first. Change how this server reads and writes so that every transaction sees a consistent snapshot and no committed write is lost.",
  headlines: {
    "odd-snapshot":
      "a transaction that started at time {start} reads {read} on key {key}, even though the value at that time was {expected}.",
    "lost-update":
      "two concurrent transactions both commit key {key}, so one overwrites the other. One wrote {value} (time {start} to {commit}), and the other wrote {laterValue} (time {laterStart} to {laterCommit}).",
    "old-snapshot": "a transaction doesn’t see a write that was committed before it started.",
    "partial-commit": "a transaction was rolled back, but its write to key {committedKey} was committed anyway.",
    "lost-write": "a transaction was acknowledged, but its write to key {key} is gone.",
    "abort-after-commit": "a client is told that its transaction aborted, but it committed.",
    "commit-after-abort": "a client is told that its transaction aborted, but it committed.",
    "applied-twice": "the same write is applied twice to key {key}.",
  },
  solved: "Every transaction reads a consistent snapshot, and no committed write is lost.",
  hints: [
    "All timestamps come from one clock. A transaction reads what was committed as of its `start`. How can `prewrite` tell that another transaction has changed the value since then?",
    'The first committer wins. If a version has a `commit` after the transaction’s `start`, respond with `{ type: "conflict", key }`.',
    "A transaction may have committed while its lock is still here, because the commit message is in flight. A read that started later would miss that value. Call `askAbout` and don’t respond, and the read will be retried shortly.",
    "A write can arrive after its transaction was rolled back, and it must not lock the key again. `rolledBack` lists those transactions.",
  ],
  explanation:
    "The handbook’s solution is snapshot isolation, as in Google’s Percolator. It allows write skew: if two doctors are on call and each sees that the other is, both can sign off, because they write different keys.",
  uses: [
    { name: "rowOf(state, key)", description: "this server’s row for a key: `{ versions, lock, rolledBack }`" },
    {
      name: "versions",
      description: "the committed values, oldest first, as `{ start, commit, value }`",
    },
    {
      name: "lock",
      description:
        "`null`, or the `{ start, until }` of a transaction that has written the key and may not have committed yet. `until` is when the lock expires",
    },
    { name: "rolledBack", description: "an array with the `start` of each transaction that was rolled back here" },
    {
      name: "askAbout(state, key, ctx)",
      description: "looks up the outcome of the lock’s transaction, then commits its value or removes the lock",
    },
    { name: "lockRow(state, message, ctx)", description: "locks the key for this transaction, with its new value" },
    {
      name: 'ctx.reply(message, { type: "get_ok", key, value })',
      description: "responds to a read. A read with no response is retried shortly",
    },
    {
      name: 'ctx.reply(message, { type: "conflict", key })',
      description: "rejects the write, which aborts the transaction",
    },
  ],
  handlers: ["get", "prewrite"],
  responseTypes: ["get_ok", "prewrite_ok", "conflict"],
  helpers: { askAbout, lockRow, rowOf },
  diagnose,
  install,
  testCases: [
    {
      title: "A crashed server’s lock is never released",
      // Keys 1 and 3 are on server 3. The second client reads both and writes only key 1.
      scene: scene(
        { nodes: 3, calm: true, shown: [0, 800] },
        { ...call(20, "c1 - n2"), fits: (input) => /,3,2,\d+$/.test(String(input)) },
        { ...call(250, "c2 - n3"), fits: (input) => /^(?:1,3|3,1),1,\d+$/.test(String(input)) },
        crash([52, 2_000], "n2"),
      ),
      describeViolation: ({ history }) =>
        history[1]?.outcome === "ok"
          ? undefined
          : "a server crashes mid-transaction, and the next transaction that reads the same key is rejected.",
    },
    {
      title: "Two transactions change the same value",
      scene: scene({ nodes: 3, calm: true, shown: [0, 250] }, signUp(20, "c1 - n2"), signUp(24, "c2 - n3")),
    },
    {
      title: "A value can be changed only once",
      scene: scene({ nodes: 3, calm: true, shown: [0, 400] }, signUp(20, "c1 - n2"), signUp(150, "c2 - n3")),
      describeViolation: ({ history }) =>
        history[1]?.outcome === "ok"
          ? undefined
          : "a transaction is rejected, even though the previous write to that key finished much earlier.",
    },
  ],
};
