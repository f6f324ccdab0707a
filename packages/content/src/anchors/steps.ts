/** A long computation that pauses often, so that a server can handle requests in between. */
export type Steps<Result = void> = Generator<void, Result>;

export function runAllSteps<Result>(steps: Steps<Result>): Result {
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return step.value;
}
