import type { Microseconds } from "@fieldbook/kernel";
import type { Action, ServiceGraph } from "@fieldbook/load";
import type { Verb } from "./verbs.ts";

/** An on-call drill: a simulated system, its faults, and the player's panels and actions. */
export interface Drill {
  /** The alert text. */
  readonly name: string;
  /** The system, with its faults and rollouts. It runs until the drill ends, or through the next night. */
  readonly graph: ServiceGraph;
  /** The source that represents customer traffic. */
  readonly customers: string;
  /** The label for the impact count, such as "failed requests". */
  readonly lost: string;
  /** Position in the list of drills, starting at 1. Drills without one come last. */
  readonly order?: number;
  /** Whether the player is the incident commander, with people to ask but no dashboards. */
  readonly leads: boolean;
  /** The time of day when the simulation starts, in minutes after midnight. */
  readonly begins: number;
  /** When the player is paged and when they hand off, measured from the start of the simulation. */
  readonly pagedAt: Microseconds;
  readonly ends: Microseconds;
  /** When the faults recur the next night. */
  readonly returns?: Microseconds;
  /** Revenue lost per failed request. */
  readonly worth: number;
  /** The symbol before amounts of money. Default: "€". */
  readonly currency?: string;
  /** The end of the last healthy minute, which the dashboard uses as its baseline. */
  readonly baseline: Microseconds;
  readonly panels: readonly Panel[];
  /** Whether `actions` is the standard palette. If not, the file lists its own actions. */
  readonly palette: boolean;
  readonly actions: readonly PlayerAction[];
  /** The actions that replace each action ID in old links. */
  readonly formerly: Readonly<Record<string, readonly string[]>>;
  /** The faults to describe in the debrief. */
  readonly faults: readonly Fault[];
  readonly logs: readonly AuthoredLog[];
  /** The other variants, which later attempts play. */
  readonly variants: readonly Drill[];
  /** The change log, oldest first. */
  readonly changes: readonly Change[];
  readonly status: readonly [healthy: string, degraded: string, down: string];
  /** Whether waiting is the correct response. */
  readonly waits: boolean;
  /** The question asked before the debrief. */
  readonly question: Question;
  readonly debrief: Explanation;
  readonly hard?: HardMode;
}

/** What's different in hard mode. Only the evidence changes, so both modes have the same outcomes. */
export interface HardMode extends Pick<Drill, "logs" | "changes" | "debrief"> {
  /** The actions whose text is different, because it quotes the change log. */
  readonly actions: readonly PlayerAction[];
  /** Replacement text, by panel ID. */
  readonly texts: Readonly<Record<string, string>>;
}

export interface Fault {
  /** Its index in the graph's incidents. */
  readonly incident: number;
  readonly description: string;
}

/** A log line from the drill file. It repeats from `from` to `until`, or appears once if they're equal. */
export interface AuthoredLog {
  readonly service: string;
  readonly instance?: string;
  readonly level: "info" | "warn" | "error";
  readonly text: string;
  readonly from: Microseconds;
  readonly until: Microseconds;
  /** The index of an incident. The line stops if an action ends it. */
  readonly during?: number;
}

interface BasePanel {
  readonly id: string;
  /** The button label, such as "Service dashboard". */
  readonly name: string;
  /** How long the panel takes to open. */
  readonly takes: Microseconds;
  /** In team play, the service whose engineer sees the panel. */
  readonly seenBy?: string;
}

export type Panel = BasePanel &
  /** Metrics for all services, or only one. */
  (
    | { readonly kind: "services"; readonly only?: string }
    /** Metrics for each server of one service. */
    | { readonly kind: "servers"; readonly service: string }
    /** A trace of one customer request. */
    | { readonly kind: "trace" }
    | { readonly kind: "changes" }
    /**
     * A colleague's message or a document. `{served}` expands to the success rate and `{busy database}` to a service's
     * utilization. The player can keep working until it arrives.
     */
    | { readonly kind: "text"; readonly text: string; readonly comesAfter: Microseconds }
  );

export interface PlayerAction {
  readonly id: string;
  /** The button label, such as "Disable retries". */
  readonly name: string;
  /** The timeline entry, such as "Disabled retries". */
  readonly done: string;
  /** A description, such as "The shop calls orders only once." */
  readonly means: string;
  /** Time until the player can do something else. */
  readonly takes: Microseconds;
  /** Its position in the palette. */
  readonly choice?: { readonly verb: Verb; readonly target: string; readonly amount?: string };
  /** Time until it takes effect. */
  readonly ready: Microseconds;
  /** How long its effect lasts, if it expires. */
  readonly duration?: Microseconds;
  /** Whether repeating it has no further effect. */
  readonly once?: true;
  /** The reason it does nothing, if it doesn't apply to its target. */
  readonly noOp?: string;
  /** The panel that shows the reply to an escalation. */
  readonly opens?: Panel;
  /** Its effects on the simulation, with times relative to when it's taken. */
  readonly does: readonly Action[];
  /** How much recent order data is permanently lost when it takes effect. */
  readonly loses?: Microseconds;
  /** The author's note on a custom action, for the walkthrough. Empty for palette actions. */
  readonly because: string;
}

export type ChangeKind = "deploy" | "config";

export interface Change {
  /** The time to display, such as "2:41". */
  readonly at: string;
  readonly what: string;
  readonly who: string;
  readonly service?: string;
  readonly kind?: ChangeKind | "flag";
  readonly flag?: string;
  /** `at` as a simulation time, which is negative before the simulation starts. */
  readonly time?: Microseconds;
  /** For the player's own changes, the number of the action, starting at 1. */
  readonly step?: number;
}

export interface Question {
  readonly text: string;
  readonly answers: readonly Answer[];
}

export interface Answer {
  readonly text: string;
  readonly isCorrect: boolean;
  readonly reply: string;
}

export interface Explanation {
  /** A short account of the incident. */
  readonly summary: string;
  /** Why it happened tonight rather than any other night. Like `summary` and `leavesOut`, it may be empty. */
  readonly whyTonight: string;
  /** The observation that points to the cause, and the ID of the panel that shows it (empty if none does). */
  readonly clue: { readonly description: string; readonly panel: string; readonly seenBy?: string };
  /** In hard mode, the misleading evidence and how to rule it out. */
  readonly falseLead?: string;
  readonly leavesOut: string;
  /** A chapter ID, such as "robust/metastable-failure". */
  readonly chapter: string;
  readonly claim?: string;
  /** A similar real incident. */
  readonly after?: { readonly incident: string; readonly description: string; readonly url: string };
}
