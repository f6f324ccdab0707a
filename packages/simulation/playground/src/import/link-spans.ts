import { groupBy } from "@fieldbook/kernel";
import type { Span } from "./spans.ts";

/** Makes "CartService", "cart-service", and "cart" equal. */
const simplify = (name: string): string => name.toLowerCase().replaceAll(/[^a-z\d]|service$/g, "");

/** Names the target of each RPC call, preferring the service that implements it elsewhere in the file. */
function resolveRpcTargets(spans: readonly Span[]): Span[] {
  const servers = spans.filter(({ kind, rpcService }) => kind === "server" && rpcService !== "");
  const implementers = new Map(
    [...groupBy(servers, ({ rpcService }) => rpcService)]
      .filter(([, group]) => group.every(({ service }) => service === group[0]!.service))
      .map(([rpcService, group]) => [rpcService, group[0]!.service]),
  );
  const services = [...new Set(spans.map(({ service }) => service))].toSorted();
  const bySimpleName = new Map(services.map((service) => [simplify(service), service]));
  return spans.map((span) => {
    if (span.kind !== "client" || span.rpcService === "") return span;
    const name = span.peer || span.rpcService.split(".").at(-1)!;
    return { ...span, peer: implementers.get(span.rpcService) ?? bySimpleName.get(simplify(name)) ?? name };
  });
}

/** With Zipkin's instrumentation, both sides of a call share one span ID. Makes the server side a child instead. */
function splitSharedIds(spans: readonly Span[]): Span[] {
  const clients = new Set(spans.filter(({ kind }) => kind === "client").map(({ trace, id }) => `${trace} ${id}`));
  const isShared = ({ kind, trace, id }: Span): boolean => kind === "server" && clients.has(`${trace} ${id}`);
  const shared = new Set(spans.filter(isShared).map(({ trace, id, service }) => `${trace} ${id} ${service}`));
  return spans.map((span) => {
    if (isShared(span)) return { ...span, id: `${span.id} server`, parent: span.id };
    return shared.has(`${span.trace} ${span.parent} ${span.service}`)
      ? { ...span, parent: `${span.parent} server` }
      : span;
  });
}

/** Fills in the parents and targets that only the whole file reveals. Returns one span for each span it's given. */
export const linkSpans = (spans: readonly Span[]): Span[] => resolveRpcTargets(splitSharedIds(spans));
