import type { Microseconds } from "@fieldbook/kernel";
import type { Action } from "@fieldbook/load";
import type { Reader } from "@fieldbook/load/declare";
import {
  boolean,
  count,
  duration,
  join,
  listOf,
  referenceTo,
  object,
  optional,
  required,
  withDefault,
  text,
  keyword,
} from "@fieldbook/load/declare";
import type { AuthoredLog, ChangeKind } from "./drill.ts";
import type { FaultNames } from "./read-actions.ts";
import { createActionReader, nameIndex } from "./read-actions.ts";

export interface ChangeFile {
  readonly at: string;
  readonly what: string;
  readonly who: string;
  readonly service?: string;
  readonly kind?: ChangeKind;
  readonly flag?: string;
  /** Indexes into the faults followed by the releases. */
  readonly causes?: readonly number[];
  readonly giveaway?: boolean;
}

/** An override for what a palette action does in one drill. */
export interface ResponseFile {
  readonly action: string;
  readonly ends?: readonly number[];
  readonly after?: Microseconds;
  readonly does?: readonly Action[];
  readonly loses?: Microseconds;
  readonly means?: string;
  readonly reply?: string;
}

export interface LogFile {
  readonly service: string;
  readonly instance?: number;
  readonly level: AuthoredLog["level"];
  readonly text: string;
  readonly during?: number;
  readonly at?: Microseconds;
  readonly giveaway?: boolean;
}

export const createChangeReader = ({ incidents, rollouts }: FaultNames): Reader<ChangeFile> =>
  object<ChangeFile>({
    name: "a change",
    fields: {
      at: required(text(20), "The time of day, such as 2:41, or a word for an earlier day."),
      what: required(text(300), "What changed."),
      who: required(text(60), "Who changed it."),
      service: optional(referenceTo("service"), "The service that changed.", "none"),
      kind: optional(keyword(["deploy", "config"]), "Makes it a change that the player can roll back.", "neither"),
      flag: optional(text(60), "Makes it a change to this feature flag, which the player can toggle.", "none"),
      causes: optional(
        listOf(nameIndex("fault or release", [...incidents, ...rollouts]), 0),
        "The faults and releases that end when it's reverted or fixed forward.",
        "nothing",
      ),
      giveaway: optional(boolean, "Whether hard mode hides it.", "false"),
    },
    check({ service, kind, flag, causes = [] }, path, context) {
      const isRevertible = kind !== undefined || flag !== undefined;
      if (kind !== undefined && flag !== undefined) {
        context.rejectAt(join(path, "kind"), "A flag change is toggled, not rolled back.", "Remove kind or flag.");
      } else if (flag !== undefined && !/^[\w-]+$/.test(flag)) {
        context.rejectAt(join(path, "flag"), `"${flag}" isn't a valid flag name.`, "Use letters, digits, -, and _.");
      } else if (isRevertible && service === undefined) {
        context.rejectAt(path, "The palette can't revert a change without a service.", "Add service.");
      } else if (!isRevertible && causes.length > 0) {
        context.rejectAt(join(path, "causes"), "No action reverts this change.", "Add kind or flag.");
      }
    },
  });

export const createResponseReader = (names: FaultNames): Reader<ResponseFile> =>
  object<ResponseFile>({
    name: "a response",
    fields: {
      action: required(text(200), "A verb, a target, and optionally an amount, such as `fail-over database`."),
      ends: optional(listOf(nameIndex("fault", names.incidents), 0), "Faults that end when it takes effect.", "none"),
      after: optional(duration(1), "Time until it takes effect.", "the verb's delay"),
      does: optional(
        listOf(createActionReader(names), 0),
        "Effects that replace the verb's own.",
        "the verb's effects",
      ),
      loses: optional(duration(1), "How much recent order data is permanently lost.", "none"),
      means: optional(text(300), "What the player reads before running it.", "the verb's description"),
      reply: optional(text(2_000), "The reply to `escalate`. The target can be any team.", "metrics and last change"),
    },
  });

export const createLogReader = ({ incidents }: FaultNames): Reader<LogFile> =>
  object<LogFile>({
    name: "a log line",
    fields: {
      service: required(referenceTo("service"), "The service that writes it."),
      instance: optional(count(1, 100_000), "The instance that writes it, numbered from 1.", "none"),
      level: withDefault(keyword(["info", "warn", "error"]), "Its severity.", "error", "error"),
      text: required(text(300), "The message."),
      during: optional(nameIndex("fault", incidents), "Repeats it only while this fault lasts.", "the whole drill"),
      at: optional(duration(), "Writes it once, at this time.", "it repeats"),
      giveaway: optional(boolean, "Whether hard mode hides it.", "false"),
    },
    check({ during, at }, path, context) {
      if (during === undefined || at === undefined) return;
      context.rejectAt(join(path, "at"), "A line either repeats or appears once.", "Remove at or during.");
    },
  });
