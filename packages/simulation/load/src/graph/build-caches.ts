import type { KeyedRandom } from "@fieldbook/kernel";
import type { InstanceChanges } from "./changes/instance-changes.ts";
import { CacheTier } from "./clients/cache-tier.ts";
import type { CallSite } from "./clients/call-site.ts";
import type { Instance, Service } from "./services/service.ts";

interface CacheContext {
  readonly sites: readonly CallSite[];
  readonly services: ReadonlyMap<string, Service>;
  readonly changes: InstanceChanges;
}

/** Creates and warms every call site's caches. `items` is the number of distinct keys that sources request. */
export function buildCaches({ sites, services, changes }: CacheContext, random: KeyedRandom, items: number): void {
  for (const site of sites) {
    const { cache } = site.config;
    if (cache === undefined) continue;
    site.caches = sites.find((other) => sharesEntries(site, other))?.caches;
    if (site.caches !== undefined) continue;
    const tier = new CacheTier(cache, random, site.index);
    site.caches = tier;
    const host = site.store?.to ?? (cache.perInstance === true ? services.get(site.from.name) : undefined);
    if (host === undefined) {
      tier.at(0).warm(items, () => true);
      continue;
    }
    const inbound = sites.filter(({ to }) => to === host);
    for (const instance of host.instances) {
      tier
        .at(instance.number)
        .warm(items, (key) =>
          inbound.some(({ shards, balancer }) => (shards ?? balancer).routes?.(key, instance) ?? true),
        );
    }
    const lose = (instance: Instance): void => {
      if (instance.service === host) tier.lose(instance);
    };
    changes.onStopped(lose);
    // A fetch that was in flight during the crash may have stored its entry since.
    changes.onUp(lose);
  }
}

/** Reports whether two calls cache the same responses on the same server. */
const sharesEntries = (a: CallSite, b: CallSite): boolean =>
  a.store !== undefined && a.store.to === b.store?.to && a.to === b.to && a.request === b.request;
