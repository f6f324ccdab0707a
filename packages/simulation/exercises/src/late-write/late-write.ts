import { findSentMessage, createLivenessClue, createSafetyClue } from "../clues.ts";
import type { CallContext, InspectorFactory } from "../clues.ts";
import { asMessageHandlers } from "../exercise.ts";
import type { Exercise } from "../exercise.ts";
import type { ExerciseContext, Received } from "../exercise-context.ts";
import { blameChange } from "../blame.ts";

export interface StorageState {
  /** On disk, and written atomically, including any fields you add. Other fields of `state` are lost in a crash. */
  stored: {
    readonly value: number;
    /** The token of the lease that wrote the value. */
    readonly writtenBy: number;
    /** For your code to use. It starts at 0. */
    readonly highest: number;
    readonly [field: string]: unknown;
  };
  [field: string]: unknown;
}

export interface LateWriteCode {
  get(state: StorageState, message: Received<{ readonly token: number }>, ctx: ExerciseContext): void;
  put(
    state: StorageState,
    message: Received<{ readonly token: number; readonly value: number }>,
    ctx: ExerciseContext,
  ): void;
}

interface RecordedRead {
  readonly value: unknown;
  readonly invocation: CallContext;
  readonly isStored: boolean;
}

const diagnose: InspectorFactory<LateWriteCode> = () => {
  /** Reads by token. */
  const reads = new Map<number, RecordedRead>();
  const writtenTokens = new Set<number>();
  let lastWrite: { readonly worker: string; readonly token: number; readonly invocation: CallContext } | undefined;
  let highestToken = 0;
  return (invocation) => {
    const [{ stored }, { src, body }] = invocation.before;
    const { token } = body;
    const worker = `Worker ${src.slice(1)}`;
    const isChanged = JSON.stringify(stored) !== JSON.stringify(invocation.after[0].stored);
    highestToken = Math.max(highestToken, token);
    const reply = findSentMessage(invocation, `${invocation.handler}_ok`);
    if (reply === undefined && !isChanged) {
      if (token < highestToken || writtenTokens.has(token)) return undefined;
      const action = invocation.sent.length === 0 ? "didn't respond to" : "rejected";
      return createLivenessClue(
        `${worker} had the newest token (${token}), but your code ${action} its "${invocation.handler}".`,
      );
    }
    if (invocation.handler === "get") {
      reads.set(token, {
        value: reply?.["value"],
        invocation,
        isStored: isChanged || reads.get(token)?.isStored === true,
      });
      if (reply === undefined || reply["value"] === stored.value) return undefined;
      return createSafetyClue(`${worker} read ${String(reply["value"])}, but the stored value was ${stored.value}.`);
    }
    const { value } = invocation.before[1].body;
    const isDuplicate = writtenTokens.has(token);
    if (invocation.after[0].stored.value !== value || !isChanged) {
      if (isDuplicate || reply === undefined) return undefined;
      return createSafetyClue(`${worker}'s write (token ${token}) was acknowledged, but your code didn't store it.`);
    }
    const previous = lastWrite;
    lastWrite = { worker, token, invocation };
    writtenTokens.add(token);
    const read = reads.get(token);
    if (value > stored.value || previous === undefined || read === undefined) return undefined;
    if (previous.token > token) {
      const restart = invocation.crashedSince(previous.invocation.time) ? " The store restarted." : "";
      return createSafetyClue(
        `${previous.worker} wrote ${stored.value} with token ${previous.token}.${restart} ${worker}'s late write, with token ${token}, was accepted and overwrote it.`,
        {
          blame: blameChange("stored"),
          origin: {
            call: previous.invocation,
            title: "The newer write",
            message: `${previous.worker} writes with token ${previous.token}.`,
          },
        },
      );
    }
    const restart = previous.invocation.crashedSince(read.invocation.time) ? " The store restarted." : "";
    const hint = read.isStored ? "" : ` The read didn't save its token (${token}) in state.stored.`;
    return createSafetyClue(
      `${worker} read ${String(read.value)}.${restart} ${previous.worker}'s late write was accepted. ${worker} overwrote it.${hint}`,
      {
        culprit: read.isStored ? previous.invocation : read.invocation,
        blame: blameChange("stored"),
        origin: {
          call: read.invocation,
          title: "The read",
          message: `${worker} reads ${String(read.value)} with token ${token}.`,
        },
      },
    );
  };
};

export const lateWrite: Exercise = {
  id: "late-write",
  system: "lease-with-fencing",
  chapter: "physics/leases-locks-and-fencing",
  title: "The late write",
  minutes: 30,
  question:
    "Workers count payments. The lock holder reads the count from the store, adds one, and writes it back. Two customers have paid but only one payment is counted, because a write arrived after its lease had expired. Change the store so that no payment is lost.",
  describeViolation(responses) {
    const [paid = 0, counted = 0] = responses.map((response) => Number.parseInt(response, 10));
    if (counted < paid) return `${responses.join(", but only ")}.`;
    return counted > paid ? `${responses.join(", and ")}: a payment is counted twice.` : undefined;
  },
  solved: "Every payment is counted, no matter how late a write arrives.",
  hints: [
    "The lock can’t stop a message that’s already in flight, so the store has to recognize it. Which part of the message distinguishes an old lease from a new one?",
    'Use `token` as a fencing token. Remember the highest one you’ve seen, and respond to any lower one with `{ type: "refused" }`. The worker then starts over with a new lease.',
    "Fence reads too. Once a new worker has read the count, a write from the old worker would be lost. Save the token in `state.stored`, because nothing else survives a crash.",
  ],
  explanation:
    "The handbook’s store compares fencing tokens, which works for any data. Because this count only grows, a store that accepts only higher values is also correct. That’s compare-and-set.",
  uses: [
    {
      name: "state.stored",
      description:
        "`value`, `writtenBy`, and `highest`, which starts at 0. It’s on disk. Replace the whole object to update it",
    },
    { name: "message.body.token", description: "the worker’s fencing token. Each new lease has a higher one" },
    { name: "message.body.value", description: "in `put`, the new payment count" },
    { name: 'ctx.reply(message, { type: "refused" })', description: "tells the worker that its lease has expired" },
  ],
  handlers: ["get", "put"],
  responseTypes: ["get_ok", "put_ok", "refused"],
  helpers: {},
  diagnose,
  install: asMessageHandlers,
};
