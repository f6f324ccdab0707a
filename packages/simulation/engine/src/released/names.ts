import type { Body } from "../network/message.ts";
import type { RunInput } from "../simulation/run-input.ts";
import type { Scene } from "../plans/scene.ts";
import type { FinishedRun, PropertyResult } from "../system/system.ts";

/** @deprecated Use `Scene`. */
export type PlannedScene = Scene;

/** @deprecated Use `RunInput`. */
export type Scenario<State extends object, Requests extends Body, Replies extends Body, Config> = RunInput<
  State,
  Requests,
  Replies,
  Config
>;

/** @deprecated Use `FinishedRun`. */
export type Outcome<State> = FinishedRun<State>;

/** @deprecated Use `PropertyResult`. */
export type Finding = PropertyResult;

/** @deprecated Use `CheckedProperty`. */
export type { CheckedProperty as Judged } from "../properties/check-property.ts";

/** @deprecated Use `DiskResult`. */
export type { DiskResult as DiskAnswer } from "../nodes/disk.ts";

/** @deprecated Use `ExternalNodes`. */
export type { ExternalNodes as Outside } from "../nodes/external-nodes.ts";

/** @deprecated Use `Formatters`. */
export type { Formatters as Look } from "../simulation/run.ts";

/** @deprecated Use `ConfigOverrides`. */
export type { ConfigOverrides as SettingsOfPlan } from "../plans/plan.ts";

/** @deprecated Use `CopyLatencies`. */
export type { CopyLatencies as Fate } from "../network/delivery-schedule.ts";

/** @deprecated Use `DeliverySchedule`. */
export type { DeliverySchedule as Fates } from "../network/delivery-schedule.ts";

/** @deprecated Use `ShrinkResult`. */
export type { ShrinkResult as Shrunk } from "../shrink/shrink.ts";
