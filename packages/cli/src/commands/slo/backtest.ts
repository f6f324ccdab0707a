import type { Account } from "@fieldbook/schema/internal";
import { formatAccount } from "@fieldbook/schema/internal";
import type { PrometheusRelease, RuleGroup } from "@fieldbook/slo";
import { withConstantLabels } from "@fieldbook/slo/internal";
import type { Replay, RuleReplay, ThousandsSeparator } from "@fieldbook/operate";
import { accountForSeries, listTableCaveats } from "@fieldbook/operate/internal";
import type { ExitCode, ExitStatus } from "../../command-line.ts";
import { readInputFile } from "../../files.ts";
import { parseNumberKind } from "../../number-kinds.ts";
import { readZone } from "../../read-zone.ts";
import { readServiceAliases, describeUnmatched } from "../../service-names.ts";
import type { Terminal } from "../../terminal.ts";
import { UserError } from "../../terminal.ts";
import { formatBacktestJson, formatBacktestText, listUnknowns } from "./backtest-text.ts";
import type { SelectionOptions } from "./inputs.ts";
import { resolveHistoryFiles, readTextFiles, readSelectedObjectives, parseRelease } from "./inputs.ts";
import { findRuleProblems, serializeRuleReplay, formatRulesText } from "./rules-text.ts";
import type { UnreadOptions } from "../../unread-input.ts";
import { assertResolved } from "../../unread-input.ts";

export interface BacktestOptions extends SelectionOptions, UnreadOptions {
  readonly history?: readonly string[];
  readonly incidents?: string;
  readonly serviceNames?: readonly string[];
  readonly numbers?: string;
  readonly notFailure?: readonly string[];
  readonly thousands?: ThousandsSeparator;
  readonly zone: string;
  readonly prometheus: string;
  readonly strict?: true;
  readonly json?: true;
}

/** Keeps the alert with this name (or all alerts), plus every recording rule. */
function selectRules(groups: readonly RuleGroup[], name: string | undefined): readonly RuleGroup[] {
  const isSelected = (rule: RuleGroup["rules"][number]): boolean =>
    name === undefined || rule.kind === "record" || rule.name === name;
  const selected = groups.map((group) => ({ ...group, rules: group.rules.filter(isSelected) }));
  return selected.some(({ rules }) => rules.some(({ kind }) => kind === "alert")) ? selected : [];
}

export async function runBacktest(
  files: readonly string[],
  options: BacktestOptions,
  terminal: Terminal,
  status: ExitStatus,
): Promise<void> {
  const operate = await import("@fieldbook/operate");
  const { readMetricsHistory, readKnownIncidents, replay, findUnmatchedServices } = operate;
  const numbers = parseNumberKind(options.numbers);
  if (options.history === undefined) {
    throw new UserError(
      "No metrics to backtest against. Add --history FILE, such as a Prometheus export; see docs/guides/slo.md.",
    );
  }
  const release = parseRelease(options.prometheus);
  const zone = readZone(options.zone);
  const texts = readTextFiles(files);
  const warnings = new Set<string>();
  const warn = (warning: string): void => void warnings.add(warning);
  const isStrict = options.strict === true;
  const groups = selectRules(operate.readAlertRules(texts, warn, { skipsUnparsed: !isStrict }), options.slo);
  const selected = await readSelectedObjectives(texts, options, groups.length > 0, warn).catch((error: unknown) => {
    // A skipped rule may be the reason that there's nothing to test.
    if (groups.length === 0) for (const warning of warnings) terminal.err(`Warning: ${warning}\n`);
    throw error;
  });
  if (selected.length === 0 && options.objective !== undefined) {
    throw new UserError("Alerting rules have their own thresholds. Remove --objective.");
  }
  const input: Account[] = [];
  const incidents =
    options.incidents === undefined
      ? undefined
      : readKnownIncidents({ path: options.incidents, text: readInputFile(options.incidents) }, zone, (rows) =>
          input.push(rows),
        );
  const history = readMetricsHistory(
    options.history.flatMap((file) => resolveHistoryFiles(file, options.thousands)),
    zone,
  );
  const names = readServiceAliases(options.serviceNames);
  const { series, skipped } = history;
  const settings = { incidents, names, release, skipped, goodValues: options.notFailure };
  const replays = replay(selected, operate.keepFiniteSamples(series), { ...settings, numbers });
  if (groups.length > 0 && series.length === 0) {
    throw new UserError(["The history has no usable series.", ...history.warnings].join(" "));
  }
  const rules = groups.length === 0 ? undefined : operate.replayRules(groups, series, settings);
  const backtest = { series, objectives: selected.flat(), replays, groups, incidents: incidents ?? [] };
  input.unshift(...history.input, accountForSeries(backtest, skipped));
  assertResolved(input, options, ["Metrics need all their failures in errors, and incidents need resolved_at."]);
  const caveats = listTableCaveats(backtest);
  const messages = new Set(caveats.map(({ message }) => message));
  const notes = [...warnings, ...history.warnings, ...operate.collectHistoryWarnings(backtest), ...messages];
  const failsStrict = isStrict && caveats.some((caveat) => caveat.failsStrict);
  terminal.out(formatResults({ replays, rules, input, warnings: notes, failsStrict }, release, options));
  const services = selected.flatMap(([objective]) => objective?.service ?? []);
  const allHaveServices = selected.length > 0 && services.length === selected.length && rules === undefined;
  const unmatched = allHaveServices ? findUnmatchedServices(incidents ?? [], services, names) : [];
  if (unmatched.length > 0) terminal.err(`fieldbook: ${describeUnmatched(unmatched, services)}\n`);
  const codes = selected.length === 0 ? [] : [getObjectivesExitCode(replays)];
  if (rules !== undefined) {
    const code = getRulesExitCode(rules, isStrict);
    // A label that prints `$value` can leave an alert unknown. Without --strict, the exit code ignores that label.
    const constantLabelGroups = code === 2 && !isStrict ? withConstantLabels(groups) : undefined;
    if (constantLabelGroups === undefined) codes.push(code);
    else codes.push(getRulesExitCode(operate.replayRules(constantLabelGroups, series, settings), false));
  }
  if (failsStrict) codes.push(2);
  status.code = combineExitCodes(codes);
}

