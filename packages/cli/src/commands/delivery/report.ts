import type { Account } from "@fieldbook/input";
import { formatAccount } from "@fieldbook/input";
import type { FileLocation } from "@fieldbook/kernel";
import { formatMinute } from "@fieldbook/assess";
import type { Warning, RecordProblem, Measured, Period, Rule } from "@fieldbook/assess";

/** The results for one service. */
export interface ServiceReport {
  readonly name: string;
  readonly measured: Measured;
  readonly warnings: readonly Warning[];
}

export interface DeliveryReport {
  readonly input: readonly Account[];
  /** The patterns of the tags that stand in for deployments. */
  readonly tagPatterns: readonly string[] | undefined;
  readonly period: Period;
  readonly services: readonly ServiceReport[];
  /** The number of deployments, across all services, that failed, were canceled, or are still running. */
  readonly notDeployed: number;
  /** How long after a deployment an incident can still be attributed to it. */
  readonly withinHours: number;
  /** Records that were skipped or had to be interpreted. */
  readonly problems: readonly RecordProblem[];
}

export const describeInput = ({ input, tagPatterns }: DeliveryReport): readonly string[] => [
  ...input.map(formatAccount),
  ...(tagPatterns === undefined
    ? []
    : [`Tag pattern: ${tagPatterns.map((pattern) => `"${pattern}"`).join(", ")}. To change it, use --tags.`]),
];

const isTag = ({ path }: FileLocation): boolean => path.startsWith("tag ");

/** Formats a location as "deploys.jsonl:12", "deploys.json, record 12", or a tag name. */
function formatLocation({ path, line, record }: FileLocation): string {
  if (isTag({ path, line })) return path;
  return record === undefined ? `${path}:${line}` : `${path}, record ${record}`;
}

export const formatProblem = ({ location, message }: RecordProblem): string =>
  `${formatLocation(location)}: ${message}.`;

/** A failed deployment, and the record that shows it failed. */
export interface FailedDeployment {
  readonly at: string;
  readonly name: string;
  readonly rule: Rule;
  readonly shownBy: string;
}

/** Returns the period's failed deployments, oldest first. */
export const listFailedDeployments = (
  { measured }: ServiceReport,
  { period }: DeliveryReport,
): readonly FailedDeployment[] =>
  [...measured.attribution.failures]
    .toSorted(([a], [b]) => a - b)
    .flatMap(([index, { rule, shownBy }]) => {
      const { at, commit, id, location } = measured.timeline.deployments[index]!;
      if (at < period.from || at >= period.until) return [];
      const short = /^[0-9a-f]{12,}$/i.test(commit ?? "") ? commit!.slice(0, 9) : commit;
      const name = (isTag(location) ? id : short) ?? id ?? "–";
      return [{ at: formatMinute(at), name, rule, shownBy: formatLocation(shownBy) }];
    });
