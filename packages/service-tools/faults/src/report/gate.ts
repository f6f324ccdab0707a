/** Decides which failed and unknown results keep the run from passing, given accepted findings and an earlier run. */
import { UserError } from "@fieldbook/kernel";
import { decideVerdict } from "@fieldbook/kernel/verdict";
import type { CheckResult, ToolVerdict } from "@fieldbook/kernel/verdict";
import { checks } from "../catalog.ts";
import type { Acceptance } from "../config/config.ts";
import type { CheckFinding, Result, Run } from "../finding.ts";

/** The results of an earlier run, by finding ID. */
export type Baseline = ReadonlyMap<string, Result>;

export interface GatedFinding extends CheckFinding {
  /** Whether it keeps the run from passing. */
  readonly blocking: boolean;
  /** Its result in the earlier run, or `absent` if it wasn't there. Undefined without an earlier run. */
  readonly previous?: Result | "absent";
  readonly accepted?: { readonly reason: string; readonly until: string; readonly expired: boolean };
}

export interface Report extends Run {
  readonly findings: readonly GatedFinding[];
  readonly hasBaseline: boolean;
  /** The handbook's URL, ending in a slash. */
  readonly handbook: string | undefined;
}

export const reportFormat = "fieldbook-faults/1";
const results = new Set<unknown>(["passed", "failed", "unknown", "noted"]);

/** Parses the `--json` output of an earlier run. @throws UserError */
export function readBaseline(text: string, file: string): Baseline {
  const fix = "Use the output of fieldbook faults --json, or findings.json from --output.";
  let json: { format?: unknown; findings?: unknown } | null;
  try {
    json = JSON.parse(text) as typeof json;
  } catch (error) {
    throw new UserError(`${file} isn't JSON (${(error as Error).message}). ${fix}`);
  }
  if (json?.format !== reportFormat || !Array.isArray(json.findings)) {
    throw new UserError(`${file} isn't a report in the format ${reportFormat}. ${fix}`);
  }
  const entries = (json.findings as ({ id?: unknown; result?: unknown } | null)[]).map((finding, index) => {
    if (typeof finding?.id === "string" && results.has(finding.result))
      return [finding.id, finding.result as Result] as const;
    throw new UserError(`${file}: findings[${index}] has no valid id and result. ${fix}`);
  });
  return new Map(entries);
}

const covers = ({ check, dependency, request }: Acceptance, finding: CheckFinding): boolean =>
  check === finding.check &&
  (dependency === undefined || dependency === finding.dependency) &&
  (request === undefined || request === finding.request);

export interface Gate {
  readonly accept: readonly Acceptance[];
  readonly baseline?: Baseline | undefined;
  readonly handbook?: string | undefined;
}

export function applyGate(run: Run, { accept, baseline, handbook }: Gate): Report {
  const today = run.startedAt.slice(0, 10);
  const findings = run.findings.map((finding): GatedFinding => {
    const previous = baseline && (baseline.get(finding.id) ?? "absent");
    if (finding.result === "passed" || finding.result === "noted") return { ...finding, blocking: false, previous };
    const latest = accept.filter((item) => covers(item, finding)).toSorted((a, b) => b.until.localeCompare(a.until))[0];
    // Only a recorded failure counts as known. Otherwise, a baseline from a busy machine would hide new failures.
    if (latest === undefined) return { ...finding, previous, blocking: previous !== "failed" };
    // An expired acceptance blocks even if the baseline has the failure, or its date would mean nothing.
    const expired = latest.until < today;
    return {
      ...finding,
      previous,
      blocking: expired,
      accepted: { reason: latest.reason, until: latest.until, expired },
    };
  });
  const unused = accept
    .filter(({ check }) => run.experiments.includes(checks[check].experiment))
    .filter((item) => !findings.some((finding) => covers(item, finding) && /failed|unknown/.test(finding.result)))
    .map(
      ({ check }) =>
        `The accept entry for ${check} matches no failed or unknown result. Remove it, or check its dependency and request.`,
    );
  return { ...run, warnings: [...run.warnings, ...unused], findings, hasBaseline: baseline !== undefined, handbook };
}

export const getVerdict = ({ findings }: Report): ToolVerdict => decideVerdict(findings.map(toCheckResult));

/** Returns how a finding counts toward the run's verdict. */
export function toCheckResult({ result, blocking }: GatedFinding): CheckResult {
  if (result === "passed" || result === "noted") return "passed";
  return blocking ? result : "excused";
}
