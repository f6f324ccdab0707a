import type { Microseconds } from "@fieldbook/kernel";
import { seconds } from "@fieldbook/kernel";
import { createDurationSampler } from "../durations/duration-sampler.ts";
import type { Instance } from "../services/service.ts";
import type { Server } from "../services/server.ts";
import type { Service } from "../services/service.ts";
import { graphStreams } from "../streams.ts";
import type { World } from "../world.ts";
import type { InstanceChanges } from "./instance-changes.ts";

/** The repair time for a poisoned instance if its service doesn't declare one. */
const defaultRepairTime: Microseconds = seconds(60);

const maxInstancesPerService = 100_000;

/** Fails and repairs instances independently. */
export class Failures {
  readonly #world: World;
  readonly #changes: InstanceChanges;

  constructor(world: World, server: Server, changes: InstanceChanges) {
    this.#world = world;
    this.#changes = changes;
    server.onPoison = (instance) => this.#fail(instance, 0, "poison");
  }

  start(service: Service): void {
    if (service.declaration.failure === undefined) return;
    for (const instance of service.instances) this.scheduleFailure(instance, 0);
  }

  /** Schedules an instance's k-th failure. */
  scheduleFailure(instance: Instance, k: number): void {
    const { failure } = instance.service.declaration;
    if (failure === undefined) return;
    const at = this.#world.now + this.#sampleDuration(failure.timeToFailure, instance, graphStreams.timeToFailure, k);
    this.#world.scheduleCallback(at, () => {
      // If the instance is already down, restart its clock.
      if (instance.isUp) this.#fail(instance, k, "failure");
      else if (!instance.isRetired) this.scheduleFailure(instance, k + 1);
    });
  }

  #fail(instance: Instance, k: number, reason: "failure" | "poison"): void {
    const { failure } = instance.service.declaration;
    const downtime =
      failure === undefined
        ? defaultRepairTime
        : this.#sampleDuration(failure.timeToRepair, instance, graphStreams.timeToRepair, k);
    const cause = reason === "poison" ? " because of a poison request" : "";
    this.#world.logEvent("failure", instance.service.name, `${instance.name} fails${cause}.`);
    this.#changes.takeDown(instance, reason);
    this.#world.scheduleCallback(this.#world.now + downtime, () => {
      this.#changes.bringUp(instance, reason);
      this.#world.logEvent("repair", instance.service.name, `${instance.name} recovers.`);
      if (reason === "failure") this.scheduleFailure(instance, k + 1);
    });
  }

  #sampleDuration(
    distribution: Parameters<typeof createDurationSampler>[0],
    instance: Instance,
    stream: number,
    k: number,
  ): Microseconds {
    const id = instance.service.index * maxInstancesPerService + instance.number;
    return createDurationSampler(distribution, this.#world.random, stream, id).draw(k);
  }
}
