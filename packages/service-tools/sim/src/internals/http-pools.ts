// Shared HTTP agents and fetch's dispatcher are per process in production, so each host gets its own copy.
import http from "node:http";
import https from "node:https";
import type { SimProcess } from "../model.ts";
import { patch } from "./patch.ts";
import type { Callable } from "./patch.ts";

type Agent = http.Agent & { readonly options: object; addRequest: Callable };

const copies = new WeakMap<SimProcess, Map<object, object>>();

function copyFor<Pool extends object>(proc: SimProcess, pool: Pool, options?: object): Pool {
  const owned = copies.get(proc) ?? new Map<object, object>();
  copies.set(proc, owned);
  if (!owned.has(pool)) owned.set(pool, Reflect.construct(pool.constructor, [options]) as Pool);
  return owned.get(pool) as Pool;
}

export function installHttpPools(): void {
  const firstUsers = new WeakMap<Agent, SimProcess>();
  const globalAgents: readonly http.Agent[] = [http.globalAgent, https.globalAgent];
  patch(http.Agent.prototype, "addRequest", (proc, args: [{ agent: Agent }], original, agent: Agent) => {
    if (!firstUsers.has(agent) && !globalAgents.includes(agent)) firstUsers.set(agent, proc);
    const canCopy = globalAgents.some(({ constructor }) => constructor === agent.constructor);
    if (firstUsers.get(agent) === proc || !canCopy) return original(...args);
    args[0].agent = copyFor(proc, agent, { ...agent.options, proxyEnv: undefined });
    return args[0].agent.addRequest(...args);
  });
  // Node creates the dispatcher when it first loads undici.
  Response.error();
  const dispatcher = [2, 1]
    .map((version) => Reflect.get(globalThis, Symbol.for(`undici.globalDispatcher.${version}`)) as unknown)
    .find((value) => value !== undefined) as { dispatch: Callable } | undefined;
  if (dispatcher === undefined) throw new Error("fetch has no global dispatcher");
  patch(dispatcher, "dispatch", (proc, args) => copyFor(proc, dispatcher).dispatch(...args));
}

/** Detects nock and msw, which respond to requests before they reach a socket. */
export const hasHttpMocks = (): boolean =>
  http.ClientRequest.name !== "ClientRequest" ||
  Object.getOwnPropertySymbols(fetch).some(({ description }) => description === "isPatchedModule");
