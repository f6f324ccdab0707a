export type { AnyExercise, ExerciseText, Task } from "./exercise.ts";
export { exercises } from "./exercises.ts";
export { listTestCases } from "./judge.ts";
export type { Comparison, FailingRun, Verdict } from "./verdict.ts";
export { findCode, CodeError } from "./with-code.ts";
export * from "./released/course.ts";