/** A failure (1) outranks a missing verdict (2). */
function combineExitCodes(codes: readonly ExitCode[]): ExitCode {
  if (codes.includes(1)) return 1;
  return codes.includes(2) ? 2 : 0;
}

interface Results {
  readonly input: readonly Account[];
  readonly replays: readonly Replay[];
  readonly rules: RuleReplay | undefined;
  readonly warnings: readonly string[];
  /** Whether `--strict` withholds the verdict because of a warning about the table. */
  readonly failsStrict: boolean;
}

function formatResults(
  { replays, rules, input, warnings, failsStrict }: Results,
  release: PrometheusRelease,
  { json, strict }: BacktestOptions,
): string {
  if (json === true)
    return formatBacktestJson(replays, { ...(rules === undefined ? {} : serializeRuleReplay(rules)), input, warnings });
  const noVerdict = failsStrict ? "? No verdict under --strict. Fix the warnings about the table below." : undefined;
  const texts = [
    replays.length === 0 ? "" : formatBacktestText(replays, release, noVerdict),
    rules === undefined ? "" : formatRulesText(rules, strict === true, noVerdict),
    `Input: ${input.map(formatAccount).join(" ")}\n`,
    warnings.map((warning) => `Warning: ${warning}\n`).join(""),
  ];
  return texts.filter((text) => text !== "").join("\n");
}

/** Alerts whose metrics weren't exported at all don't affect the exit code, as long as others were evaluated. */
function getRulesExitCode(rules: RuleReplay, isStrict: boolean): ExitCode {
  if (findRuleProblems(rules, isStrict).length > 0) return 1;
  const isIncomplete = rules.alerts.some(({ unknown }) => unknown?.isExported === true);
  const hasResult = rules.alerts.some(({ unknown, coveredBy }) => unknown === undefined && coveredBy === undefined);
  return isIncomplete || rules.unknown.length > 0 || !hasResult ? 2 : 0;
}

/** Returns 1 for a problem, and 2 if an SLO is unknown although some of its metrics were exported. */
function getObjectivesExitCode(replays: readonly Replay[]): ExitCode {
  const hasProblem = ({ results, unknownReason }: Replay): boolean =>
    unknownReason?.isBlind === true || (results.length > 0 && results.every(({ problems }) => problems.length > 0));
  if (replays.some(hasProblem)) return 1;
  const isUnknown = ({ results, unknownReason }: Replay): boolean =>
    results.length === 0
      ? unknownReason?.isExported === true
      : results.every(({ result, problems }) => problems.length + listUnknowns(result).length > 0);
  return replays.some(isUnknown) || replays.every(({ results }) => results.length === 0) ? 2 : 0;
}
