import type { SceneRecord } from "@fieldbook/lab";
import type { SceneClock, SceneEvent, ScenePicture, ScenePlayback } from "@fieldbook/lab/internal";

/** The judge's verdict. Line numbers refer to the reader's code. */
export type Verdict =
  | { readonly kind: "error"; readonly message: string; readonly line?: number }
  | {
      readonly kind: "wrong";
      /** One sentence on what went wrong, from the clients' point of view if possible. */
      readonly message: string;
      /** The decision by the reader's code that caused it. */
      readonly cause: string;
      /** The line to check first. */
      readonly line?: number;
      /** True if the run stopped making progress. `line` is then the last line that had any effect. */
      readonly isStalled?: true;
      readonly failingRun: FailingRun;
      readonly foundBy: FoundBy;
    }
  | {
      readonly kind: "solved";
      /** The titles of the test cases that passed. Each names a known bug. */
      readonly passedTests: readonly string[];
      readonly runs: number;
      readonly comparison: Comparison;
    };

/** The test case or random run that failed. */
export type FoundBy = { readonly testCase: number; readonly total: number } | { readonly run: number };

/** A step that a protocol's timeline has to show, such as the cause. */
export interface Landmark {
  /** In ms. */
  readonly at: number;
  readonly title: string;
  readonly description: string;
}

/** A run of the reader's code, recorded for the scene player. */
export interface FailingScene extends ScenePlayback {
  /** The picture's text alternative. */
  readonly description: string;
  readonly picture: ScenePicture;
  readonly clock: SceneClock;
  readonly events: readonly SceneEvent[];
  /** Keyed by the name of a mark, or "start". */
  readonly captions: Readonly<Record<string, string>>;
}

/** The failing run: a scene, a protocol's messages, or a service's per-second metrics. */
export type FailingRun =
  | { readonly kind: "scene"; readonly scene: FailingScene }
  | { readonly kind: "protocol"; readonly record: SceneRecord; readonly landmarks: readonly Landmark[] }
  | {
      readonly kind: "service";
      /** New requests and successful responses per second. */
      readonly requests: readonly number[];
      readonly successes: readonly number[];
      /** The incident's start and end, in seconds. */
      readonly span?: { readonly from: number; readonly to: number; readonly label: string };
      readonly steps: readonly { readonly title: string; readonly description: string }[];
    };

/** The cost of the reader's code compared with the reference solution, formatted for display. */
export interface Comparison {
  /** A summary, such as "Your solution is faster." */
  readonly message: string;
  readonly measures: readonly { readonly name: string; readonly yours: string; readonly handbook: string }[];
}

export interface JudgeOptions {
  /** The number of random runs. Default: the same number as on the site. */
  readonly runs?: number;
  /** A second evaluation of the same source, with fresh global variables. Default: the code itself. */
  readonly freshInstance?: object;
  /** Returns the line of the reader's code that threw an error, or `undefined` if it came from elsewhere. */
  lineOf?(error: Error): number | undefined;
  /** Called after every tenth random run. */
  progress?(done: number, total: number): void;
  /** Called after each event, so that a long search isn't mistaken for an infinite loop. */
  heartbeat?(): void;
}

/** Builds the verdict for an error thrown by the reader's code. */
export function toErrorVerdict(error: unknown, { lineOf }: JudgeOptions): Verdict {
  let inner = error;
  // The innermost cause is closest to the bug.
  while (inner instanceof Error && inner.cause instanceof Error) inner = inner.cause;
  const line = inner instanceof Error ? lineOf?.(inner) : undefined;
  const message = inner instanceof Error ? simplifyError(inner.message) : String(inner);
  return { kind: "error", message, line };
}

/** Builds the verdict for code that keeps state where the judge can't reset it. */
export const createGlobalStateVerdict = (stateField: string, reason: string): Verdict => ({
  kind: "error",
  message: `A global variable kept its value between runs. Store it in "${stateField}": ${reason}`,
});

/** Exceptions have no codes, so messages from JavaScript and the engine are reworded by pattern. */
const errorRewrites: readonly (readonly [pattern: RegExp, replacement: string])[] = [
  [/^.*(?:call stack size|too much recursion).*$/, "This function recurses forever"],
  [/^Cannot read properties of (undefined|null) \(reading '(.+)'\)$/, "Can't read \"$2\" of a value that's $1"],
  [
    /^.+ handler: its behavior depends on the insertion order of a Map or Set\..*$/,
    "Your code depends on the insertion order of a Map or Set, which can vary. Treat all entries the same, or sort the keys first",
  ],
  [
    /; state and messages hold JSON values, Map and Set\.$/,
    ", which can't be stored or sent. Use numbers, strings, objects, arrays, Map, and Set",
  ],
  [
    /^an error reply needs a Maelstrom `code`.*$/,
    'There\'s no message type "error". See “What your code can use” for the valid responses',
  ],
  [/^it used /, "Your code used "],
  [/^the /, "The "],
];

const simplifyError = (message: string): string =>
  errorRewrites.reduce((text, [pattern, replacement]) => text.replace(pattern, replacement), message);
