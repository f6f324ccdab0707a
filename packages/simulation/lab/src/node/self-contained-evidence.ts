import type { Evidence } from "../evidence.ts";

/** The first release's evidence format, in which each claim's file also held the code version and date. */
type SelfContained = Evidence & {
  readonly seal: string;
  readonly figure?: { readonly key: string; readonly shown: unknown };
};

/** Splits a legacy file into its result, proof, and checksummed content. Returns undefined for the current format. */
export function splitLegacyEvidence(data: object) {
  if (!("engine" in data)) return undefined;
  const { seal, ...sealed } = data as SelfContained;
  const { claim, says, engine, date, sides, figure } = sealed;
  return {
    result: { claim, says, sides, ...(figure && { figure: figure.shown }) },
    proof: { ...engine, date, ...(figure && { figure: figure.key }), seal },
    sealed,
  };
}
