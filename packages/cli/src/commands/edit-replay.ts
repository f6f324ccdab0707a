import { inMs } from "@fieldbook/kernel";
import type { Plan, System, SystemRun } from "@fieldbook/engine";
import { compareRuns, count, describeFault, editableFaults, withFaults } from "@fieldbook/lab";
import { UserError, formatVerdict } from "../terminal.ts";

/** Edits to apply to a saved run. Everything else stays the same. */
export interface ReplayEdits {
  /** Fault numbers, starting at 1, as listed by `replay`. */
  readonly without?: readonly string[];
  /** "2=200-400": the second fault from 200 to 400 ms. */
  readonly move?: readonly string[];
  /** "correct", or a mutant. */
  readonly beside?: string;
}

/** Lists the faults that can be moved or removed, with their numbers. */
export const listFaults = (plan: Plan): readonly string[] =>
  editableFaults(plan).map((position, index) => `${index + 1}. ${describeFault(plan.faults[position]!)}`);

/** @throws UserError if an edit has an invalid fault number or time. */
export function applyEdits(plan: Plan, { without = [], move = [] }: ReplayEdits): Plan {
  if (without.length === 0 && move.length === 0) return plan;
  const faults = editableFaults(plan).map((position) => plan.faults[position]!);
  const parsePosition = (option: string, text: string): number => {
    const position = /^\d+$/.test(text) ? Number(text) - 1 : -1;
    if (faults[position] !== undefined) return position;
    const range = faults.length === 0 ? "but the run has none" : `from 1 to ${faults.length}`;
    throw new UserError(`${option} takes a fault number, ${range}; got "${text}".`);
  };
  const moved = [...faults];
  for (const text of move) {
    const [, number = "", from, to] = /^(\d+)=([\d.]+)-([\d.]+)$/.exec(text) ?? [];
    const at = Number(from) * 1_000;
    const until = Number(to) * 1_000;
    if (!(at >= 0 && until > at)) {
      throw new UserError(`--move takes number=from-to in ms, such as --move 1=200-400; got "${text}".`);
    }
    const position = parsePosition("--move", number);
    moved[position] = { ...moved[position]!, at: Math.round(at), until: Math.round(until) };
  }
  const removed = new Set(without.map((text) => parsePosition("--without", text)));
  return withFaults(
    plan,
    moved.filter((_, position) => !removed.has(position)),
  );
}

/** Applies the plan to another version of the system. @throws UserError for an unknown mutant. */
export function buildComparisonPlan(system: System, plan: Plan, variant: string): Plan {
  const { mutant: _, ...correct } = plan;
  if (variant === "correct") return correct;
  if (system.mutants.some(({ id }) => id === variant)) return { ...correct, mutant: variant };
  const names = ["correct", ...system.mutants.map(({ id }) => id)].join(", ");
  throw new UserError(`--beside takes ${names}; got "${variant}".`);
}

/** Reports the second run's result and where its trace diverges from the first. Both runs must be recorded. */
export function formatComparison(label: string, run: SystemRun, other: SystemRun): string {
  const difference = compareRuns(run.run, other.run);
  const verdict = other.verdict === "holds" ? "" : `: ${other.property}. ${other.message}`;
  const summary = `${label}: ${formatVerdict(other.verdict)}${verdict}`;
  if (difference === undefined) return `${summary}\n  The traces are identical.`;
  const { same, at, one: firstEvent = "end of run", other: otherEvent = "end of run" } = difference;
  const divergence = `The traces match for ${count(same)} lines and diverge at ${inMs(at)}`;
  const events = `originally, ${firstEvent.replace(/\.$/, "")}; ${label.toLowerCase()}, ${otherEvent.replace(/\.$/, "")}`;
  return `${summary}\n  ${divergence}: ${events}.`;
}
