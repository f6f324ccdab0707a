import { purposes } from "../lessons.ts";
import type { SystemPurpose } from "../lessons.ts";

/** @deprecated Use `findPurpose`. */
export const systemPurposes: Readonly<Record<string, SystemPurpose>> = Object.fromEntries(
  purposes.map((purpose) => [purpose.lesson.system, purpose]),
);

/** @deprecated Import them from the engine. */
export type { PlannedCall as SceneCall, Scene } from "@fieldbook/engine";

/** @deprecated Use `LessonBug` and `ViolationNote`. */
export type { LessonBug as LessonMistake, ViolationNote as HarmNote } from "../lesson.ts";

/** @deprecated Use `CallView`, `ItemView`, `MessageView`, and `NodeView`. */
export type {
  CallView as CallLook,
  ItemView as ItemLook,
  MessageView as MessageLook,
  NodeView as NodeLook,
} from "../lesson.ts";

/** @deprecated Use `LessonViews`. */
export type { LessonViews as Looks } from "../lesson.ts";
