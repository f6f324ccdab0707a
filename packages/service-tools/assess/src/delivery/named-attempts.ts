import type { IncidentRecord } from "./read-incidents.ts";

interface Deployment extends Pick<IncidentRecord, "id" | "service" | "at"> {
  readonly commit: string | undefined;
  readonly environment: string | undefined;
}

/** An incident or a rollback, which can name the deployment that caused it. */
type Cause = Pick<IncidentRecord, "causedBy" | "service" | "at">;

const isHash = (name: string): boolean => /^[\da-f]{7,64}$/i.test(name);

const isSameCommit = (a: string, b: string): boolean =>
  a === b || (isHash(a) && isHash(b) && (a.startsWith(b) || b.startsWith(a)));

const isSameName = (a: string | undefined, b: string | undefined): boolean => a?.toLowerCase() === b?.toLowerCase();

/**
 * Returns the failed or unfinished deployments that went live after all, because an incident names them as its cause.
 *
 * @param attempts The deployments whose result isn't a success.
 * @param live The successful ones.
 */
export function findNamedAttempts(
  attempts: readonly Deployment[],
  live: readonly Deployment[],
  incidents: readonly Cause[],
): ReadonlySet<Deployment> {
  const newestFirst = attempts.toSorted((a, b) => b.at - a.at);
  const findById = ({ causedBy, service }: Cause): Deployment | undefined => {
    // IDs may restart for each service. If there's still a tie, the successful deployment is the likelier one.
    const named = [...live, ...newestFirst].filter(({ id }) => id === causedBy);
    return named.find((record) => isSameName(record.service, service)) ?? named[0];
  };
  const findByCommit = ({ causedBy, at }: Cause): Deployment | undefined => {
    const hasCommit = ({ commit }: Deployment): boolean => commit !== undefined && isSameCommit(commit, causedBy!);
    // A commit also ships with any later deployment, so the attempt has to be the only way that it could have gone live.
    const couldShipInstead = (other: Deployment, attempt: Deployment): boolean =>
      other.at <= at &&
      (other.at >= attempt.at || hasCommit(other)) &&
      isSameName(other.service, attempt.service) &&
      isSameName(other.environment, attempt.environment);
    return newestFirst.find(
      (attempt) => attempt.at <= at && hasCommit(attempt) && !live.some((other) => couldShipInstead(other, attempt)),
    );
  };
  const named = new Set(
    incidents
      .filter(({ causedBy }) => attempts.length > 0 && causedBy !== undefined)
      .map((incident) => findById(incident) ?? findByCommit(incident)),
  );
  return new Set(attempts.filter((attempt) => named.has(attempt)));
}
