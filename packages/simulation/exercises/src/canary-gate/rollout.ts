import { naturalLogarithm } from "@fieldbook/kernel";
import type { KeyedRandom } from "@fieldbook/kernel";
import { validateResult } from "../with-code.ts";

/** One instance's totals since the rollout started. */
export interface Sample {
  readonly requests: number;
  readonly errors: number;
}

export interface CanaryGateCode {
  decide(
    state: Record<string, unknown>,
    canary: Sample,
    baseline: Sample,
    minute: number,
  ): "wait" | "promote" | "rollback";
}

export interface Release {
  /** Requests per minute to each instance. */
  readonly traffic: number;
  /** The old version's error rate. */
  readonly errorRate: number;
  /** The error rate that the new version adds, after running for some minutes. */
  readonly bug?: { readonly rate: number; readonly after: number };
  /** Whether a dependency of both versions fails for a while. */
  readonly hasOutage?: boolean;
}

export interface Rollout {
  readonly decision: "wait" | "promote" | "rollback";
  /** What the gate saw, one entry per minute. */
  readonly checks: readonly { readonly canary: Sample; readonly baseline: Sample }[];
}

export const lastMinute = 60;
export const outage = { after: 2, until: 7, rate: 0.15 } as const;

/** Draws a binomial count by skipping from one error to the next. */
function drawErrors(requests: number, rate: number, draw: (index: number) => number): number {
  const scale = naturalLogarithm(1 - rate);
  for (let errors = 0, position = 0; ; errors += 1) {
    position += 1 + Math.floor(naturalLogarithm(1 - draw(errors)) / scale);
    if (position > requests) return errors;
  }
}

/** Runs a canary next to a baseline until the gate decides. `attempt` selects the random errors. */
export function runRollout(
  code: CanaryGateCode,
  { traffic, errorRate, bug, hasOutage = false }: Release,
  random: KeyedRandom,
  attempt: number,
): Rollout {
  const state = {};
  const checks: Rollout["checks"][number][] = [];
  for (let minute = 1; minute <= lastMinute; minute += 1) {
    const shared = errorRate + (hasOutage && minute > outage.after && minute <= outage.until ? outage.rate : 0);
    const advance = (previous: Sample | undefined, rate: number, stream: number): Sample => ({
      requests: minute * traffic,
      errors:
        (previous?.errors ?? 0) + drawErrors(traffic, rate, (index) => random.unit(stream, attempt, minute, index)),
    });
    const canary = advance(checks.at(-1)?.canary, shared + (bug && minute > bug.after ? bug.rate : 0), 1);
    const baseline = advance(checks.at(-1)?.baseline, shared, 2);
    checks.push({ canary, baseline });
    const decision = code.decide(state, { ...canary }, { ...baseline }, minute);
    validateResult(
      "decide",
      decision,
      ["wait", "promote", "rollback"].includes(decision),
      '"wait", "promote", or "rollback"',
    );
    if (decision !== "wait") return { decision, checks };
  }
  return { decision: "wait", checks };
}
