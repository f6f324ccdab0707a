import type { Plan, System, SystemChanges, Workload } from "@fieldbook/engine";
import type { Microseconds } from "@fieldbook/kernel";
import { keyValueClients } from "@fieldbook/systems";
import { ExperimentError } from "../experiment.ts";

/** A closed-loop workload, in which each client has one operation in flight at a time. */
export interface SteadyCalls {
  /** The maximum think time, in µs. Think times are uniformly distributed. */
  readonly pause: Microseconds;
  /** The request timeout, after which the client moves on. */
  readonly timeout: Microseconds;
  /** The target: any node, the client's own node, the current leader, or one from a list. Default: any. */
  readonly asks?: "any" | "own" | "leader" | readonly string[];
  /** The retry count and delay after a timeout. Default: no retries. */
  readonly retry?: NonNullable<Plan["retry"]>;
  /** The percentage of register operations that are writes. Default: as in the system's workload. */
  readonly writes?: number;
  /** The number of registers, for systems that support several. Default: 1. */
  readonly keys?: number;
}

/** Adapts a system's workload to these settings. If `writes` is set, it builds a new register workload. */
export function createSteadyWorkload(
  calls: SteadyCalls,
  system: Pick<System, "id" | "measures">,
  leader: () => number,
): NonNullable<SystemChanges["workload"]> {
  const { pause, timeout, asks: target = "any", writes, keys = 1 } = calls;
  const { registers } = system.measures;
  if (writes !== undefined && registers !== true && registers !== "many") {
    throw new ExperimentError(`Clients of "${system.id}" don't read and write registers: omit \`writes\`.`);
  }
  if (keys !== 1 && registers !== "many") {
    throw new ExperimentError(`"${system.id}" doesn't have multiple registers: omit \`keys\`.`);
  }
  if (keys !== 1 && writes === undefined) {
    throw new ExperimentError("`keys` requires `writes`, the percentage of operations that write. Set both.");
  }
  return (defaultWorkload, size) => {
    const clients =
      writes === undefined
        ? defaultWorkload
        : (keyValueClients({ ...size, keys, writes, maxThink: pause, timeout }) as unknown as Workload);
    return {
      ...clients,
      timeout,
      next(client, k, draws) {
        const invocation = clients.next(client, k, draws);
        if (invocation === undefined) return undefined;
        const thinkTime = draws.below(pause + 1, 2);
        if (target === "any") return { ...invocation, think: thinkTime };
        if (target === "own") return { ...invocation, think: thinkTime, node: client % size.nodes };
        if (target === "leader") return { ...invocation, think: thinkTime, node: leader() };
        return { ...invocation, think: thinkTime, node: Number(target[draws.below(target.length, 6)]!.slice(1)) - 1 };
      },
    };
  };
}
