import type { Microseconds } from "@fieldbook/kernel";
import { hashPlain, keyedRandom, RunningHash } from "@fieldbook/kernel";
import { failureAndRepair, simulateOutages } from "./failure-and-repair.ts";
import type { Outage } from "./outages.ts";
import { totalLength, whenAtLeast } from "./outages.ts";

/** A dependency of a service. */
export interface Dependency {
  /** From 0 to 1, where 1 never fails. With several replicas, this is each replica's availability. */
  readonly availability: number;
  readonly meanTimeToRepair: Microseconds;
  /** The number of replicas. One is enough to serve. */
  readonly copies: number;
  /**
   * The fraction (0 to 1) of a replica's downtime that's caused by something that takes down every replica. Reliability
   * engineering calls this the beta factor. It has no effect with one replica.
   */
  readonly commonCause: number;
  /** A hard dependency takes the service down with it. A soft one has a fallback, so the service is only degraded. */
  readonly kind: "hard" | "soft";
}

export interface DependenciesRun {
  /** Outages for each dependency, in the order given. */
  readonly outages: readonly (readonly Outage[])[];
  /** The service's own outages. */
  readonly down: readonly Outage[];
  /** How long the service is up but using a fallback. */
  readonly degraded: Microseconds;
  /** A 16-digit hex hash of all outages. */
  readonly traceHash: string;
  /** The total number of failures and repairs. */
  readonly events: number;
}

/** The number of failure processes per dependency: the common cause, then its replicas. */
const maxProcesses = 16;

/**
 * Simulates a service whose dependencies fail and recover independently.
 *
 * @throws RangeError if an availability or fraction is out of range.
 */
export function simulateDependencies(
  dependencies: readonly Dependency[],
  duration: Microseconds,
  seed: number,
): DependenciesRun {
  const random = keyedRandom(seed);
  const hash = new RunningHash();
  let events = 0;
  const generateOutages = (availability: number, meanTimeToRepair: Microseconds, id: number): Outage[] => {
    if (availability === 1) return [];
    const outages = simulateOutages(failureAndRepair(availability, meanTimeToRepair), duration, random, id);
    for (const { from, to } of outages) {
      hash.add(id);
      hash.add(hashPlain(from));
      hash.add(hashPlain(to));
    }
    events += 2 * outages.length;
    return outages;
  };
  const outages = dependencies.map((dependency, index) => {
    checkDependency(dependency, index);
    const { availability, meanTimeToRepair, copies } = dependency;
    const commonCauseAvailability = 1 - dependency.commonCause * (1 - availability);
    const firstId = index * maxProcesses;
    const replicaOutages = Array.from({ length: copies }, (_, replica) =>
      generateOutages(availability / commonCauseAvailability, meanTimeToRepair, firstId + 1 + replica),
    );
    return whenAtLeast(1, [
      generateOutages(commonCauseAvailability, meanTimeToRepair, firstId),
      whenAtLeast(copies, replicaOutages),
    ]);
  });
  const down = whenAtLeast(
    1,
    outages.filter((_, index) => dependencies[index]!.kind === "hard"),
  );
  const degraded = totalLength(whenAtLeast(1, outages)) - totalLength(down);
  for (const { from, to } of down) hash.add(hashPlain([from, to]));
  hash.add(hashPlain(degraded));
  return { outages, down, degraded, traceHash: hash.digest(), events };
}

function checkDependency({ availability, meanTimeToRepair, copies, commonCause }: Dependency, index: number): void {
  const reject = (problem: string): never => {
    throw new RangeError(`Dependency ${index + 1}: ${problem}.`);
  };
  if (!(availability > 0 && availability <= 1))
    reject(`availability must be above 0 and at most 1; got ${availability}`);
  if (!(commonCause >= 0 && commonCause <= 1)) reject(`commonCause must be from 0 to 1; got ${commonCause}`);
  if (!(meanTimeToRepair > 0)) reject(`meanTimeToRepair must be positive; got ${meanTimeToRepair}`);
  if (!Number.isInteger(copies) || copies < 1 || copies >= maxProcesses) {
    reject(`copies must be an integer from 1 to ${maxProcesses - 1}; got ${copies}`);
  }
}
