export type { AnyExercise, ExerciseText } from "./exercise.ts";
export { exercises } from "./exercises.ts";
export type { Comparison, FailingRun, Verdict } from "./verdict.ts";
export { findCode } from "./with-code.ts";
export { judge } from "./judge.ts";
export type { JudgeOptions } from "./verdict.ts";
