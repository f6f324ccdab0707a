/** The stages and guesses that chapters refer to. These names can change in any release. */
import type { Guess } from "./stages/guess.ts";
import * as ducksInARow from "./operate/stages/ducks-in-a-row.stage.ts";
import * as queues from "./operate/stages/queues.stage.ts";
import * as failureDomains from "./robust/stages/failure-domains.stage.ts";
import * as metastableFailure from "./robust/stages/metastable-failure.stage.ts";
import * as overload from "./robust/stages/overload.stage.ts";
import type { Step } from "./stages/stage.ts";

export { findAnswer, listValues, meetsTarget } from "./stages/guess.ts";
export type { Guess } from "./stages/guess.ts";
export { reviewGuesses } from "./stages/review-guesses.ts";
export type * from "./stages/stage.ts";

const stages = [metastableFailure, overload, queues, ducksInARow];

export const steps: Readonly<Record<string, Step>> = Object.fromEntries(
  stages.flatMap((stage) => Object.entries(stage.steps)),
);

export const guesses: Readonly<Record<string, Guess>> = Object.fromEntries(
  [metastableFailure, overload, queues, failureDomains].flatMap((stage) => Object.entries(stage.guesses)),
);
