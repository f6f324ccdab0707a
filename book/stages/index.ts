/** The stages and guesses that chapters refer to. */
import type { Guess } from "./guess.ts";
import * as ducksInARow from "../operate/stages/ducks-in-a-row.stage.ts";
import * as queues from "../operate/stages/queues.stage.ts";
import * as failureDomains from "../robust/stages/failure-domains.stage.ts";
import * as metastableFailure from "../robust/stages/metastable-failure.stage.ts";
import * as overload from "../robust/stages/overload.stage.ts";
import type { Step } from "./stage.ts";

export { findAnswer, listValues, meetsTarget } from "./guess.ts";
export type { Guess } from "./guess.ts";
export { reviewGuesses } from "./review-guesses.ts";
export type * from "./stage.ts";

const stages = [metastableFailure, overload, queues, ducksInARow];

export const steps: Readonly<Record<string, Step>> = Object.fromEntries(
  stages.flatMap((stage) => Object.entries(stage.steps)),
);

export const guesses: Readonly<Record<string, Guess>> = Object.fromEntries(
  [metastableFailure, overload, queues, failureDomains].flatMap((stage) => Object.entries(stage.guesses)),
);
