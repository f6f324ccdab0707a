import type { ServiceGraph } from "@fieldbook/load";
import { isLookup, listCallSites } from "../topology.ts";
import {
  addKeys,
  createDefaultCache,
  createDefaultRetry,
  createDefaultService,
  guessTimeout,
  inferRole,
} from "./defaults.ts";
import type { Edit } from "./edit.ts";
import { applyEdits } from "./edit.ts";
import { ChangeError, parseGraph, assertValid } from "./graph-document.ts";
import { guess, listGuessedPaths } from "./guesses.ts";
import { isAsync } from "@fieldbook/load/internal";
import type { ServiceRole } from "./defaults.ts";
import { baseRate, sizeGuesses } from "./size-guesses.ts";
import type { Traits } from "./sketch-line.ts";
import { parseLine } from "./sketch-line.ts";

/** A sketched document, with notes on any names that weren't drawn as the user might expect. */
export interface SketchResult {
  readonly text: string;
  readonly notes: readonly string[];
}

const blank = "name: My system\nduration: 5 min\n";

const localCacheName = /(?:local|memory|process|lru)[-_]?cache|^(?:lru|caffeine)$/i;

/** Collects the edits for a line, tracking what the earlier ones have added. */
class Sketch {
  readonly edits: Edit[] = [];
  readonly notes = new Set<string>();
  readonly sources: Set<string>;
  hasCache = false;
  /** The length of each step list, by service and path. */
  readonly #steps = new Map<string, Map<string, number>>();
  readonly #calls: { from: string; to: string; path: string; hasCache: boolean }[];
  readonly #graph: ServiceGraph | undefined;
  readonly #traits: ReadonlyMap<string, Traits>;
  /** A new source's requests per second. */
  readonly #rate: number;

