import { realpathSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import type { HostOptions, Sim } from "../api.ts";
import { messageOf, NoVerdictError } from "../errors.ts";
import { ModuleRegistry } from "../loader/registry.ts";
import { assertBooleans, assertKnownOptions } from "../options.ts";
import { Service } from "./service.ts";
import type { Program } from "./service.ts";
import type { SimWorld } from "./sim-world.ts";

type Start = Parameters<Sim["host"]>[1];

const maxStartupMs = 120_000;
/** A host is ready once it has been silent for `quietMs`. One that keeps polling is ready after `maxMs`. */
const serverWait = { quietMs: 100, maxMs: 2000 };
const workerWait = { quietMs: 2000, maxMs: 10_000 };

function findPath(given: string | URL, kind: "file" | "directory", base = ""): string {
  const path = String(given).startsWith("file:") ? fileURLToPath(String(given)) : resolve(base, String(given));
  if (statSync(path, { throwIfNoEntry: false })?.isFile() === (kind === "file")) return realpathSync(path);
  throw new NoVerdictError(`sim.host() can't find the ${kind} ${path}. Check the path.`);
}

export function createProgram(start: Start, options: HostOptions): Program {
  assertKnownOptions("sim.host()", options, ["env", "args", "cwd", "ready", "stable", "restart", "optional"]);
  assertBooleans(options, ["restart", "optional"]);
  const cwd = findPath(options.cwd ?? ".", "directory");
  // The rest of our environment could hold real credentials, proxies, or NODE_ENV=test.
  const { PATH, HOME, TMPDIR, TZ } = process.env;
  const variables = Object.entries<string | number | undefined>({ PATH, HOME, TMPDIR, TZ, PWD: cwd, ...options.env });
  const env = Object.fromEntries(variables.flatMap(([key, value]) => (value === undefined ? [] : [[key, `${value}`]])));
  const args = options.args ?? [];
  const common = { cwd, env, restartsOnError: options.restart, isIsolated: typeof start !== "function" };
  if (typeof start === "function") return { ...common, argv: [process.execPath, "", ...args], main: () => start() };
  if (typeof start !== "string" && !(start instanceof URL)) {
    throw new NoVerdictError("sim.host() needs an entry file or a function as its second argument.");
  }
  const entry = findPath(start, "file", cwd);
  return { ...common, argv: [process.execPath, entry, ...args], main: (proc) => new ModuleRegistry(proc).run(entry) };
}

function createDefaultCheck({ scheduler }: SimWorld, { host, proc }: Service): () => boolean {
  let [wait, since] = [workerWait, scheduler.nowMicros];
  return () => {
    const now = scheduler.nowMicros;
    if (wait === workerWait && host.listeners.size > 0) [wait, since] = [serverWait, now];
    return (
      !proc.alive ||
      now - Math.max(since, host.activeAtMicros) >= wait.quietMs * 1000 ||
      now - since >= wait.maxMs * 1000
    );
  };
}

async function waitUntil({ scheduler }: SimWorld, service: Service, isReady: () => unknown): Promise<void> {
  const deadline = scheduler.nowMicros + maxStartupMs * 1000;
  let detail = "";
  for (let ms = 1; scheduler.nowMicros < deadline; ms = Math.min(2 * ms, 100)) {
    await sleep(ms);
    try {
      if (await isReady()) return;
    } catch (error) {
      detail = ` The last check threw: ${messageOf(error)}`;
    }
  }
  const ports = [...service.host.listeners.keys()].join(", ") || "none";
  service.rejectSetup(`wasn't ready after ${maxStartupMs / 1000} s of virtual time (open ports: ${ports}).${detail}`);
}

export async function startHost(world: SimWorld, name: string, start: Start, options: HostOptions = {}): Promise<void> {
  const service = new Service(world, world.addHost(name), createProgram(start, options));
  const { ready, stable = false } = options;
  const byDefault = typeof start === "function" ? () => service.isLoaded : createDefaultCheck(world, service);
  const isReady = typeof ready === "number" ? () => service.host.listeners.has(ready) : (ready ?? byDefault);
  if (typeof isReady !== "function") throw new NoVerdictError('"ready" must be a port number or a function.');
  service.isOptional = options.optional === true;
  service.host.canFail = !stable;
  world.services.set(name, service);
  world.starting++;
  // Its own event keeps its globals apart from those of a host that starts at the same time.
  world.scheduler.after(0, undefined, () => service.start());
  await waitUntil(world, service, isReady);
  service.hasStarted = true;
  world.starting--;
}
