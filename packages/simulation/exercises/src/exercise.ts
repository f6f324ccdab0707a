import type { AnyNode, Scene, Run, System } from "@fieldbook/engine";
import type { AnyExperiment, Lesson } from "@fieldbook/lab";
import type { Clue } from "./clues.ts";
import type { Headlines } from "./headlines.ts";
import type { JudgeOptions, Verdict } from "./verdict.ts";

/** The reader's handlers by name. Each takes the same arguments as the node handler that it replaces. */
export type Handlers = Readonly<Record<string, (...args: unknown[]) => void>>;

/** A variable or function available to the reader's code, with a short description. */
export interface ApiEntry {
  readonly name: string;
  readonly description: string;
}

/** A scripted test case that catches a known bug. */
export interface TestCase {
  /** A short description of the bug. */
  readonly title: string;
  readonly scene: Scene;
  /** Describes an incorrect result that doesn't violate any property, or returns `undefined`. */
  describeViolation?(run: Run): string | undefined;
}

/** An exercise's text and API. */
export interface ExerciseText {
  /** A kebab-case ID that's also the name of the reader's file. */
  readonly id: string;
  /** The ID of the chapter that it appears in. */
  readonly chapter: string;
  readonly title: string;
  readonly minutes: number;
  /** The problem statement. */
  readonly question: string;
  /** The success message: one sentence on what a correct solution guarantees. */
  readonly solved: string;
  /** Hints, from a nudge to the full answer, revealed one at a time. */
  readonly hints: readonly string[];
  /** An explanation of the reference solution and its cost. */
  readonly explanation: string;
  readonly uses: readonly ApiEntry[];
  /** Names of the handlers. */
  readonly handlers: readonly string[];
  /** The helpers that `fieldbook/exercises` exports for it, besides `exercise`. */
  readonly helpers: Readonly<Record<string, unknown>>;
}

/** An exercise in which the reader writes part of a protocol. */
export interface Exercise extends ExerciseText {
  /** The protocol's ID. */
  readonly system: string;
  /** The protocol itself, if it only exists for this exercise. */
  readonly customProtocol?: { readonly system: System; readonly lesson: Lesson };
  /** Describes a violation from the lesson's notes, such as "gets B" and "gets A". Default: the property's message. */
  describeViolation?(notes: readonly string[]): string | undefined;
  /** Describes violations for someone who has read the chapter but doesn't know the protocol's internals. */
  readonly headlines?: Headlines;
  /** The response types that the code can send, if it builds responses itself. */
  readonly responseTypes?: readonly string[];
  /** Explains a failing run in terms of what the reader's code did. See `InspectorFactory`. */
  diagnose(): (call: never) => Clue | undefined;
  /** Installs the reader's handlers in the node. */
  install(base: AnyNode, readerHandlers: Handlers): AnyNode;
  /** Extra test cases, for bugs that random runs rarely catch. */
  readonly testCases?: readonly TestCase[];
}

/** An exercise together with its protocol. */
export interface Task {
  readonly exercise: Exercise;
  readonly system: System;
  readonly lesson: Lesson;
}

/** An exercise in which the reader writes service or client code that's graded under load. */
export interface ServiceExercise extends ExerciseText {
  /**
   * Grades the code deterministically.
   *
   * @throws CodeError if a handler is missing.
   */
  judge(code: object, options: JudgeOptions): Verdict;
  /** Wraps the code in an experiment for the CLI. */
  experiment(code: object): AnyExperiment;
}

export type AnyExercise = Exercise | ServiceExercise;

/** Installs the reader's code as message handlers, which is the common case. */
export const asMessageHandlers = (base: AnyNode, readerHandlers: Handlers): AnyNode => ({
  ...base,
  on: { ...base.on, ...readerHandlers },
});

/** Describes two contradictory responses, such as "gets B" and "gets A". */
export const describeContradiction = ([first = "", second = ""]: readonly string[]): string =>
  `${first.startsWith("gets") ? "one client " : ""}${first}, and the next client ${second}.`;
