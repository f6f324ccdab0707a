import type { Microseconds } from "@fieldbook/kernel";
import type { Autoscaling } from "../declaration.ts";
import type { Instance, Service } from "../services/service.ts";
import { starting } from "../services/service.ts";
import type { World } from "../world.ts";
import type { Failures } from "./failures.ts";
import type { InstanceChanges } from "./instance-changes.ts";

/** Reports whether an instance is up or starting. One that's down gets replaced. */
const isCounted = ({ isRetired, isDraining, isUp, downFor }: Instance): boolean =>
  !isRetired && !isDraining && (isUp || downFor.has(starting));

/**
 * A target-tracking autoscaler. It periodically picks the instance count that would have met the target utilization,
 * ignoring instances that are down. New instances serve after their startup time. Extra ones are drained, at most once
 * per cooldown.
 */
export class Autoscaler {
  readonly #world: World;
  readonly #service: Service;
  readonly #config: Autoscaling;
  readonly #changes: InstanceChanges;
  readonly #failures: Failures;
  #busyBefore = 0;
  #blockedBefore = 0;
  #lastScaleInAt: Microseconds = -Infinity;

  constructor(world: World, service: Service, changes: InstanceChanges, failures: Failures) {
    this.#world = world;
    this.#service = service;
    this.#config = service.declaration.autoscaling!;
    this.#changes = changes;
    this.#failures = failures;
  }

  start(): void {
    this.#schedule();
  }

  #schedule(): void {
    this.#world.scheduleCallback(this.#world.now + this.#config.every, () => {
      this.#evaluate();
      this.#schedule();
    });
  }

  #evaluate(): void {
    const { min, max, target, every, coolDown } = this.#config;
    const { use, serversPerInstance, scalingMetric } = this.#service;
    use.advanceTo(this.#world.now);
    const blocked = scalingMetric === "cpu" ? use.blockedArea - this.#blockedBefore : 0;
    const busy = (use.busyArea - this.#busyBefore - blocked) / every;
    this.#busyBefore = use.busyArea;
    this.#blockedBefore = use.blockedArea;
    const active = this.#service.instances.filter(isCounted);
    const desired = Math.min(max, Math.max(min, Math.ceil(busy / (serversPerInstance * target) - 1e-9)));
    if (desired > active.length) return this.#add(desired - active.length, active.length);
    if (desired === active.length || this.#world.now - this.#lastScaleInAt < coolDown) return;
    this.#lastScaleInAt = this.#world.now;
    this.#remove(active.slice(desired), active.length);
  }

  #add(count: number, from: number): void {
    const { name } = this.#service;
    this.#world.logEvent("scaling", name, `${name} scales out from ${from} to ${from + count} instances.`);
    for (let added = 0; added < count; added += 1) {
      this.#service.use.advanceTo(this.#world.now);
      const instance = this.#service.addInstance();
      instance.downFor.add(starting);
      this.#service.rotationChanged();
      this.#world.scheduleCallback(this.#world.now + this.#config.startUp, () => {
        this.#changes.bringUp(instance, starting);
        this.#failures.scheduleFailure(instance, 0);
      });
    }
  }

  /** Drains the newest instances first. */
  #remove(instances: readonly Instance[], from: number): void {
    const { name } = this.#service;
    const remaining = from - instances.length;
    this.#world.logEvent("scaling", name, `${name} scales in from ${from} to ${remaining} instances.`);
    for (const instance of instances) this.#changes.drain(instance);
  }
}
