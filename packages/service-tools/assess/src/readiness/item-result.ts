import type { FileLocation } from "@fieldbook/kernel";
import type { Item } from "./item.ts";
import type { Timestamp } from "../input/timestamp.ts";

/** Most urgent first. */
export const results = ["failed", "expired", "unknown", "waived", "passed"] as const;

export type Result = (typeof results)[number];

/** The result of one checklist item for one service. */
export interface ItemResult {
  readonly item: Item;
  readonly result: Result;
  /** The reason, as one sentence with no period. */
  readonly message: string;
  /** The line that the result is based on. */
  readonly place: FileLocation | undefined;
  /** The last day it's valid. Undefined if it never expires. */
  readonly until: Timestamp | undefined;
  /** When a person checked it. Undefined if it comes from files. */
  readonly collected: Timestamp | undefined;
  /** A reference to the evidence, usually a URL. */
  readonly link?: string;
  /** Whether it's unknown, and a sign-off can't pass it until a file shows more. */
  readonly needsFile?: boolean;
  readonly generated: boolean;
}
