// All hosts run in one realm, so the globals that a host adds are swapped in and out as its events run.
import { abandon, currentProcess, unsupported } from "../context.ts";
import { NoVerdictError } from "../errors.ts";
import type { SimProcess } from "../model.ts";

type Key = string | symbol;

const { defineProperty } = Reflect;
const describe = (scope: object, key: Key): PropertyDescriptor => Object.getOwnPropertyDescriptor(scope, key)!;
const isTest = ({ host }: SimProcess): boolean => host.name === "test";
/** The objects that hold globals, each with the keys that it had before the test file's other imports. */
const scopes = new Map<object, Pick<ReadonlySet<Key>, "has">>();
/** Built-in globals that each process may replace for itself. Next.js wraps `fetch` in a cache. */
const replaceable: readonly Key[] = ["fetch"];

/** Gives each process that has an entry file its own globals on one object, such as a cached database client. */
export class HostGlobals {
  readonly #scope: object;
  /** The globals that existed before the run, or that the test added. */
  readonly #shared: Set<Key>;
  /** The replaceable globals, and those that the test file added. They leave `#shared` once an entry file starts. */
  #imported: Map<Key, PropertyDescriptor> | undefined;
  readonly #owned = new Map<SimProcess, Map<Key, PropertyDescriptor>>();
  /** The keys that have a stand-in right now, because no isolated process is running. */
  readonly #forwarded = new Set<Key>();
  /** Functions that turn each guarded global back into a plain one. */
  readonly #unguards: (() => void)[] = [];
  readonly #importedKeys: readonly Key[];
  #running: SimProcess | undefined;
  #isClosed = false;

