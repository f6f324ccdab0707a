import type { ExportFormat, Fault, Visualization, Plan, RunDifference, Timeline, SystemTally } from "@fieldbook/lab";
import type { RunSetup } from "./setup.ts";

/** A run, ready for display. */
export interface RunView {
  /** "Raft", "Raft, mutant stale-read" */
  readonly title: string;
  readonly verdict: "holds" | "violated" | "unknown";
  readonly property: string;
  readonly message: string;
  readonly traceHash: string;
  readonly events: number;
  /** The time from the end of the faults to convergence in µs, or `undefined` if it didn't converge. */
  readonly recovery: number | undefined;
  readonly marks: readonly string[];
  readonly visualization: Visualization;
  /** Together with the seed, this fully determines the run. */
  readonly plan: Plan;
  readonly seed: number;
  /** The plan's editable faults. The others keep nodes down permanently. */
  readonly faults: readonly Fault[];
}

/** A shrunk or opened run, and why it fails. */
export interface CounterexampleData {
  readonly run: RunView;
  readonly events: number;
  readonly replays: number;
  readonly complete: boolean;
  /** For an opened file, whether the run reproduced and whether the code has changed. */
  readonly replayed?: string;
  /** Absent if there's no violation. */
  readonly timeline?: Timeline;
  /** The same format that the CLI saves. */
  readonly file: string;
}

/** A change to a counterexample's faults. */
export interface CounterexampleEdit {
  /** The run as originally shrunk or opened. */
  readonly plan: Plan;
  readonly seed: number;
  /** The faults before and after this edit. */
  readonly before: readonly Fault[];
  readonly faults: readonly Fault[];
}

/** Where a run diverges from the run before the edit, if it does. */
export interface EditEffect {
  readonly difference?: RunDifference;
}

export type WorkerRequest =
  /** `before` is the setup before an edit, used to find where the runs diverge. */
  | { readonly kind: "run"; readonly setup: RunSetup; readonly before?: RunSetup }
  | { readonly kind: "campaign"; readonly setup: RunSetup; readonly runs: number }
  /** With `tryOtherSeeds`, also shrinks other seeds that fail the same way, and shows the smallest result. */
  | { readonly kind: "shrink"; readonly setup: RunSetup; readonly code: string; readonly tryOtherSeeds: boolean }
  | { readonly kind: "edit"; readonly system: string; readonly edit: CounterexampleEdit; readonly code: string }
  /** Saves a run as a file that can be reopened. */
  | { readonly kind: "save"; readonly setup: RunSetup; readonly code: string }
  /** Exports the current run for another program. */
  | {
      readonly kind: "export";
      readonly system: string;
      readonly plan: Plan;
      readonly seed: number;
      readonly format: ExportFormat["id"];
    }
  | { readonly kind: "open"; readonly system: string; readonly file: string; readonly code: string };

export type WorkerResponse =
  | {
      readonly kind: "run";
      readonly run: RunView;
      readonly beside?: RunView;
      /** Absent when both runs are the same. */
      readonly difference?: RunDifference;
      /** Present after an edit. */
      readonly edit?: EditEffect;
    }
  | { readonly kind: "tally"; readonly tally: SystemTally; readonly sometimes: readonly string[] }
  | { readonly kind: "progress"; readonly message: string }
  | {
      readonly kind: "counterexample";
      readonly counterexample: CounterexampleData;
      /** Present after an edit. */
      readonly edit?: EditEffect;
    }
  | { readonly kind: "file"; readonly name: string; readonly text: string }
  | { readonly kind: "rejected"; readonly message: string }
  | { readonly kind: "finished" };
