import type { Steps } from "@fieldbook/content/anchors";
import { setImmediate } from "node:timers/promises";

const sliceMs = 5;

/** Runs a computation in short slices, so that it doesn't hold up requests. */
export async function runGradually<Result>(steps: Steps<Result>): Promise<Result> {
  for (;;) {
    await setImmediate();
    const sliceEnd = performance.now() + sliceMs;
    do {
      const step = steps.next();
      if (step.done === true) return step.value;
    } while (performance.now() < sliceEnd);
  }
}
