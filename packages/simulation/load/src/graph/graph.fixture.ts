import { milliseconds, seconds } from "@fieldbook/kernel";
import type { Call, Service, ServiceGraph, Source } from "./declaration.ts";

/** Poisson arrivals at `rate` per second. */
export const poisson = (rate: number): Source["arrivals"] => ({ kind: "poisson", rate });

/** Work with an exponential duration and a mean in ms. */
export const work = (mean: number): Service["steps"][number] => ({
  kind: "work",
  time: { kind: "exponential", mean: milliseconds(mean) },
});

/** Work with a constant duration in ms. */
export const constantWork = (ms: number): Service["steps"][number] => ({
  kind: "work",
  time: { kind: "constant", value: milliseconds(ms) },
});

const makeService = (overrides: Partial<Service> = {}): Service => ({
  instances: 1,
  concurrency: 1,
  steps: [work(10)],
  ...overrides,
});

/** Builds a graph in which users call a service named "shop". */
export function makeGraph(
  shop: Partial<Service>,
  overrides: Partial<Omit<ServiceGraph, "services">> & {
    readonly calls?: Partial<Call>;
    readonly users?: Partial<Source>;
    readonly services?: Readonly<Record<string, Partial<Service>>>;
  } = {},
): ServiceGraph {
  const { calls, users, services = {}, ...rest } = overrides;
  return {
    name: "Shop",
    duration: seconds(100),
    sources: { users: { arrivals: poisson(50), calls: { to: "shop", ...calls }, ...users } },
    services: {
      shop: makeService(shop),
      ...Object.fromEntries(Object.entries(services).map(([name, service]) => [name, makeService(service)])),
    },
    ...rest,
  };
}
