import type { Action } from "../action.ts";
import { RetryLimit } from "../clients/retry-limit.ts";
import type { Service } from "../services/service.ts";
import type { Scheduler, IncidentContext } from "./incidents.ts";
import { IncidentRun } from "./incidents.ts";
import { RolloutRun } from "./rollouts.ts";

/** Applies operator actions to a run. */
export class Actions {
  readonly #context: IncidentContext;
  readonly #incidents: readonly IncidentRun[];
  readonly #rollouts: RolloutRun[];

  /** @param rollouts The graph's rollouts. New ones are appended so that they're notified when an instance drains. */
  constructor(context: IncidentContext, incidents: readonly IncidentRun[], rollouts: RolloutRun[]) {
    this.#context = context;
    this.#incidents = incidents;
    this.#rollouts = rollouts;
  }

  /** @param id An ID that's distinct from those of the graph's incidents and other actions. */
  schedule(action: Action, id: number, scheduleAt: Scheduler): void {
    const { world, services, changes } = this.#context;
    switch (action.kind) {
      case "end-incident":
        return scheduleAt(action.at, () => this.#incidents[action.incident]!.end());
      case "roll-back": {
        const rollout = this.#rollouts[action.rollout]!;
        return scheduleAt(action.at, () => rollout.rollBack());
      }
      case "rollout": {
        const run = new RolloutRun(world, services.get(action.service)!, action, changes);
        this.#rollouts.push(run);
        return run.start(scheduleAt);
      }
      case "drain":
        return scheduleAt(action.at, () => this.#drain(services.get(action.service)!, action.instance));
      case "shed": {
        const service = services.get(action.service)!;
        scheduleAt(action.at, () => void (service.shed = action));
        return scheduleAt(action.until, () => {
          if (service.shed === action) service.shed = undefined;
        });
      }
      case "limit-retries":
        return scheduleAt(action.at, () => void (services.get(action.service)!.retryLimit = new RetryLimit(action)));
      case "scale-on":
        return scheduleAt(action.at, () => void (services.get(action.service)!.scalingMetric = action.metric));
      default:
        return new IncidentRun(action, id, this.#context).schedule(scheduleAt);
    }
  }

  #drain(service: Service, instanceNumber: number | undefined): void {
    const instance =
      instanceNumber === undefined ? service.candidates(-1).slice(1).at(-1) : service.instances[instanceNumber - 1];
    if (instance !== undefined && !instance.isRetired) this.#context.changes.drain(instance);
  }
}
