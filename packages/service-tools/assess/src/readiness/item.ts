/** The things that can be checked from files alone. */
export const factKinds = [
  "owner",
  "alert",
  "objective",
  "expiry",
  "probe",
  "limit",
  "copies",
  "tests",
  "runbook",
  "backup",
] as const;

export type FactKind = (typeof factKinds)[number];

/** Properties of a service that decide which items apply. */
export const traits = ["data", "money", "tenants", "devices", "certificates", "credentials"] as const;

export type Trait = (typeof traits)[number];

/** Risks of skipping an item, worst first: unrecoverable data, the service itself, or recovery time. */
export const losses = ["data", "service", "time"] as const;

export type Loss = (typeof losses)[number];

/** A handbook claim that demonstrates what happens without an item. */
export interface SupportingClaim {
  readonly id: string;
  readonly description: string;
  /** The command that demonstrates it. Defaults to `fieldbook verify ID`. */
  readonly command?: string;
}

/** A readiness checklist item. */
export interface Item {
  /** A unique ID, such as "backup-was-restored". */
  readonly id: string;
  readonly description: string;
  /** A description of acceptable evidence. */
  readonly evidence: string;
  /** The chapter that explains it. Undefined for custom items. */
  readonly chapter?: ChapterCheck["chapter"];
  /** The claim that demonstrates what happens without it. */
  readonly claim?: SupportingClaim;
  /** How long evidence stays valid. Undefined for items that are checked from files. */
  readonly validDays?: number;
  /** The trait that a service needs for the item to apply. Default: all services. */
  readonly for?: Trait;
  /** A fact that's enough to pass the item. */
  readonly shownBy?: FactKind;
  /** A fact that's worth mentioning but isn't enough, such as a backup job with no restore. */
  readonly hintedBy?: FactKind;
  /** A fact that's required in addition to a sign-off. */
  readonly requires?: FactKind;
  /** The risk of skipping this item. */
  readonly loses?: Loss;
  /** The task that satisfies it: "Restore a backup, and time it." */
  readonly do?: string;
  /** The question an executive should ask about it. */
  readonly ask?: string;
}

/** A checklist item from a chapter. The caller extracts these, so this package never parses Markdown. */
export interface ChapterCheck {
  /** For example, "operate/ducks-in-a-row#backup-was-restored". */
  readonly id: string;
  readonly description: string;
  readonly evidence: string;
  readonly chapter: { readonly id: string; readonly title: string };
}
