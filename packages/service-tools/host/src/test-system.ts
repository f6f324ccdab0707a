import { sameValue } from "@fieldbook/check";
import type { Value } from "@fieldbook/check";
import { defineSystem } from "@fieldbook/engine";
import type { FaultKind, Invocation, NodeDefinition, ExternalNodes, System } from "@fieldbook/engine";
import { constant, keyedRandom, meanOf, milliseconds } from "@fieldbook/kernel";
import type { Distribution, Microseconds } from "@fieldbook/kernel";
import type { AnyBody, Call, TestSettings, Workload } from "./workload.ts";

/** How long nodes get to converge between the last fault and the final calls. */
const quietTime: Microseconds = milliseconds(10_000);

/** The backoff before retrying a final call. A client that's fetching the next page doesn't wait. */
const finalCallInterval = milliseconds(100);

/** How long clients keep making final calls. */
const finalCallTimeout = milliseconds(30_000);

/** Half of all requests use these shared send times. Many bugs need concurrent requests, which are rare at low rates. */
const sharedTimes = keyedRandom(0);

/** How long a client waits for a response. */
export const getClientTimeout = (workload: Workload, settings: TestSettings): Microseconds =>
  workload.timeout?.(settings) ?? milliseconds(5_000);

/** A node that a workload can test: a wrapper around a program, or a node written for the engine. */
export type TestedNode<State extends object = object> = NodeDefinition<State, AnyBody, AnyBody, undefined>;

interface TestPlan {
  readonly settings: TestSettings;
  /** When clients start sending requests. Default: 0. */
  readonly clientsStart?: Microseconds;
  /** How long clients send requests and faults are injected. */
  readonly duration: Microseconds;
  /** The latency between nodes, and between a client and its node. */
  readonly latency: { readonly nodes: Distribution; readonly clients: Distribution };
  /** Whether a script decides when clients send requests. By default they're spread evenly over the test. */
  readonly scripted?: boolean;
  /** Whether each link delivers messages in order. Default: `false`. */
  readonly ordered?: boolean;
  readonly survives?: readonly FaultKind[];
  /** The number of service nodes, which come after the nodes under test. */
  readonly services?: number;
  readonly outside?: ExternalNodes;
}

/** Builds the engine system that runs a workload against a node. */
export function testSystem<State extends object>(workload: Workload, node: TestedNode<State>, plan: TestPlan): System {
  const { settings, clientsStart = 0, duration, latency, services = 0, outside } = plan;
  const { nodes, clients, operations } = settings;
  const total = nodes + services;
  return defineSystem<State, AnyBody, AnyBody, undefined>({
    id: workload.name,
    title: workload.name,
    description: workload.description,
    leavesOut: "Clients are never partitioned from their node.",
    source: "Maelstrom, doc/workloads.md",
    node,
    config: undefined,
    nodes: { default: total, min: total, max: total },
    clients,
    operations,
    workload: () => {
      const instance = workload.forOneRun?.() ?? workload;
      /** The input of each client's previous call, unless that call returned an error. */
      const previousInputs = new Map<number, Value>();
      return {
        clients,
        timeout: getClientTimeout(workload, settings),
        next(client, k, draws) {
          const target = { client, node: client % nodes };
          if (k >= operations) {
            const call = instance.lastCall?.(settings, client);
            if (call === undefined) return undefined;
            const previous = previousInputs.get(client);
            const isNextPage = k > operations && previous !== undefined && !sameValue(previous, call.input);
            const notBefore = clientsStart + duration + quietTime;
            return { ...call, ...target, think: isNextPage ? 1 : finalCallInterval, notBefore };
          }
          const call = instance.call(settings, { client, k }, draws);
          // Requests are spread evenly regardless of response times. Random parts from 1,000 up are reserved for this.
          const offset = draws.below(2, 1_001) === 0 ? draws.unit(1_000) : sharedTimes.unit(k, 0);
          const due = Math.floor(((k + offset) * duration) / operations);
          return { ...call, ...target, think: 0, notBefore: plan.scripted === true ? 0 : clientsStart + due };
        },
        complete(call, reply) {
          const { client } = call as ClientInvocation;
          previousInputs.set(client, call.input);
          return instance.complete(asCall(call), reply, client);
        },
        refused(call, error) {
          previousInputs.delete((call as ClientInvocation).client);
          return instance.refused?.(asCall(call), error);
        },
        serves: (_call, reply) => instance.isLastAnswer?.(reply) ?? true,
      };
    },
    latency: { calm: Math.round(meanOf(latency.nodes)), drawn: latency.nodes, clients: latency.clients },
    fifo: plan.ordered ?? false,
    faultDuration: clientsStart + duration,
    survives: plan.survives ?? [],
    // Bounding delays stops the shrinker from dropping messages, which would be a fault the test didn't ask for.
    limits: { delay: milliseconds(60_000) },
    properties: workload.properties(settings),
    ...(workload.lastCall === undefined ? {} : { recovers: { within: quietTime + finalCallTimeout } }),
    ...(outside === undefined ? {} : { outside }),
  });
}

/** The invocation that `next` returned, which the engine passes back with the response. */
interface ClientInvocation extends Invocation<AnyBody> {
  readonly client: number;
}

const asCall = ({ f, key, input, body }: Invocation<AnyBody>): Call => ({
  f,
  ...(key === undefined ? {} : { key }),
  input,
  body,
});

export const noLatency: Distribution = constant(0);