  constructor(graph: ServiceGraph | undefined, traits: ReadonlyMap<string, Traits>, rate: number) {
    [this.#graph, this.#traits, this.#rate] = [graph, traits, rate];
    this.sources = new Set(Object.keys(graph?.sources ?? {}));
    this.#calls = (graph === undefined ? [] : listCallSites(graph)).map(({ from, call, path }) => {
      return { from, to: call.to, path, hasCache: call.cache !== undefined };
    });
    for (const [name, { steps, requests = {} }] of Object.entries(graph?.services ?? {})) {
      const lists = Object.entries(requests).map(
        ([type, typeSteps]) => [`requests.${type}`, typeSteps.length] as const,
      );
      this.#steps.set(name, new Map(steps.length === 0 ? lists : [["steps", steps.length], ...lists]));
    }
  }

  addChain(chain: readonly string[]): void {
    const [first, ...rest] = chain;
    let from = this.#resolveName(first!);
    const isSource = this.sources.has(from) || (!this.#steps.has(from) && this.#getRole(from) === "clients");
    if (isSource && rest.length === 0) throw new ChangeError(`Name the service that ${from} calls: ${from} > web.`);
    if (!isSource && !this.#steps.has(from)) {
      // Without a caller, a new service would get no traffic.
      const source = this.#unusedName("users");
      if (this.sources.size > 0)
        this.notes.add(`Nothing calls ${from} yet, so a new source, ${source}, sends it requests.`);
      this.addChain([source, ...chain]);
      return;
    }
    let cache: string | undefined;
    for (const [index, token] of rest.entries()) {
      const to = this.#resolveName(token);
      const isInFront =
        this.#getRole(to).endsWith("cache") && !this.#calls.some((call) => call.from === to) && index < rest.length - 1;
      // A chain that starts with a cache, such as "cdn > web", puts it in front of the first service.
      if (isInFront && cache === undefined) {
        cache = to;
        continue;
      }
      if (this.#traits.get(to)?.role === "local cache")
        throw new ChangeError(`Name the service behind ${to}: ${to} > db.`);
      if (to === from) throw new ChangeError(`${to} can't call itself. Give the second one another name.`);
      if (this.sources.has(to)) throw new ChangeError(`${to} only sends requests, so ${from} can't call it.`);
      const settings = cache === undefined ? undefined : this.#placeCache(cache, from, to);
      if (this.#steps.has(from)) this.#addCall(from, to, settings);
      else this.#addSource(from, to, settings);
      this.#addService(to);
      [from, cache] = [to, undefined];
    }
  }

  setTraits(token: string, { instances, role, shards, healthCheck }: Traits): void {
    const name = this.#resolveName(token);
    if (instances === 0) throw new ChangeError(`${name} can't have 0 instances. Use x1 or more.`);
    const isDatabase =
      role === "database" || (role === "service" && inferRole(name) === "database" ? false : undefined);
    const current = this.#graph?.services[name]?.instances ?? NaN;
    const count = instances ?? (current % (shards ?? 1) === 0 ? undefined : shards);
    const values = Object.entries({ instances: count, shards, healthCheck, database: isDatabase }).filter(
      ([, value]) => value !== undefined,
    );
    if (this.#steps.has(name))
      this.edits.push(...values.map(([key, value]): Edit => [`services.${name}.${key}`, value]));
    else if (values.length > 0)
      this.notes.add(
        `${name} isn't a service, so its ${instances === undefined ? "settings were" : "instance count was"} ignored.`,
      );
    if (role !== "queue") return;
    for (const { path } of this.#calls.filter(({ from }) => from === name)) this.edits.push([`${path}.async`, true]);
  }

  #getRole(name: string): ServiceRole | "local cache" {
    const declared = this.#traits.get(name)?.role;
    if (declared !== undefined) return declared;
    const sites = this.#graph === undefined ? [] : listCallSites(this.#graph);
    const outbound = sites.filter(({ from }) => from === name);
    if (outbound.length > 0 && outbound.every(({ call }) => isAsync(call))) return "queue";
    if (sites.some((site) => isLookup(site) && site.call.to === name)) return "cache";
    return localCacheName.test(name) ? "local cache" : inferRole(name);
  }

  /** Returns a function that creates a call's cache settings, and adds the cache server if there is one. */
  #placeCache(name: string, from: string, to: string): () => object {
    this.hasCache = true;
    if (!this.#steps.has(from)) {
      this.notes.add(
        `"${name}" is on the arrow from ${from} to ${to}. It can be flushed, but it's never slow or down.`,
      );
      return createDefaultCache;
    }
    if (this.#getRole(name) === "local cache") {
      this.notes.add(`Each ${from} instance has its own cache, which is on the arrow to ${to}.`);
      return () => ({ perInstance: true, ...createDefaultCache() });
    }
    this.#addService(name);
    this.notes.add(`${from} looks in ${name} first, and calls ${to} on a miss.`);
    return () => ({ store: { to: name, timeout: guessTimeout() }, ...createDefaultCache() });
  }

  /** Matches an existing name regardless of case. */
  #resolveName(token: string): string {
    const names = [...this.sources, ...this.#steps.keys()];
    return names.includes(token) ? token : (names.find((name) => name.toLowerCase() === token.toLowerCase()) ?? token);
  }

  #unusedName(stem: string): string {
    let name = stem;
    for (let number = 2; this.sources.has(name) || this.#steps.has(name); number += 1) name = `${stem}-${number}`;
    return name;
  }

  #addService(name: string): void {
    if (this.#steps.has(name)) return;
    this.#steps.set(name, new Map([["steps", 1]]));
    const role = this.#getRole(name);
    this.edits.push([`services.${name}`, createDefaultService(role === "local cache" ? "cache" : role)]);
  }

  /** Returns whether the call already exists, adding a cache to it if needed. */
  #reuseCall(from: string, to: string, createCache?: () => object): boolean {
    const calls = this.#calls.filter((call) => call.from === from && call.to === to);
    for (const call of calls) {
      if (createCache === undefined || call.hasCache) continue;
      this.edits.push([`${call.path}.cache`, createCache()]);
      call.hasCache = true;
    }
    return calls.length > 0;
  }

  #addCall(from: string, to: string, createCache?: () => object): void {
    if (this.#reuseCall(from, to, createCache)) return;
    const isQueued = this.#getRole(from) === "queue";
    if (isQueued) this.notes.add(`${from} is a message queue, so its callers don't wait for ${to}.`);
    const lists = this.#steps.get(from)!;
    for (const [list, length] of lists) {
      const step = `services.${from}.${list}[${length}]`;
      this.edits.push([
        step,
        { call: { to, ...(isQueued ? { async: true } : { timeout: guessTimeout() }), cache: createCache?.() } },
      ]);
      this.#calls.push({ from, to, path: `${step}.call`, hasCache: createCache !== undefined });
      lists.set(list, length + 1);
    }
  }

  #addSource(from: string, to: string, createCache?: () => object): void {
    if (this.#reuseCall(from, to, createCache)) return;
    const name = this.#unusedName(from);
    if (name !== from) this.notes.add(`A source calls one service, so ${name} sends the requests to ${to}.`);
    const calls = { to, timeout: guessTimeout(), retry: createDefaultRetry(), cache: createCache?.() };
    this.edits.push([`sources.${name}`, { arrivals: guess(`poisson ${this.#rate}/s`), calls }]);
    this.sources.add(name);
    this.#calls.push({ from, to, path: `sources.${name}.calls`, hasCache: createCache !== undefined });
  }
}

/**
 * Adds the services and calls in a sketch line to a document, which may be blank. Names decide what's a client, a cache,
 * a queue, or a database, and every number that wasn't typed is marked as a guess.
 *
 * @throws ChangeError if the line is malformed or the result isn't a valid graph.
 * @example
 * sketch("", "users > web > cache > db, web > search").text;
 */
export function sketch(text: string, line: string): SketchResult {
  const { chains, traits } = parseLine(line);
  if (chains.length === 0) throw new ChangeError("Type who calls whom, such as users > web > db.");
  const graph = parseGraph(text);
  const guesses = listGuessedPaths(text);
  const guessed = Object.entries(graph?.sources ?? {}).find(([name]) =>
    guesses.includes(`sources.${name}.arrivals`),
  )?.[1].arrivals;
  const builder = new Sketch(graph, traits, guessed?.kind === "poisson" ? guessed.rate : baseRate);
  for (const chain of chains) builder.addChain(chain);
  for (const [name, found] of traits) builder.setTraits(name, found);
  if (builder.edits.length === 0) return { text, notes: ["The diagram already has all of that.", ...builder.notes] };
  const needsKeys = builder.hasCache || (graph !== undefined && listCallSites(graph).some(({ call }) => call.cache));
  const edits = [...builder.edits, ...(needsKeys ? addKeys([...builder.sources], graph) : [])];
  return {
    text: sizeGuesses(assertValid(applyEdits(graph === undefined ? blank : text, edits))),
    notes: [...builder.notes],
  };
}
