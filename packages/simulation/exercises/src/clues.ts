import type { Microseconds } from "@fieldbook/kernel";
import type { MessageBody } from "./exercise-context.ts";
import type { Blame } from "./blame.ts";

/** Where and when a handler ran, and what it sent. */
export interface CallContext {
  /** The server that ran the handler, such as "n2". */
  readonly server: string;
  readonly serverCount: number;
  readonly time: Microseconds;
  readonly sent: readonly MessageBody[];
  /** Names of the timers it set. */
  readonly timers: readonly string[];
  /** The data that it changed, in order, such as "state.account". */
  readonly changes: readonly string[];
  /** Reports whether this server crashed between `time` and the call. */
  crashedSince(time: Microseconds): boolean;
}

/** One call to one of the reader's handlers, with copies of its arguments from before and after the call. */
export type HandlerCall<Code> = {
  [Name in keyof Code]: Code[Name] extends (...args: infer Args) => infer Result
    ? CallContext & { readonly handler: Name; readonly before: Args; readonly after: Args; readonly result: Result }
    : never;
}[keyof Code];

/** A decision by the reader's code that can explain a failure. */
export interface Clue {
  /** "safety" if the code did something it shouldn't have, and "liveness" if it left something undone. */
  readonly kind: "safety" | "liveness";
  /** The explanation. Names such as "n2" are expanded to "server 2". */
  readonly message: string;
  /** The call to blame. Default: the current one. */
  readonly culprit?: CallContext;
  /** Picks the line within that call. Default, and fallback: `blameEffect`. */
  readonly blame?: Blame;
  /** An earlier call that the failure makes no sense without. The timeline always shows it. */
  readonly origin?: { readonly call: CallContext; readonly title: string; readonly message: string };
  /** True if the decision is often harmless, so any other clue of the same kind takes priority. */
  readonly isWeak?: true;
}

/**
 * Creates an inspector for one failing run, which sees each handler call in order.
 *
 * Inspectors only explain failures. They never decide a verdict, so they can't fail an unusual but correct solution.
 */
export type InspectorFactory<Code> = () => (call: HandlerCall<Code>) => Clue | undefined;

type ClueDetails = Omit<Clue, "kind" | "message">;

export const createSafetyClue = (message: string, details?: ClueDetails): Clue => ({
  kind: "safety",
  message,
  ...details,
});

export const createLivenessClue = (message: string, details?: ClueDetails): Clue => ({
  kind: "liveness",
  message,
  ...details,
});

/** Returns the first message of this type that the call sent. */
export const findSentMessage = ({ sent }: CallContext, type: string): MessageBody | undefined =>
  sent.find((body) => body.type === type);
