import type { Attempt } from "../records.ts";
import { graphStreams } from "../streams.ts";
import type { World } from "../world.ts";
import type { Instance } from "./service.ts";

/** Reports whether an operator or the service's shedding policy rejects an arriving attempt. */
export function isShed(attempt: Readonly<Attempt>, instance: Instance, { now, random }: World): boolean {
  const { service } = instance;
  const { shed, index } = service;
  if (shed !== undefined && random.unit(graphStreams.shedAttempt, index, attempt.key) < shed.share) return true;
  const { shedding } = service;
  switch (shedding?.kind) {
    case undefined:
      return false;
    case "queue-length":
      return (service.isSharing ? instance.inFlight : instance.waiting) > shedding.above;
    case "deadline": {
      const isFree = instance.busy < service.concurrency && instance.waiting === 0;
      // With processor sharing, all requests are served at once. Otherwise, the ones ahead are split across the
      // servers.
      const rounds = service.isSharing ? instance.inFlight : isFree ? 0 : (instance.waiting + 1) / service.concurrency;
      return now + (rounds + 1) * service.meanWork > attempt.deadline;
    }
    case "priority": {
      const threshold = shedding.thresholds[Math.min(attempt.priority, shedding.thresholds.length - 1)]!;
      return instance.busy / service.concurrency > threshold;
    }
  }
}
