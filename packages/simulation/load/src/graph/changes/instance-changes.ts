import type { Server } from "../services/server.ts";
import type { Instance, Service } from "../services/service.ts";
import type { World } from "../world.ts";

/** Takes instances down and brings them back. An instance can be down for several reasons at once. */
export class InstanceChanges {
  readonly #world: World;
  readonly #server: Server;
  readonly #upListeners: ((instance: Instance) => void)[] = [];
  readonly #stoppedListeners: ((instance: Instance) => void)[] = [];

  constructor(world: World, server: Server) {
    this.#world = world;
    this.#server = server;
  }

  /** Registers a callback for when an instance comes back up. */
  onUp(listener: (instance: Instance) => void): void {
    this.#upListeners.push(listener);
  }

  /** Registers a callback for when an instance goes down or is removed. */
  onStopped(listener: (instance: Instance) => void): void {
    this.#stoppedListeners.push(listener);
  }

  /** Adds an instance that serves immediately. */
  add(service: Service): Instance {
    service.use.advanceTo(this.#world.now);
    const instance = service.addInstance();
    for (const listener of service.onAdded) listener(instance);
    return instance;
  }

  /** Takes an instance down, losing its requests in progress. */
  takeDown(instance: Instance, reason: string): void {
    const wasUp = instance.isUp;
    instance.downFor.add(reason);
    if (!wasUp) return;
    this.#delayHealth(instance);
    this.#handleChange(instance, true);
  }

  bringUp(instance: Instance, reason: string): void {
    const wasUp = instance.isUp;
    instance.downFor.delete(reason);
    if (wasUp || !instance.isUp) return;
    this.#delayHealth(instance);
    this.#handleChange(instance, false);
    for (const listener of this.#upListeners) listener(instance);
  }

  /** Hides a change in an instance's health from load balancers until a health check would notice it. */
  #delayHealth(instance: Instance): void {
    const { healthCheck } = instance.service.declaration;
    // A change that undoes an unnoticed one leaves nothing to notice.
    const isUndone = instance.staleHealth !== undefined;
    instance.staleHealth = undefined;
    const delay = (instance.isUp ? healthCheck?.healthyAfter : healthCheck?.unhealthyAfter) ?? 0;
    if (isUndone || delay === 0 || (!instance.isUp && instance.isDraining)) return;
    const stale = { isUp: !instance.isUp };
    instance.staleHealth = stale;
    this.#world.scheduleCallback(this.#world.now + delay, () => {
      if (instance.staleHealth !== stale) return;
      instance.staleHealth = undefined;
      instance.service.use.advanceTo(this.#world.now);
      instance.service.rotationChanged();
    });
  }

  /** Stops sending new requests to an instance. */
  drain(instance: Instance): void {
    instance.isDraining = true;
    this.#handleChange(instance, false);
    if (instance.inFlight === 0) this.#server.onDrained(instance);
  }

  undrain(instance: Instance): void {
    instance.isDraining = false;
    this.#handleChange(instance, false);
  }

  /** Removes an instance permanently. */
  retire(instance: Instance): void {
    instance.isRetired = true;
    this.#handleChange(instance, false);
  }

  #handleChange(instance: Instance, dropsRequests: boolean): void {
    const { service } = instance;
    service.use.advanceTo(this.#world.now);
    service.rotationChanged();
    if (dropsRequests) this.#server.failAll(instance);
    if (!instance.isUp) for (const listener of this.#stoppedListeners) listener(instance);
  }
}
