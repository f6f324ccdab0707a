import { findLesson, findSystem } from "@fieldbook/lab";
import { judge } from "./course.ts";
import type { AnyExercise, JudgeOptions, Verdict } from "./course.ts";

/** Grades code for any exercise, as the page does. */
export function grade(exercise: AnyExercise, code: object, options: JudgeOptions): Verdict {
  if ("judge" in exercise) return exercise.judge(code, options);
  const protocol = exercise.customProtocol ?? {
    system: findSystem(exercise.system),
    lesson: findLesson(exercise.system)!,
  };
  return judge({ exercise, ...protocol }, code, options);
}
