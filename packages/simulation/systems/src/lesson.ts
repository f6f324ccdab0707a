import type { Body, Scene, SystemRun, TimedOperation } from "@fieldbook/engine";
import { milliseconds } from "@fieldbook/kernel";
import type { Microseconds } from "@fieldbook/kernel";

/** A small box with a letter, such as a log entry. */
export interface ItemView {
  /** One or two characters, or "" if the item carries no client value. */
  readonly text: string;
  readonly tone?: number;
  /** Uncommitted, and drawn dashed. */
  readonly open?: boolean;
}

/** A node's appearance at one point in time. */
export interface NodeView {
  /** A short label, such as "leader, term 2". */
  readonly description?: string;
  /** The color index: a term, epoch, or side. 0 or undefined is gray. Also show the number as text somewhere. */
  readonly tone?: number;
  /** Whether the node is the leader. Drawn filled. */
  readonly leads?: boolean;
  /** Whether the node is waiting for others. Drawn with a dashed border. */
  readonly waits?: boolean;
  readonly items?: readonly ItemView[];
}

/** A message's appearance in flight. Messages without one are drawn as dots. */
export interface MessageView {
  readonly text: string;
  readonly tone?: number;
  /** Draws the message as the item it carries. */
  readonly item?: boolean;
}

/** The labels for a client's request and its response. */
export interface CallView {
  /** "writes A" */
  readonly asks: string;
  /** "A is acked", "no reply" */
  readonly told: string;
  /** Short forms for the node's lane, one or two characters each: "A", then "✓". */
  readonly marks: readonly [asks: string, told: string];
}

/** Pure functions that map node states, messages, and client operations to their appearance. */
export interface LessonViews<State, Message extends Body> {
  node(state: State, node: number): NodeView;
  message(body: Message): MessageView | undefined;
  call(operation: TimedOperation): CallView;
}

export interface LessonStep {
  readonly at: Microseconds;
  readonly title: string;
  /** Two sentences. */
  readonly description: string;
}

/** A bug and its impact on a client. What the client saw comes from the run. */
export interface LessonBug {
  /** The mutant's ID. */
  readonly mutant: string;
  /** The ID of the violated property, which must be visible to clients or operators. */
  readonly property: string;
  /** A short name for the bug. */
  readonly title: string;
  /** The impact, in one sentence. */
  readonly impact: string;
  /** A two-sentence summary of the run. */
  readonly description: string;
  /** A real occurrence of the bug. Only cite sources you've read. */
  readonly seen?: { readonly description: string; readonly url: string };
  readonly scene: Scene;
}

/** A label shown next to a node when the scene ends: a response to a client, or the damage that followed. */
export type ViolationNote = { readonly description: string } & (
  | {
      /** The node, by its index. */
      readonly node: number;
      /** The noun for the node when the note appears on its own: "bank" for "bank 2 commits A". */
      readonly who?: string;
    }
  | { /** The history index of the operation that got this response. */ readonly answer: number }
  | { /** The history index of the operation that the note is about. */ readonly effect: number }
);

/** Formats a note for display outside the figure. */
export const inWords = (note: ViolationNote): string =>
  "who" in note ? `${note.who} ${note.node + 1} ${note.description}` : note.description;

/** A walkthrough of one recorded run of a protocol, followed by its bugs. */
export interface Lesson {
  readonly system: string;
  /** A one-sentence summary of the protocol. */
  readonly intro: string;
  /** Explains how to read the figure, if that isn't obvious. */
  readonly legend?: string;
  readonly scene: Scene;
  readonly steps: readonly LessonStep[];
  readonly mistakes: readonly LessonBug[];
  looks(history: readonly TimedOperation[]): LessonViews<unknown, Body>;
  /**
   * Returns the notes for a run with a violation. The last note says what's wrong. Defaults to the conflicting
   * responses.
   */
  notes?(result: SystemRun): readonly ViolationNote[];
}

/** A lesson as authored: `looks` is typed for its system, and step times are in milliseconds. */
interface LessonDefinition<State, Message extends Body> extends Omit<Lesson, "looks"> {
  looks(history: readonly TimedOperation[]): LessonViews<State, Message>;
}

export const defineLesson = <State, Message extends Body>(lesson: LessonDefinition<State, Message>): Lesson => {
  // Safe because the run uses this system's nodes, whose states and messages have these types.
  const { steps, ...rest }: Lesson = lesson;
  return { ...rest, steps: steps.map((step) => ({ ...step, at: milliseconds(step.at) })) };
};
