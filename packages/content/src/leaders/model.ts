/** The data in a brief's picture and in a decision. It's plain data, so pages can embed it. */
import type { AnyValues } from "@fieldbook/lab";
import type { Formula } from "../calculators/formula.ts";
import type { SourceLocation } from "../content-error.ts";

/** One side of a claim, optionally with other parameters. */
export interface RunSpec {
  readonly claim: string;
  readonly side: "claim" | "control";
  readonly parameters: AnyValues;
  readonly location: SourceLocation;
}

/** The reason for leaving out each metric that isn't shown, by metric name. */
export type Omissions = Readonly<Record<string, string>>;

/** Several runs of one claim, compared on the same measures. */
export interface Comparison {
  readonly claim: string;
  readonly measures: readonly {
    readonly label: string;
    readonly of: Formula;
    readonly outOf?: number;
    readonly digits: number;
  }[];
  /** A name can contain the run's parameters, as in "{kept} days". */
  readonly runs: readonly (RunSpec & { readonly name: string })[];
  readonly omits: Omissions;
  readonly location: SourceLocation;
}

/** A number that the reader supplies. */
export interface DecisionInput {
  readonly name: string;
  readonly ask: string;
  readonly unit?: string;
  /** The default. In the handbook it's an example, and money never has one. In an edition it's a fact. */
  readonly value?: number;
  readonly min: number;
  readonly max: number;
  /** Whether it counts things, so that a fraction is an error. */
  readonly isWhole?: boolean;
  /** The name of an input that this one can't be below. */
  readonly atLeast?: string;
  /** Whether every decision uses the same value. */
  readonly isShared?: boolean;
  /** Whether it was added to complete a range. No formula can use it, so a signature doesn't cover it. */
  readonly isImplied?: boolean;
}

export const numberFormats = ["whole", "dollars", "roughDollars", "minutes", "often"] as const;
export type NumberFormat = (typeof numberFormats)[number];

/** Matches `{name}` and `{name:format}`, and a percent sign after them. */
export const placeholderPattern = /\{([A-Za-z][A-Za-z0-9]*)(?::(\w+))?\}(%?)/g;

/** One wording of a table cell or of the conclusion. The first one that applies is shown. */
export interface Answer {
  readonly if?: Formula;
  readonly say: string;
  readonly note?: string;
  /** The share of the impact, from 0 to 1. */
  readonly bar?: Formula;
  /** The answer is skipped unless all of these have a value. */
  readonly needs: readonly string[];
}

export interface DecisionOption {
  readonly id: string;
  readonly name: string;
  readonly advised: boolean;
  /** The risk that remains. */
  readonly accepts: string;
  /** Dollars over one year, by what they buy. Decisions that use the same name share the purchase. */
  readonly costs: Readonly<Record<string, Formula>>;
  /** Dollars over one year, for the price and the expected losses together. The lowest is recommended. */
  readonly total?: Formula;
  /** Answers by row ID. */
  readonly cells: Readonly<Record<string, readonly Answer[]>>;
}

interface SimulatedNumber extends RunSpec {
  readonly name: string;
  /** A formula over the run's metrics and parameters. */
  readonly of: Formula;
  readonly digits: number;
}

/** A check that a formula matches a simulated number at several values of one input. */
export interface Agreement {
  readonly formula: string;
  readonly with: string;
  readonly input: string;
  readonly at: readonly number[];
  readonly within: number;
  readonly location: SourceLocation;
}

export interface Decision {
  /** Unique in the book. Links and stored choices use it. */
  readonly id: string;
  /** The role that decides. */
  readonly by: string;
  /** A yes-or-no question that comes first, and the advice for a reader who answers no. */
  readonly applies?: { readonly ask: string; readonly otherwise: string };
  /** The decision for a reader who answers no. It has its own page. */
  readonly followUp?: Decision & { readonly question: string; readonly intro: string; readonly leavesOut: string };
  /** The ID of another decision's follow-up, which this one also offers. */
  readonly followUpId?: string;
  readonly inputs: readonly DecisionInput[];
  /** The estimates that could change the recommendation. Each has a condition, with `{}` for its threshold. */
  readonly dependsOn: Readonly<Record<string, string>>;
  readonly simulated: readonly SimulatedNumber[];
  readonly omits: Omissions;
  /** Derived values, in evaluation order. */
  readonly let: readonly { readonly name: string; readonly is: Formula; readonly text: string }[];
  readonly agrees: readonly Agreement[];
  readonly answers: readonly Answer[];
  readonly rows: readonly { readonly id: string; readonly label: string }[];
  readonly options: readonly DecisionOption[];
  readonly location: SourceLocation;
}

const money = { unit: "$", min: 1, max: 1_000_000_000 };

/** The numbers that a reader enters once, for every decision. */
export const sharedInputs: readonly DecisionInput[] = [
  { name: "servers", ask: "Servers", min: 1, max: 1_000_000, isWhole: true },
  { name: "serverCost", ask: "Monthly cost of one server", ...money },
  { name: "busy", ask: "Server load at peak", unit: "%", value: 80, min: 10, max: 99 },
  { name: "hourLow", ask: "An hour down costs at least", ...money },
  { name: "hourHigh", ask: "An hour down costs at most", ...money, atLeast: "hourLow" },
  { name: "hours", ask: "Outage to plan for", unit: "hours", min: 0.1, max: 720 },
  { name: "weekCost", ask: "Cost of one engineer for a week", ...money },
].map((input) => ({ ...input, isShared: true }));
