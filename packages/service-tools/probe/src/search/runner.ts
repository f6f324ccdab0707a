// A runner is one copy of the service and its servers. It may be in another process, so only plain data goes in and out.
import type { Overlapped, Summary } from "../backend.ts";
import type { Finding } from "../types.ts";
import type { Remarks } from "./remarks.ts";

export interface BatchJob {
  /** The request's position in the file. */
  readonly request: number;
  readonly batch: number;
  /** The rest of the request's budget. */
  readonly leftMs: number;
}

export interface CaseJob extends BatchJob {
  readonly position: number;
  readonly id: string;
  /** The findings that earlier cases have confirmed. */
  readonly known: readonly Finding[];
}

export interface ListedCase {
  /** It's the same in every runner, whatever IDs and times the calls have there. */
  readonly signature: string;
  readonly isLikely: boolean;
  readonly isWrite: boolean;
  readonly isRace: boolean;
  readonly alsoRunsAcrossInstances: boolean;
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
  readonly obstacle?: Overlapped["obstacle"];
}

/** The facts that a runner has gathered about a request. */
export interface RequestSummary {
  readonly unknown: readonly string[];
  readonly notes: readonly string[];
  readonly maskedPaths: readonly string[];
  readonly backgroundTables: readonly string[];
  /** Whether the budget ran out before it could check that its cases had left the service unchanged. */
  readonly isUnchecked?: boolean;
}

/** `list` and `run` return `undefined` if the budget runs out. */
export interface Runner {
  /** A runner has to list a request's first batch before the others, and any batch before it runs its cases. */
  list(job: BatchJob): Promise<Listing | undefined>;
  run(job: CaseJob): Promise<Outcome | undefined>;
  /** Ends its work on a request for now. It can come back without listing the batches again. */
  leave(request: number): Promise<RequestSummary>;
  summarize(): Promise<Summary>;
}
