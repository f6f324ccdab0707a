import type { Rollout } from "../declaration.ts";
import type { Instance, Service } from "../services/service.ts";
import type { World } from "../world.ts";
import type { Scheduler } from "./incidents.ts";
import type { InstanceChanges } from "./instance-changes.ts";

/** How often a gate checks during a wave's bake time. */
const checksPerBake = 10;
const restarting = "restart";

/** Rolls out a version or config in waves, baking each one before the next. */
export class RolloutRun {
  readonly #world: World;
  readonly #service: Service;
  readonly #rollout: Rollout;
  readonly #changes: InstanceChanges;
  /** Instances on which the bug is active. */
  readonly #faulty = new Set<Instance>();
  #isDataChanged = false;
  /** Instances that have the new version or are being updated. */
  readonly #updated = new Set<Instance>();
  /** Callbacks to run when an instance has drained. */
  readonly #onDrained = new Map<Instance, () => void>();
  #isHalted = false;
  #isRolledBack = false;

  constructor(world: World, service: Service, rollout: Rollout, changes: InstanceChanges) {
    this.#world = world;
    this.#service = service;
    this.#rollout = rollout;
    this.#changes = changes;
  }

  start(scheduleAt: Scheduler): void {
    scheduleAt(this.#rollout.at, () => this.#startWave(0));
    const { dataChangesAt } = this.#rollout;
    if (dataChangesAt !== undefined) scheduleAt(dataChangesAt, () => this.#changeData());
  }

  /** Rolls every instance back to the old version, at an operator's request. */
  rollBack(): void {
    if (this.#isRolledBack) return;
    this.#isHalted = true;
    const { name } = this.#service;
    this.#world.logEvent("rollout", name, `The rollout to ${name} is rolled back.`);
    this.#revertAll();
  }

  /** Handles an instance that has drained and returns whether this rollout was waiting for it. */
  handleDrained(instance: Instance): boolean {
    const resume = this.#onDrained.get(instance);
    if (resume === undefined) return false;
    this.#onDrained.delete(instance);
    resume();
    return true;
  }

  #startWave(index: number): void {
    if (this.#isHalted) return;
    const { waves, bake, what: changeKind } = this.#rollout;
    const active = this.#service.instances.filter((instance) => !instance.isRetired);
    const targetCount = Math.ceil(waves[index]! * active.length - 1e-9);
    const batch = active.filter((instance) => !this.#updated.has(instance)).slice(0, targetCount - this.#updated.size);
    const { name } = this.#service;
    const progress = `${this.#updated.size + batch.length} of ${active.length} instances`;
    this.#world.logEvent("rollout", name, `Wave ${index + 1}: the new ${changeKind} reaches ${progress} of ${name}.`);
    for (const instance of batch) {
      this.#updated.add(instance);
      instance.newServed = 0;
      instance.newErrors = 0;
      this.#change(instance, () => this.#upgrade(instance));
    }
    if (targetCount === active.length) this.#service.onAdded.add(this.#adopt);
    for (let check = 1; check <= checksPerBake; check += 1) {
      this.#world.scheduleCallback(this.#world.now + Math.round((bake * check) / checksPerBake), () =>
        this.#checkHealth(index, check === checksPerBake),
      );
    }
  }

  /** Once the rollout is complete, instances that an operator adds get the new version too. */
  readonly #adopt = (instance: Instance): void => {
    this.#updated.add(instance);
    this.#upgrade(instance);
  };

  #checkHealth(wave: number, isLast: boolean): void {
    if (this.#isHalted) return;
    const { gate, waves } = this.#rollout;
    let served = 0;
    let errors = 0;
    for (const { newServed, newErrors } of this.#updated) {
      served += newServed;
      errors += newErrors;
    }
    if (gate !== undefined && served >= gate.minimum && errors / served > gate.errorShare)
      return this.#halt(errors, served);
    if (isLast && wave + 1 < waves.length) this.#startWave(wave + 1);
  }

  #halt(errors: number, served: number): void {
    this.#isHalted = true;
    const { name } = this.#service;
    const rollsBack = this.#rollout.gate?.rollBack === true;
    const outcome = rollsBack ? "halted and rolled back" : "halted";
    const reason = `${errors} of ${served} requests failed`;
    this.#world.logEvent("rollout", name, `The rollout to ${name} is ${outcome}: ${reason} on the new instances.`);
    if (!rollsBack) return;
    this.#revertAll();
  }

  #revertAll(): void {
    this.#isRolledBack = true;
    this.#service.onAdded.delete(this.#adopt);
    for (const instance of this.#updated) this.#change(instance, () => this.#revert(instance));
  }

  /** A version needs a drain and a restart. A config change needs neither. */
  #change(instance: Instance, apply: () => void): void {
    const { what: changeKind, restart = 0 } = this.#rollout;
    if (changeKind === "configuration" || !instance.isUp) return apply();
    this.#onDrained.set(instance, () => {
      this.#changes.takeDown(instance, restarting);
      this.#world.scheduleCallback(this.#world.now + restart, () => {
        apply();
        instance.isDraining = false;
        this.#changes.bringUp(instance, restarting);
      });
    });
    this.#changes.drain(instance);
  }

  #upgrade(instance: Instance): void {
    if (instance.isNew || this.#isRolledBack) return;
    instance.isNew = true;
    this.#setCompatible(instance, this.#isDataChanged);
    const { after = 0 } = this.#rollout.defect ?? {};
    if (after === 0) return this.#injectDefect(instance);
    this.#world.scheduleCallback(this.#world.now + after, () => {
      if (instance.isNew) this.#injectDefect(instance);
    });
  }

  #revert(instance: Instance): void {
    if (!instance.isNew) return;
    instance.isNew = false;
    this.#setCompatible(instance, !this.#isDataChanged);
    if (!this.#faulty.delete(instance)) return;
    const { errorShare, slowdown } = this.#rollout.defect ?? {};
    if (errorShare !== undefined) removeErrors(instance, errorShare);
    if (slowdown !== undefined) instance.slowness /= slowdown;
  }

  /** Activates the bug on an instance. */
  #injectDefect(instance: Instance): void {
    this.#faulty.add(instance);
    const { errorShare, slowdown } = this.#rollout.defect ?? {};
    if (errorShare !== undefined) addErrors(instance, errorShare);
    if (slowdown !== undefined) instance.slowness *= slowdown;
  }

  #changeData(): void {
    this.#isDataChanged = true;
    const { name, instances } = this.#service;
    this.#world.logEvent("rollout", name, `The shared data format of ${name} changes.`);
    for (const instance of instances) this.#setCompatible(instance, instance.isNew);
  }

  /** Makes the version that can't read the current data format return errors. */
  #setCompatible(instance: Instance, isCompatible: boolean): void {
    if (this.#rollout.dataChangesAt === undefined) return;
    if (isCompatible) removeErrors(instance, 1);
    else addErrors(instance, 1);
  }
}

function addErrors(instance: Instance, errorRate: number): void {
  instance.errorRates = [...instance.errorRates, errorRate];
}

function removeErrors(instance: Instance, errorRate: number): void {
  const index = instance.errorRates.indexOf(errorRate);
  if (index >= 0) instance.errorRates = instance.errorRates.toSpliced(index, 1);
}
