import type { IncidentFile } from "@fieldbook/content/incident-file";
import type { ProgramName } from "../sandbox/programs.ts";
import type { Layout, Sandbox } from "../sandbox/sandbox.ts";
import type { MinVersion } from "../sandbox/server-versions.ts";
import type { Briefing, Teaching } from "./teaching.ts";
import type { RequestSource, TimeSpan } from "./timeline/requests.ts";

/** One part of a grade. */
export interface Check {
  readonly name: string;
  /** Shown to people in place of a name that would overstate what was checked. Programs still find it by its name. */
  readonly label?: string;
  /** `undefined` if it couldn't be checked. A failed query is never evidence of a pass or of lost data. */
  readonly ok: boolean | undefined;
  /** The evidence, such as "3 of 1,009 acknowledged orders are missing". */
  readonly saw: string;
  /** A sentence on what a failure means for the business. */
  readonly consequence: string;
  /** Set if the check failed because the application's requests are failing. The debrief then diagnoses them. */
  readonly areRequestsFailing?: true;
  /** Set if a damage check only failed on what the fault may have done. That's an unfinished recovery, and no more. */
  readonly isUnrepaired?: true;
  /** The key of the lesson that explains this failure, if it isn't the check's name. */
  readonly lesson?: string;
}

/** The name of the service check that follows the network's healing. */
export const afterHealing = "after the network heals";

/** Something that happened during play, for the timeline. */
export interface IncidentEvent {
  /** `listEvents` returns a Unix time in seconds, which `Rehearsal` converts to seconds since the alert. */
  readonly at: number;
  readonly text: string;
}

/**
 * The values that a person would type, by variable name. Each function gets everything that the runbook has printed so
 * far, and returns `undefined` unless that's enough to decide. It mustn't use knowledge that the person wouldn't have.
 */
export type Choices = Readonly<Record<string, (printed: string) => string | undefined>>;

/** Returns a choice that a person makes once the runbook has printed all of the evidence. */
export const whenPrinted =
  (value: string, ...evidence: readonly string[]) =>
  (printed: string): string | undefined =>
    evidence.every((text) => printed.includes(text)) ? value : undefined;

export interface FaultOptions {
  /** Set if another copy of a team's system takes the healthy system's own grade, so that this one doesn't have to. */
  readonly skipsHealthyGrade?: boolean;
}

export interface Complication<System> {
  readonly name: string;
  /** An explanation that's shown after the grade. */
  readonly reveal: string;
  /** Set if the fix takes a person's judgment, so that a runbook may stop at a failed check, as long as it does no damage. */
  readonly mayStop?: true;
  /** Breaks the healthy system. */
  cause(system: System, options?: FaultOptions): Promise<Choices>;
  /** Replaces the incident's `hasFault`. */
  hasFault?(system: System, hasEverRecovered: boolean): Promise<boolean | undefined>;
}

/** `System` is the running servers and client, along with whatever the grade has to remember about them. */
interface BaseIncident<System> extends Layout, Briefing {
  readonly name: string;
  readonly programs: readonly ProgramName[];
  /** Set if the incident is known not to start on an older server. */
  readonly minVersion?: MinVersion;
  /** Set if the handbook's runbook needs a newer server than the incident does. */
  readonly runbookMinVersion?: MinVersion;
  /** Bash that takes the place of a runbook's settings block. */
  readonly settings: string;
  /** A seed selects one by its remainder. */
  readonly complications: readonly Complication<System>[];
  /** Starts the healthy system and its client. */
  start(sandbox: Sandbox): Promise<System>;
  /** Returns the system's own customers, if it doesn't start a `Client`. */
  getClient?(system: System): RequestSource;
  /** Adds ordinary traffic to the healthy system. Only the PostgreSQL incidents have any. */
  addTraffic?(system: System): Promise<void>;
  /** Checks that service is back, and stays that way after what happens next. It's skipped if a runbook stops. */
  checkRecovery(system: System, onStage?: (stage: string) => void): Promise<readonly Check[]>;
  /**
   * Looks for the incident's cause in the servers' state, after a check that requests failed. It only chooses the
   * debrief's advice. Returns `undefined` if it can't tell. Omit it if the fault's error is evidence enough.
   */
  hasFault?(system: System, hasEverRecovered: boolean): Promise<boolean | undefined>;
  /** Lists the damage whose time is known. It's called before the checks. */
  listEvents?(system: System): Promise<readonly IncidentEvent[]>;
  /**
   * Checks for damage that the operator caused, so doing nothing has to pass, or be marked `isUnrepaired`. Unless
   * there's a `checkLast`, it may repair the servers to get at their data.
   */
  checkDamage(system: System): Promise<readonly Check[]>;
  /**
   * Runs a file's check block, if the recovery passed. It comes after `checkDamage`, so whatever it does to the servers
   * can neither count against the operator nor hide their damage.
   */
  checkLast?(system: System): Promise<readonly Check[]>;
  /** Describes the harmless changes that `checkDamage` found, such as "table scratch was added". */
  listChanges?(system: System): readonly string[];
  /** Returns a sentence about any damage that the grade doesn't ask the operator to repair. */
  describeUnchecked?(system: System): string | undefined;
}

/** One of the handbook's incidents. */
export interface Incident<System = unknown> extends BaseIncident<System>, Teaching {
  readonly file?: undefined;
}

/** An incident from a Markdown file. It has a complication for each variation, and no runbook of ours. */
export interface FileIncident<System = unknown> extends BaseIncident<System> {
  readonly file: IncidentFile;
  /** If there's more than one, each runs as a separate incident, because its setup and its grade can differ. */
  readonly variations?: readonly FileIncident<System>[];
  /** Set if two copies can start at once without making each other fail, so that the control can start with the run. */
  readonly isLightweight?: true;
  /**
   * The time that `checkRecovery` gives failing requests to recover. Omit it if the requests can't stand in for that
   * check, because they depend on the machine's speed or stop during the grade.
   */
  readonly recoveryTimeoutSeconds?: number;
  /** Set if `checkRecovery` waits longer than that for a backlog that's shrinking, which the requests don't show. */
  readonly waitsForBacklog?: boolean;
  /** Returns the time when the fault's script ran. */
  getFaultSpan(system: System): TimeSpan;
  /** Waits for steady service once the network has healed, and returns a check with this name. */
  checkAfterHealing(system: System, name: string): Promise<Check>;
  /** Records whatever `checkDamage` needs to tell what the network's healing did. */
  beforeHealing?(system: System): Promise<void>;
}

export type AnyIncident = Incident | FileIncident;

/** Returns the incident that runs for a seed. */
export const selectIncident = (incident: FileIncident, seed: number): FileIncident =>
  incident.variations?.[seed % incident.variations.length] ?? incident;

/** Whether a game leaves the healthy system's own grade to its control. */
export const startsQuickly = ({ file }: AnyIncident): boolean => file?.on === "ours" && file.startsQuickly;