  constructor(scope: object) {
    this.#scope = scope;
    this.#shared = new Set(Reflect.ownKeys(scope));
    this.#importedKeys = [...this.#shared].filter(
      (key) => (scope === globalThis && replaceable.includes(key)) || !scopes.get(scope)!.has(key),
    );
  }

  switchTo(proc: SimProcess | undefined): void {
    if (proc === this.#running || this.#isClosed) return;
    this.#collect();
    this.#running = proc;
    if (proc?.isIsolated) {
      this.#imported ??= this.#takeImported();
      for (const [key, descriptor] of this.#globalsOf(proc)) defineProperty(this.#scope, key, descriptor);
    } else {
      for (const globals of [this.#imported ?? [], ...this.#owned.values()]) {
        for (const [key] of globals) this.#forward(key);
      }
    }
  }

  close(): void {
    this.#collect();
    this.#isClosed = true;
    this.#owned.clear();
    for (const [key, descriptor] of this.#imported ?? []) defineProperty(this.#scope, key, descriptor);
    for (const unguard of this.#unguards.splice(0)) unguard();
  }

  #nameOf(key: Key): string {
    const name = this.#scope === process ? "process" : "globalThis";
    return typeof key === "string" ? `${name}.${key}` : `${name}[${String(key)}]`;
  }

  /** A test often imports the service's database module, whose cached client every replica would then use. */
  #takeImported(): Map<Key, PropertyDescriptor> {
    const imported = new Map<Key, PropertyDescriptor>();
    for (const key of this.#importedKeys) {
      const descriptor = describe(this.#scope, key);
      if (!Object.hasOwn(this.#scope, key) || !Reflect.deleteProperty(this.#scope, key)) continue;
      this.#shared.delete(key);
      imported.set(key, descriptor);
    }
    return imported;
  }

  #globalsOf(proc: SimProcess): Map<Key, PropertyDescriptor> {
    if (!this.#owned.has(proc)) {
      this.#owned.set(proc, new Map([...(this.#imported ?? [])].filter(([key]) => replaceable.includes(key))));
    }
    return this.#owned.get(proc)!;
  }

  /** Removes every private global, and saves those of the process that was running. */
  #collect(): void {
    for (const key of this.#forwarded) Reflect.deleteProperty(this.#scope, key);
    this.#forwarded.clear();
    const added = Reflect.ownKeys(this.#scope).filter((key) => !this.#shared.has(key));
    if (this.#running?.isIsolated) this.#globalsOf(this.#running).clear();
    for (const key of added) {
      const owner = this.#running ?? this.#guessOwner(key);
      const descriptor = describe(this.#scope, key);
      if (owner?.isIsolated && Reflect.deleteProperty(this.#scope, key)) {
        this.#globalsOf(owner).set(key, descriptor);
        continue;
      }
      this.#shared.add(key);
      if (owner === undefined) continue;
      if (descriptor.configurable && descriptor.writable) this.#guard(key, owner, descriptor);
      else if (!isTest(owner)) {
        owner.world.warnings.add(`${owner.host.name} defined ${this.#nameOf(key)}, which all hosts and runs share.`);
      }
    }
  }

  /** Finds the process that added a global during a timer that all hosts share, such as fetch's connect timeout. */
  #guessOwner(key: Key): SimProcess | undefined {
    const candidates = [...this.#owned.keys()].filter(({ alive }) => alive);
    if (candidates.length <= 1) return candidates[0];
    abandon(new NoVerdictError(`it's unclear which host added ${this.#nameOf(key)}. Set it when the host starts.`));
    return undefined;
  }

  /** Lets a host reach its own global from a shared timer. The test and function hosts see theirs, or the first host's. */
  #forward(key: Key): void {
    if (this.#forwarded.has(key) || this.#shared.has(key)) return;
    this.#forwarded.add(key);
    const find = (): Map<Key, PropertyDescriptor> => {
      const proc = currentProcess();
      if (proc?.isIsolated) return this.#globalsOf(proc);
      if (this.#imported?.has(key)) return this.#imported;
      const owners = [...this.#owned].filter(([, globals]) => globals.has(key));
      return (owners.find(([{ alive }]) => alive) ?? owners[0]!)[1];
    };
    defineProperty(this.#scope, key, {
      configurable: true,
      get(): unknown {
        const descriptor = find().get(key);
        return descriptor?.get ? descriptor.get.call(this) : descriptor?.value;
      },
      set(value: unknown) {
        find().set(key, { value, writable: true, enumerable: true, configurable: true });
      },
    });
  }

  /**
   * The test and function hosts share modules that may rely on their globals, so those can't be private. Sharing one
   * between hosts is rejected, except that function hosts may use the test's, like its variables.
   */
  #guard(key: Key, owner: SimProcess, descriptor: PropertyDescriptor): void {
    let user = isTest(owner) ? undefined : owner;
    const check = (): PropertyDescriptor => {
      const proc = currentProcess();
      if (proc === undefined || isTest(proc) || (isTest(owner) && !proc.isIsolated)) return descriptor;
      if (proc === (user ??= proc)) return descriptor;
      const advice = isTest(owner)
        ? `the test added and another process of ${user.host.name} used. Set it before simulate(), where entry files can't see it.`
        : `another process of ${owner.host.name} added. Function hosts share their globals. ` +
          "Start the host from an entry file, or import the module that adds it at the top of the test file.";
      throw unsupported(`used ${this.#nameOf(key)}, which ${advice}`);
    };
    defineProperty(this.#scope, key, {
      get: (): unknown => check().value,
      set(value: unknown) {
        check().value = value;
      },
    });
    this.#unguards.push(() => Object.hasOwn(this.#scope, key) && defineProperty(this.#scope, key, descriptor));
  }
}

export const createHostGlobals = (): HostGlobals[] => [...scopes.keys()].map((scope) => new HostGlobals(scope));

/** Watches a test runner's sandbox for new globals. Entry files never see it. */
export function watchSandbox(sandbox: object): void {
  scopes.set(sandbox, { has: () => true });
}

export function unwatchSandbox(sandbox: object): void {
  scopes.delete(sandbox);
}

const isPrivateScope = (object: object): boolean =>
  (object === globalThis || object === process) && currentProcess()?.isIsolated === true;

const makeRemovable = (scope: object, key: Key, descriptor: PropertyDescriptor): PropertyDescriptor =>
  describe(scope, key)?.configurable === false ? descriptor : { ...descriptor, configurable: true };

/** Keeps a host's new globals removable. `defineProperty` would otherwise make them permanent by default. */
export function installRemovableGlobals(): void {
  for (const scope of [globalThis, process]) scopes.set(scope, new Set(Reflect.ownKeys(scope)));
  // `patch` is too slow for functions that run for every export of every module.
  for (const target of [Object, Reflect]) {
    const original = target.defineProperty as (object: object, key: Key, descriptor: PropertyDescriptor) => unknown;
    const value = (object: object, key: Key, descriptor: PropertyDescriptor): unknown =>
      original(object, key, isPrivateScope(object) ? makeRemovable(object, key, descriptor) : descriptor);
    defineProperty(target, "defineProperty", { value });
  }
  const { defineProperties } = Object;
  const value = (object: object, descriptors: PropertyDescriptorMap): unknown => {
    if (!isPrivateScope(object)) return defineProperties(object, descriptors);
    for (const key of Reflect.ownKeys(descriptors)) Object.defineProperty(object, key, descriptors[key]!);
    return object;
  };
  defineProperty(Object, "defineProperties", { value });
}
