// Converts evidence files in older formats.
import { renameFields } from "@fieldbook/kernel/internal";
import type { Evidence } from "../evidence.ts";

/** The first format, in which each claim's file also held the code version and date. */
type SelfContained = Pick<Evidence, "engine" | "date"> & {
  readonly seal: string;
  readonly figure?: { readonly key: string; readonly shown: unknown };
};

/** Splits a self-contained file into its result, proof, and checksummed content. Returns undefined for other formats. */
export function splitSelfContained(data: unknown) {
  if (!("engine" in (Object(data) as object))) return undefined;
  const { seal, ...sealed } = data as SelfContained;
  const { engine, date, figure, ...result } = sealed;
  return {
    result: { ...result, ...(figure && { figure: figure.shown }) },
    proof: { ...engine, date, ...(figure && { figure: figure.key }), seal },
    sealed,
  };
}

/**
 * Renames `says`, which was the `message` of a side or a verdict, and the `description` of a claim or a figure. In the
 * same files, a drawing's `visualization` was its `picture`.
 */
export const upgradeResult = (result: unknown): unknown =>
  "says" in (Object(result) as object) ? JSON.parse(JSON.stringify(result), upgradeValue) : result;

function upgradeValue(key: string, value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (key === "drawing") return renameFields(value, { picture: "visualization" });
  if (!("says" in value)) return value;
  return renameFields(value, { says: "met" in value || "verdict" in value ? "message" : "description" });
}
