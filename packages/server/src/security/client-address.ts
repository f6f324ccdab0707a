import ipaddr from "ipaddr.js";
import { isIPv6 } from "node:net";

/**
 * Returns the client's IP address, for use as a rate limit key.
 *
 * @param forwardedFor The `X-Forwarded-For` header. Each proxy appends the address it saw.
 * @param trustedProxies The number of trusted proxies. With 0, the header is ignored.
 */
export function resolveClientAddress(
  socketAddress: string,
  forwardedFor: string | undefined,
  trustedProxies: number,
): string {
  const hops = [...(forwardedFor ?? "").split(",").map((hop) => hop.trim()), socketAddress];
  const address = removePort(hops.at(-1 - trustedProxies) || socketAddress);
  return toNetworkPrefix(address);
}

/** Some proxies, such as Azure Application Gateway, add the client's port, which changes with every connection. */
function removePort(hop: string): string {
  if (isIPv6(hop)) return hop;
  return hop.replace(/:\d+$/, "").replace(/^\[(.*)\]$/, "$1");
}

/** Groups IPv6 addresses by /64, because ISPs assign each customer at least a /64. */
function toNetworkPrefix(address: string): string {
  if (!isIPv6(address)) return address;
  // A socket that accepts both versions reports an IPv4 client as ::ffff:192.0.2.1.
  const parsed = ipaddr.process(address.replace(/%.*/, ""));
  if (parsed.kind() === "ipv4") return parsed.toString();
  return `${parsed.toNormalizedString().split(":", 4).join(":")}::/64`;
}

/** Detects a proxy that isn't configured in the settings. */
export class ProxyCheck {
  readonly #trustedProxies: number;
  readonly #notify: (warning: string) => void;
  #warning: string | undefined;

  /** @param notify Called once with the warning. */
  constructor(trustedProxies: number, notify: (warning: string) => void) {
    this.#trustedProxies = trustedProxies;
    this.#notify = notify;
  }

  /** @param forwardedFor A request's `X-Forwarded-For` header. */
  observe(forwardedFor: string | undefined): void {
    if (this.#warning !== undefined || this.#trustedProxies > 0 || forwardedFor === undefined) return;
    this.#warning =
      "Requests come through a proxy, but FIELDBOOK_TRUSTED_PROXIES is 0, so all anonymous users share one rate limit. Set it to the number of proxies in front of the server.";
    this.#notify(this.#warning);
  }

  get warnings(): readonly string[] {
    return this.#warning === undefined ? [] : [this.#warning];
  }
}
