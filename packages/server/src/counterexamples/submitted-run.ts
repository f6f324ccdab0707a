import * as v from "valibot";

/* Users submit the inputs needed to reproduce a run, not its results. */

const seed = v.pipe(
  v.number("expected a number"),
  v.safeInteger("expected an integer"),
  v.minValue(0, "expected a number of at least 0"),
  v.maxValue(0xffff_ffff, "expected a number up to 4294967295"),
);
const value = v.union(
  [v.pipe(v.number(), v.finite()), v.boolean(), v.pipe(v.string(), v.maxLength(200))],
  "expected a number, string, or boolean",
);

/** A run of a claim's experiment, with the same fields as its link. */
export const claimRunSchema = v.strictObject({
  claim: v.pipe(v.string("expected a claim ID"), v.maxLength(200)),
  side: v.optional(v.picklist(["claim", "control"], 'expected "claim" or "control"'), "claim"),
  /** Parameter overrides. The rest come from the claim. */
  values: v.optional(v.record(v.pipe(v.string(), v.maxLength(100)), value), {}),
  seed,
});

/** A run of a lab system, in the format written by the lab and `fieldbook shrink`. */
export const systemRunSchema = v.strictObject({
  counterexample: v.looseObject({
    // Stored threads have runs in the first format, which `readCounterexample` converts.
    format: v.picklist(
      ["fieldbook counterexample 1", "fieldbook counterexample 2"],
      'expected the format "fieldbook counterexample 2"',
    ),
    system: v.pipe(v.string("expected a system ID"), v.maxLength(200)),
  }),
});

export const submittedRunSchema = v.union(
  [claimRunSchema, systemRunSchema],
  'expected a claim run ("claim", "values", "seed") or a lab "counterexample"',
);

export type ClaimRun = v.InferOutput<typeof claimRunSchema>;
export type SystemRun = v.InferOutput<typeof systemRunSchema>;
export type SubmittedRun = v.InferOutput<typeof submittedRunSchema>;

/** The result of a replay. */
export interface ReplayedRun {
  /** Whether it contradicts the handbook. */
  readonly contradicts: boolean;
  /** One or two sentences on what happened, or why it's not a contradiction. */
  readonly message: string;
  /** The contradicted claim. Null if the run is about a lab system. */
  readonly claim: string | null;
  readonly system: string | null;
  /** 16 hex digits. */
  readonly traceHash: string;
  readonly engine: { readonly version: string; readonly digest: string };
}

/** The run can't be replayed, for example because its claim doesn't exist. */
export class InvalidRunError extends Error {
  override readonly name = "InvalidRunError";
}
