import type { Recorder } from "@fieldbook/lab/internal";
import { mark, state } from "./scene-events.ts";

interface Wave {
  readonly wave: number;
  readonly start: number;
  readonly bake: number;
  /** The result of the check after the bake time. */
  readonly passed: boolean;
}

/** Records one wave of a change that breaks each target after a delay. */
export function recordWave(
  record: Recorder,
  { wave, start, bake, passed }: Wave,
  failureTimes: readonly number[],
): void {
  for (const [index, time] of failureTimes.entries()) {
    const [of, until] = [`${wave}/${index}`, Math.max(start, time)];
    record(state(start, of, "changed"));
    record(mark(start, "timer", { of, until }));
    record(state(until, of, "failing"));
  }
  const firstFailure = Math.max(start, Math.min(...failureTimes));
  record(mark(start, `wave-${wave + 1}`));
  record(mark(firstFailure, "failure"));
  if (wave === 0) record(mark(start, "hidden", { until: firstFailure, label: "no errors yet" }));
  record(state(start, wave, "baking", "idle"));
  record(state(start + bake, wave, passed ? "passed" : "stopped", passed ? "ok" : "bad"));
  record(mark(start + bake, passed ? "pass" : "fail", { of: String(wave) }));
}
