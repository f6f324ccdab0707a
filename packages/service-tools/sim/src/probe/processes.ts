// Starts the service's processes. Each runs on its own simulated host, so that diagrams can tell them apart.
import { EventEmitter } from "node:events";
import { join, resolve } from "node:path";
import type { HostOptions, Sim } from "../api.ts";
import { resolveRequest } from "../loader/compile.ts";
import { ModuleRegistry } from "../loader/registry.ts";
import type { SimProcess } from "../model.ts";
import { Service } from "../world/service.ts";
import type { SimWorld } from "../world/sim-world.ts";
import { createProgram } from "../world/start-host.ts";
import type { Plan, Setting, Variables } from "@fieldbook/probe";

const maxStartupMs = 120_000;
/** Some services listen before they finish starting, or open a metrics port first. */
const warmUpMs = 5000;
const pollMs = 100;

/** Stands in for thread-stream, which runs pino's transports in a thread and blocks while it waits for them. */
class LogStream extends EventEmitter {
  readonly ready = true;
  write = (text: string): boolean => process.stdout.write(text);
  flush = (done?: () => void): void => done?.();
  flushSync(): void {}
  end(): void {}
  ref(): void {}
  unref(): void {}
}

interface Launch extends Pick<HostOptions, "args" | "env" | "cwd"> {
  readonly preloads?: readonly string[];
}

/** Each process's variables at its start, and the object that it can change. */
const environments: (readonly [initial: Variables, current: SimProcess["env"]])[] = [];

/** Lists the variables that the service set for itself, from whichever files, so that the report can hide them. */
export function listLoadedSettings(): Setting[] {
  const loaded = environments.flatMap(([initial, current]) =>
    Object.entries(current).flatMap(([name, value = ""]): Setting[] =>
      value === initial[name] ? [] : [[name, value]],
    ),
  );
  return [...new Map(loaded.map((setting) => [setting[1], setting])).values()];
}

export function startProcess(world: SimWorld, name: string, entry: string, launch: Launch): Service {
  const { preloads = [], ...options } = launch;
  const program = createProgram(entry, options);
  const main = async (proc: SimProcess): Promise<void> => {
    environments.push([program.env as Variables, proc.env]);
    const registry = new ModuleRegistry(proc);
    const require = proc.require!;
    proc.require = (request, parent) => {
      if (parent.filename === program.argv[1]) Reflect.set(process, "mainModule", parent);
      if (request === "thread-stream" && parent.filename.includes("/pino/")) return LogStream;
      return require(request, parent);
    };
    const project = join(program.cwd, "package.json");
    for (const preload of preloads) await registry.run(resolveRequest(preload, project, "require"));
    await registry.run(program.argv[1]!);
  };
  const isRestart = world.hosts.has(name);
  const service = new Service(world, world.addHost(name), { ...program, main });
  // Otherwise, it would generate the IDs of its first life again.
  if (isRestart) service.proc.random = world.createGenerator(`${name}/restarted`);
  world.services.set(name, service);
  world.scheduler.after(0, undefined, () => service.proc.alive && service.start());
  return service;
}

/** Lists the service's own processes, in the order that they started. */
export const listProcesses = ({ services }: SimWorld): Service[] =>
  [...services.values()].filter(({ proc }) => proc.isIsolated);

/** Lists the hosts of the processes that listen on a port. The first gets the requests that go to `app`. */
export const listInstances = (world: SimWorld, port: number): string[] =>
  listProcesses(world).flatMap(({ host }) => (host.listeners.has(port) ? [host.name] : []));

/** Kills all of the service's processes, as a lost machine would. */
export function killService(world: SimWorld): void {
  for (const { host } of listProcesses(world)) {
    world.note(host, "is killed");
    world.removeService(host.name);
  }
}

/** Resets the client's connections to the service. */
export function resetClients(world: SimWorld): void {
  const own = listProcesses(world).map(({ host }) => host);
  for (const endpoint of world.hosts.get("test")!.endpoints) if (own.includes(endpoint.peer.host)) endpoint.close(true);
}

/** Starts the service and its workers, and returns the port for requests. */
export async function startService(sim: Sim, world: SimWorld, plan: Plan): Promise<number> {
  const { entry, args, env, serviceDir: cwd, preloads, workers, steps } = plan;
  const listPorts = (): number[] => listProcesses(world).flatMap(({ host }) => [...host.listeners.keys()]);
  const app = startProcess(world, "app", entry, { args, env, cwd, preloads });
  for (let waitedMs = 0; listPorts().length === 0; waitedMs += pollMs) {
    if (!app.proc.alive) app.rejectSetup("exited without listening on a port.");
    if (waitedMs >= maxStartupMs) app.rejectSetup(`didn't listen on a port within ${maxStartupMs / 1000} s.`);
    await sim.sleep(pollMs);
  }
  await sim.sleep(warmUpMs);
  const ports = listPorts();
  for (const [index, file] of workers.entries()) {
    startProcess(world, `worker${index + 1}`, resolve(plan.cwd, file), { env, cwd, preloads });
    await sim.sleep(warmUpMs);
  }
  for (const service of listProcesses(world)) service.hasStarted = true;
  const preferred = [...steps.map(({ port }) => port), Number(app.proc.env["PORT"])];
  return preferred.find((port) => port !== undefined && ports.includes(port)) ?? ports[0] ?? 0;
}
