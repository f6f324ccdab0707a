import { readHistory } from "./history.ts";
import type { History } from "./history.ts";
import type { DeploymentRecord } from "./read-deployments.ts";
import type { IncidentRecord } from "./read-incidents.ts";

export const hour = 3_600_000;
export const start = Date.UTC(2026, 8, 1);

/** A commit, with its author and commit times in hours since `start`. */
export interface Change {
  readonly name: string;
  readonly at: number;
  readonly committed?: number;
  readonly subject?: string;
  /** Default: the previous commit. */
  readonly parents?: readonly string[];
}

/** @param changes Oldest first. */
export function buildHistory(changes: readonly Change[]): History {
  const seconds = (hours: number): string => String((start + hours * hour) / 1000);
  const lines = changes.map(({ name, at, committed = at, subject = `change ${name}`, parents }, index) => {
    const parentNames = parents ?? (index === 0 ? [] : [changes[index - 1]!.name]);
    return [name, parentNames.join(" "), seconds(at), seconds(committed), subject].join("\u001f");
  });
  return readHistory(lines.toReversed().join("\n"));
}

export const createDeployment = (
  commit: string | undefined,
  at: number,
  overrides: Partial<DeploymentRecord> = {},
): DeploymentRecord => ({
  location: { path: "deploys.jsonl", line: 1 },
  id: undefined,
  service: undefined,
  environment: undefined,
  commit,
  label: undefined,
  at: start + at * hour,
  repairs: false,
  failed: false,
  restoredAt: undefined,
  ...overrides,
});

export const createIncident = (
  at: number,
  resolvedAt?: number,
  overrides: Partial<IncidentRecord> = {},
): IncidentRecord => ({
  location: { path: "incidents.csv", line: 2 },
  id: undefined,
  service: undefined,
  at: start + at * hour,
  endedAt: resolvedAt === undefined ? undefined : start + resolvedAt * hour,
  causedBy: undefined,
  fixedBy: undefined,
  ...overrides,
});
