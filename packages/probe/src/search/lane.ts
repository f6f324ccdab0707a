// A lane is one copy of the service and its servers. It may be in another process, so only plain data goes in and out.
import type { Backend } from "../backend.ts";
import type { Finding } from "../types.ts";
import type { References } from "./references.ts";
import type { Remarks } from "./remarks.ts";

export interface BatchOrder {
  /** The request's position in the file. */
  readonly request: number;
  readonly batch: number;
  /** The rest of the request's budget. */
  readonly leftMs: number;
}

export interface CaseOrder extends BatchOrder {
  readonly position: number;
  readonly id: string;
  /** The findings that earlier cases have confirmed. */
  readonly known: readonly Finding[];
}

export interface ListedCase {
  /** It's the same in every lane, whatever IDs and times the calls have there. */
  readonly signature: string;
  readonly isLikely: boolean;
  readonly isWrite: boolean;
  readonly isRace: boolean;
  readonly hasTwin: boolean;
}

export interface Listing extends Remarks {
  readonly cases: readonly ListedCase[];
  /** Whether the request works without faults, which the later requests rely on. */
  readonly wasAccepted: boolean;
  /** It's missing if the request has no clean run to compare with. */
  readonly baseline?: { readonly tables: readonly string[]; readonly canRace: boolean; readonly hasCalls: boolean };
}

export interface Outcome extends Remarks {
  readonly findings: readonly Finding[];
  /** The findings that it would have had if they'd been known, and so hadn't needed a fresh run. */
  readonly suspected?: readonly Finding[];
  readonly obstacle?: References["obstacle"];
}

/** The facts that a lane has gathered about a request. */
export interface Debrief {
  readonly unknown: readonly string[];
  readonly notes: readonly string[];
  readonly maskedPaths: readonly string[];
  readonly backgroundTables: readonly string[];
  /** Whether the budget ran out before it could check that its cases had left the service unchanged. */
  readonly isUnchecked?: boolean;
}

export type Summary = ReturnType<Backend["summarize"]> & {
  /** The ends of the service's log files, for a request that couldn't be probed. */
  readonly logs?: readonly string[];
};

/** `list` and `run` return `undefined` if the budget runs out. */
export interface Lane {
  /** A lane has to list a request's first batch before the others, and any batch before it runs its cases. */
  list(order: BatchOrder): Promise<Listing | undefined>;
  run(order: CaseOrder): Promise<Outcome | undefined>;
  /** Ends its work on a request for now. It can come back without listing the batches again. */
  leave(request: number): Promise<Debrief>;
  summarize(): Promise<Summary>;
}
