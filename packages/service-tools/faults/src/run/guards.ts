/** Safety checks on the sockets of the service's processes. */
import type { TcpSocket } from "@fieldbook/processes";
import { isLoopback } from "@fieldbook/processes";
import { UserError } from "@fieldbook/kernel";

const filterListening = (sockets: readonly TcpSocket[]): TcpSocket[] =>
  sockets.filter(({ state }) => state === "listening");

const isWildcard = (host: string): boolean => host === "0.0.0.0" || host === "::";

/** @throws UserError if the service has opened a connection to another host, unless its IP address is allowed. */
export function assertNoOutsideConnection(sockets: readonly TcpSocket[], allowed: readonly string[]): void {
  const inboundPorts = new Set(filterListening(sockets).map(({ local }) => local.port));
  const outside = sockets.find(
    ({ local, remote }) =>
      !inboundPorts.has(local.port) &&
      !isWildcard(remote.host) &&
      !isLoopback(remote.host) &&
      !allowed.includes(remote.host),
  );
  if (outside === undefined) return;
  const { host, port } = outside.remote;
  throw new UserError(
    `The service connected to ${host}, port ${port}, which isn't a declared dependency, so the run stopped before applying load. Check its config for a production address, telemetry, or an update check. If the host is safe to load, add --allow-host ${host}.`,
  );
}

/** @throws UserError if the service has connected to a loopback port that's neither allowed nor one of its own. */
export function assertNoLocalConnection(sockets: readonly TcpSocket[], allowedPorts: readonly number[]): void {
  const inboundPorts = new Set(filterListening(sockets).map(({ local }) => local.port));
  const knownPorts = new Set([...allowedPorts, ...sockets.map(({ local }) => local.port)]);
  const undeclared = sockets.find(
    ({ local, remote }) => !inboundPorts.has(local.port) && isLoopback(remote.host) && !knownPorts.has(remote.port),
  );
  if (undeclared === undefined) return;
  const { port } = undeclared.remote;
  throw new UserError(
    `The service connected to local port ${port}, which isn't a declared dependency, so the run stopped before applying load. Check its .env file and config for a database that you care about. Declare a disposable one with --dependency VARIABLE=ADDRESS, or add --allow-port ${port} if that port is safe to load.`,
  );
}

/** Returns a warning if other machines can reach the service. */
export function warnIfExposed(sockets: readonly TcpSocket[]): string | undefined {
  const hosts = new Set(filterListening(sockets).flatMap(({ local }) => (isLoopback(local.host) ? [] : [local.host])));
  if (hosts.size === 0) return undefined;
  return `The service listens on ${[...hosts].join(" and ")}, so other machines can reach it during the run. Bind it to 127.0.0.1.`;
}

/** Returns the loopback address on which the service accepts connections to `port`, if it does. */
export function findListener(sockets: readonly TcpSocket[], port: number): string | undefined {
  const hosts = filterListening(sockets).flatMap(({ local }) => (local.port === port ? [local.host] : []));
  return hosts.find(isLoopback) ?? (hosts.some(isWildcard) ? "127.0.0.1" : undefined);
}

/** Lists the service's listening addresses, for the error when it isn't on the expected port. */
export function describeListeners(sockets: readonly TcpSocket[]): string | undefined {
  const addresses = filterListening(sockets).map(({ local }) => `${local.host} port ${local.port}`);
  return addresses.length === 0 ? undefined : [...new Set(addresses)].join(", ");
}
