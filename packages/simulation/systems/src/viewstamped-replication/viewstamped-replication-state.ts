import type { Body, Context, Message } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";
import type { KeyValueReply, KeyValueRequest } from "../shared/key-value-clients.ts";

export interface ViewstampedConfig {
  /** The interval between a primary's COMMIT messages, and between RECOVERY retries, in µs. */
  readonly heartbeat: Microseconds;
  /** A replica waits between one and two times this long for its primary, or for a view change to finish. */
  readonly viewTimeout: Microseconds;
}

/** A logged client request, identified by its client and request number. */
export type Entry = Message<KeyValueRequest>;

/** Each replica's latest start time. View changes ignore messages from its earlier incarnations. */
export type CrashVector = readonly (readonly [replica: string, life: number])[];

export interface DoViewChange extends Body {
  readonly type: "do-view-change";
  readonly view: number;
  readonly log: readonly Entry[];
  readonly lastNormal: number;
  readonly commit: number;
  readonly lives: CrashVector;
}

export interface RecoveryResponse extends Body {
  readonly type: "recovery-response";
  readonly view: number;
  readonly life: number;
  /** Null unless the sender is the primary. */
  readonly log: readonly Entry[] | null;
  readonly commit: number;
  readonly lives: CrashVector;
}

/** The paper's messages and fields, minus the sender. Op-numbers are log lengths. */
export type Requests =
  | KeyValueRequest
  | (Body & { readonly type: "forward"; readonly request: Entry })
  | (Body & {
      readonly type: "prepare";
      readonly view: number;
      readonly request: Entry;
      readonly op: number;
      readonly commit: number;
    })
  | (Body & { readonly type: "prepare-ok"; readonly view: number; readonly op: number })
  | (Body & { readonly type: "commit"; readonly view: number; readonly op: number; readonly commit: number })
  | (Body & { readonly type: "start-view-change"; readonly view: number; readonly lives: CrashVector })
  | DoViewChange
  | (Body & {
      readonly type: "start-view";
      readonly view: number;
      readonly log: readonly Entry[];
      readonly commit: number;
    })
  | (Body & { readonly type: "get-state"; readonly view: number; readonly op: number })
  | (Body & {
      readonly type: "new-state";
      readonly view: number;
      /** The log after this op-number. */
      readonly after: number;
      readonly log: readonly Entry[];
      readonly commit: number;
    })
  | (Body & { readonly type: "recovery"; readonly life: number })
  | RecoveryResponse;

export type Replies = KeyValueReply;
export type Ctx = Context<Requests, Replies>;

export interface State {
  readonly config: ViewstampedConfig;
  status: "normal" | "view-change" | "recovering";
  view: number;
  /** The latest view in which its status was normal: v' in the paper. */
  lastNormal: number;
  log: Entry[];
  /** The commit-number. All operations up to it are committed and executed. */
  commit: number;
  readonly store: Map<number, number>;
  /** On the primary, the last op-number each backup has acknowledged. */
  readonly prepared: Map<string, number>;
  /** The replicas that requested this view, and the logs they sent. */
  readonly viewChanges: Set<string>;
  readonly logs: Map<string, DoViewChange>;
  readonly lives: Map<string, number>;
  /** Responses to the current recovery. */
  readonly responses: Map<string, RecoveryResponse>;
  /** While recovering, the other replicas that are also recovering. */
  readonly alsoRecovering: Set<string>;
  /** The timer for detecting a failed primary. */
  waiting: number;
}
