import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import type { PrometheusRelease, RuleGroup, ServiceObjective } from "@fieldbook/slo";
import type { MetricsFile, ThousandsSeparator } from "@fieldbook/assess";
import { readInputFile } from "../../files.ts";
import { parsePercentage } from "../../numbers.ts";
import { UserError } from "../../terminal.ts";

export interface SelectionOptions {
  readonly slo?: string;
  readonly skip?: readonly string[];
  readonly objective?: readonly string[];
}

interface TextFile {
  readonly path: string;
  readonly text: string;
}

export const readTextFiles = (files: readonly string[]): readonly TextFile[] =>
  files.map((path) => ({ path, text: readInputFile(path) }));

interface Selection {
  /** Each SLO with its own target, or with every `--objective` target. */
  readonly objectives: readonly ServiceObjective[][];
  /** The selected alerts, plus every recording rule. Empty if no alert is selected. */
  readonly groups: readonly RuleGroup[];
  readonly skipped: readonly string[];
}

const listAlertNames = (groups: readonly RuleGroup[]): readonly string[] =>
  groups.flatMap(({ rules }) => rules.flatMap(({ kind, name }) => (kind === "alert" ? [name] : [])));

/** Applies `--slo`, `--skip`, and `--objective`. */
export async function selectChecks(
  objectives: readonly ServiceObjective[],
  groups: readonly RuleGroup[],
  { slo, skip = [], objective = [] }: SelectionOptions,
): Promise<Selection> {
  const { withTarget } = await import("@fieldbook/slo");
  const names = [...new Set([...objectives.map(({ name }) => name), ...listAlertNames(groups)])];
  const misspelled = [slo, ...skip].find((name) => name !== undefined && !names.includes(name));
  if (misspelled !== undefined) {
    const kind = groups.length === 0 ? "SLO" : "SLO or alert";
    throw new UserError(`There's no ${kind} "${misspelled}". Choose one of: ${names.join(", ")}.`);
  }
  const isChosen = (name: string): boolean => slo === undefined || name === slo;
  const isSelected = ({ name }: { readonly name: string }): boolean => isChosen(name) && !skip.includes(name);
  const selectedGroups = groups.map((group) => ({
    ...group,
    rules: group.rules.filter((rule) => rule.kind === "record" || isSelected(rule)),
  }));
  const targets = objective.map((text) => parsePercentage("--objective", text, "99.5"));
  return {
    objectives: objectives
      .filter(isSelected)
      .map((item) => (targets.length === 0 ? [item] : targets.map((target) => withTarget(item, target)))),
    groups: listAlertNames(selectedGroups).length > 0 ? selectedGroups : [],
    skipped: [...new Set(skip)].filter(isChosen),
  };
}

/** Maps a version to the oldest release with the same query semantics: "3.1.0" → "3.0". */
export function parseRelease(text: string): PrometheusRelease {
  const [, major, minor = "0"] = /^v?(\d+)(?:\.(\d+))?(?:\.\d+)*$/.exec(text.trim()) ?? [];
  if (major === undefined || Number(major) < 2) {
    throw new UserError(`--prometheus takes version 2.0 or later, such as 2.53; got "${text}".`);
  }
  return Number(major) >= 3 ? "3.0" : Number(minor) >= 51 ? "2.51" : "2.0";
}

/** Reads a `--history` argument: a file or a directory, optionally with a role, as in "total=all.json". */
export function resolveHistoryFiles(argument: string, thousands?: ThousandsSeparator): readonly MetricsFile[] {
  const as = (["total", "bad", "good"] as const).find((role) => argument.startsWith(`${role}=`));
  const name = as === undefined ? argument : argument.slice(as.length + 1);
  const isDir = statSync(name, { throwIfNoEntry: false })?.isDirectory() === true;
  const files = isDir ? readdirSync(name).filter((file) => !file.startsWith(".")) : [];
  const paths = isDir ? files.toSorted().map((file) => join(name, file)) : [name];
  return paths.map((path) => ({ path, text: readInputFile(path), as, thousands }));
}
