import { accessSync, constants, existsSync, statSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { findIsolationLevel, isolationLevels } from "@fieldbook/check";
import type { Fault } from "@fieldbook/engine";
import { nemeses, programFaults, services, topologies } from "@fieldbook/host";
import type { TestConfig } from "@fieldbook/host";
import { readTextFile } from "../../files.ts";
import { parseInteger } from "../../numbers.ts";
import { UserError } from "../../terminal.ts";
import { resolveWorkload } from "./load-workload.ts";

/** The unparsed options that define a test. */
export interface ConfigOptions {
  readonly workload: string;
  readonly bin: string;
  readonly consistencyModels: string;
  readonly keyCount?: string;
  readonly latency: string;
  readonly latencyDist: string;
  readonly maxTxnLength: string;
  readonly maxWritesPerKey: string;
  readonly nodeCount?: string;
  readonly node?: readonly string[];
  readonly nodes?: string;
  readonly nodesFile?: string;
  readonly nemesis?: string;
  readonly nemesisInterval: string;
  readonly rate: string;
  readonly topology: string;
  readonly concurrency: string;
  readonly timeLimit: string;
  readonly faults?: string;
}

/** Each node is a separate process. */
const maxNodes = 100;

/** The engine can address 1,024 clients. */
const maxClients = 1_000;

/** The values of `--clock`. */
export const clocks = ["auto", "virtual", "real"] as const;

const splitList = (text: string): readonly string[] => text.split(/\s*[,\n]\s*/).filter((part) => part !== "");

/** An empty string is probably an unset shell variable, so it's rejected like any unknown name. */
const splitFaults = (text: string | undefined): readonly string[] => (text === "" ? [""] : splitList(text ?? ""));

/** @throws UserError that lists the valid choices. */
export function readChoice<Choice extends string>(option: string, text: string, choices: readonly Choice[]): Choice {
  const choice = choices.find((candidate) => candidate === text);
  if (choice !== undefined) return choice;
  throw new UserError(`${option} takes ${choices.join(", ")}; got "${text}".`);
}

/** Parses isolation levels, accepting any of their aliases. */
function parseLevels(text: string): readonly string[] {
  return splitList(text).map((name) => {
    const level = findIsolationLevel(name);
    if (level !== undefined) return level;
    throw new UserError(`--consistency-models takes ${isolationLevels.join(", ")}; got "${name}".`);
  });
}

/** @throws UserError that names the invalid option. */
export async function readConfig(options: ConfigOptions, args: readonly string[]): Promise<TestConfig> {
  const names = readNames(options);
  const duration = parseSeconds("--time-limit", options.timeLimit);
  const { keyCount } = options;
  return {
    workload: resolveWorkload(options.workload),
    bin: findProgram(options.bin),
    args,
    names,
    clients: parseClients(options.concurrency, names.length),
    rate: parseNumber("--rate", options.rate, 1e6),
    duration,
    latency: Math.round(1_000 * parseNumber("--latency", options.latency, 600_000, "a number of ms")),
    latencyKind: readChoice("--latency-dist", options.latencyDist, ["constant", "uniform", "exponential"]),
    topology: readChoice("--topology", options.topology, topologies),
    faults: await readFaults(options, names),
    faultInterval: parseSeconds("--nemesis-interval", options.nemesisInterval),
    ...(keyCount === undefined ? {} : { keyCount: parseInteger("--key-count", keyCount, 1, 1e6) }),
    maxTxnLength: parseInteger("--max-txn-length", options.maxTxnLength, 1, 1_000),
    maxWritesPerKey: parseInteger("--max-writes-per-key", options.maxWritesPerKey, 1, Number.MAX_SAFE_INTEGER),
    consistency: parseLevels(options.consistencyModels),
  };
}

/** @param expected Describes the expected value and its unit. */
function parseNumber(option: string, text: string, max: number, expected = "a number"): number {
  const value = text.trim() === "" ? NaN : Number(text);
  if (value >= 0 && value <= max) return value;
  throw new UserError(`${option} takes ${expected} from 0 to ${max}; got "${text}".`);
}

/** Returns microseconds. */
function parseSeconds(option: string, text: string): number {
  const value = parseNumber(option, text, 1e6, "a number of seconds");
  if (value > 0) return Math.round(1e6 * value);
  throw new UserError(`${option} takes a positive number of seconds; got "${text}".`);
}

/** With `--node-count`, node names start at n0, as in Maelstrom. */
function readNames({ nodeCount, node, nodes, nodesFile }: ConfigOptions): readonly string[] {
  if (nodeCount !== undefined) {
    return Array.from({ length: parseInteger("--node-count", nodeCount, 1, maxNodes) }, (_, index) => `n${index}`);
  }
  const specified = [
    ...(node ?? []),
    ...splitList(nodes ?? ""),
    ...(nodesFile === undefined ? [] : splitList(readTextFile(nodesFile))),
  ];
  const names = specified.length === 0 ? ["n1", "n2", "n3", "n4", "n5"] : specified;
  if (names.length > maxNodes) throw new UserError(`A test can have at most ${maxNodes} nodes; got ${names.length}.`);
  const duplicate = names.find((name, index) => names.indexOf(name) !== index);
  if (duplicate !== undefined) throw new UserError(`Two nodes are named "${duplicate}".`);
  const reserved = names.find((name) => /^c\d+$/.test(name) || services.some((service) => service.name === name));
  if (reserved !== undefined)
    throw new UserError(`A node can't be named "${reserved}", because a client or service uses that name.`);
  return names;
}

/** Parses "10", or "2n" for two clients per node. */
function parseClients(text: string, nodes: number): number {
  const [, count = "", perNode] = /^(\d+)(n?)$/.exec(text) ?? [];
  const clients = Number(count) * (perNode === "n" ? nodes : 1);
  if (clients >= 1 && clients <= maxClients) return clients;
  throw new UserError(
    `--concurrency takes 1 to ${maxClients} clients, such as 10, or 2n for two per node; got "${text}".`,
  );
}

async function readFaults({ nemesis, faults }: ConfigOptions, names: readonly string[]): Promise<TestConfig["faults"]> {
  const nemesisKinds = splitFaults(nemesis).map(
    (name) => nemeses[readChoice("--nemesis", name, Object.keys(nemeses))]!,
  );
  if (faults === undefined) return [...new Set(nemesisKinds)];
  if (/[./\\]/.test(faults)) {
    if (nemesis !== undefined)
      throw new UserError("--nemesis can't be combined with a --faults file. List every fault in the file.");
    return { given: await readScriptedFaults(faults, names) };
  }
  const kinds = splitFaults(faults).map((name) => readChoice("--faults", name, programFaults));
  return [...new Set([...nemesisKinds, ...kinds])];
}

/** Reads scripted faults and converts their node names to the engine's. */
async function readScriptedFaults(file: string, names: readonly string[]): Promise<readonly Fault[]> {
  // This module imports the lab, which takes longer to load than most tests take to run.
  const { readFaultsFile } = await import("../system-options.ts");
  const faults = readFaultsFile(file);
  for (const { kind } of faults) readChoice(`${file}: "kind"`, kind, programFaults);
  const text = JSON.stringify(faults, (field, value: unknown) => {
    if (typeof value !== "string" || field === "kind") return value;
    if (!names.includes(value))
      throw new UserError(`${file}: unknown node "${value}". The nodes are ${names.join(", ")}.`);
    return `n${names.indexOf(value) + 1}`;
  });
  return JSON.parse(text) as readonly Fault[];
}

const isExecutable = (path: string): boolean => {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
};

/**
 * Returns the program's absolute path, since each node runs in its own directory.
 *
 * @throws UserError if the program can't be executed.
 */
export function findProgram(bin: string): string {
  const path = resolve(bin);
  if (isExecutable(path)) return path;
  if (!existsSync(path) && !bin.includes("/")) {
    const pathDir = (process.env["PATH"] ?? "").split(delimiter).find((dir) => isExecutable(join(dir, bin)));
    if (pathDir !== undefined) return join(pathDir, bin);
  }
  if (!existsSync(path)) throw new UserError(`--bin: ${bin} doesn't exist.`);
  if (!statSync(path).isFile()) throw new UserError(`--bin: ${bin} isn't a file. Pass the path of the executable.`);
  throw new UserError(`--bin: ${bin} isn't executable. Run: chmod +x ${bin}`);
}
