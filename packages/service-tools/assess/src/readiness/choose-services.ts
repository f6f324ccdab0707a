import type { Account, Disposition } from "@fieldbook/input";
import { accountFor, holdsData, identifyContainer, omitted, used } from "@fieldbook/input";
import { posix } from "node:path";
import { namePattern } from "./declaration.ts";
import type { Fact } from "./fact.ts";
import { formatWorkload } from "./workloads.ts";

interface ChosenServices {
  readonly services: readonly string[];
  readonly tools: readonly string[];
  /** Compose entries with no sign that they keep running. */
  readonly unconfirmed: readonly string[];
  /** Workloads that only a file for another environment has. */
  readonly skippedOnly: readonly string[];
  readonly account: Account;
}

/** Counts a service's Kubernetes workloads. A service from any other source counts as one. */
const countWorkloads = (components: readonly Fact[]): number =>
  Math.max(1, new Set(components.filter(({ names }) => names !== undefined).map(formatWorkload)).size);

const dropTag = (image: string): string => image.replace(/[:@][^/]*$/, "");

/** Finds the listed services that refer to a data store or, failing that, the only one defined next to it. */
function findOwners(store: Fact, listed: readonly Fact[]): readonly string[] {
  const dir = posix.dirname(store.location.path);
  const users = listed.filter(
    ({ mentions, location }) => posix.dirname(location.path) === dir && mentions?.includes(store.service) === true,
  );
  if (users.length > 0) return users.map(({ service }) => service);
  const neighbors = new Set(
    listed.filter(({ location }) => dir === "." || location.path.startsWith(`${dir}/`)).map(({ service }) => service),
  );
  return neighbors.size === 1 ? [...neighbors] : [];
}

/**
 * Decides which workloads to list as services. A data store is never dropped, because then nobody would be asked about
 * its backups. It's either assigned to the services that use it or listed itself.
 *
 * @param preferred The names from the most authoritative source, such as a catalog.
 * @param undeployed The facts from files that may not be for production.
 */
export function chooseServices(
  preferred: readonly string[],
  facts: readonly Fact[],
  undeployed: ReadonlySet<Fact>,
): ChosenServices {
  const components = facts.filter(({ kind }) => kind === "component");
  const byName = Map.groupBy(
    components,
    ({ service, names }) => names?.find((name) => preferred.includes(name)) ?? service,
  );
  const all = [...new Set([...preferred, ...byName.keys()])].toSorted();
  const getImage = (name: string): string => byName.get(name)?.find(({ image = "" }) => image !== "")?.image ?? "";
  const isTool = (name: string): boolean =>
    identifyContainer(name, getImage(name)) === "tool" &&
    byName.get(name)?.some(({ value }) => value !== "Compose") !== true;
  const valid = all.filter((name) => namePattern.test(name));
  // In a repository with nothing but tools, the tools are the services.
  const tools = preferred.every(isTool) ? [] : valid.filter(isTool);
  const others = valid.filter((name) => !tools.includes(name));
  const mentioned = new Set(
    components.flatMap(({ service, mentions = [] }) => mentions.filter((name) => name !== service)),
  );
  const isStore = (name: string): boolean => holdsData(name) || holdsData(getImage(name));
  // A backup or seed script borrows a data store's image for its client. The store that it refers to is still listed.
  const isStoreScript = ({ service, isScript, image = "", mentions = [] }: Fact): boolean =>
    isScript === true &&
    holdsData(image) &&
    mentions.some((other) => other !== service && dropTag(getImage(other)) === dropTag(image));
  const isTask = (fact: Fact): boolean =>
    isStore(fact.service) ? isStoreScript(fact) : fact.mayBeTask === true && preferred.includes(fact.service);
  const unconfirmed = others.filter((name) => !mentioned.has(name) && byName.get(name)?.every(isTask) === true);
  const candidates = others.filter((name) => !unconfirmed.includes(name));
  const isUndeployed = (name: string): boolean =>
    byName.get(name)?.every((fact) => undeployed.has(fact)) === true &&
    !facts.some((fact) => fact.service === name && fact.kind === "objective" && !undeployed.has(fact));
  const named = candidates.filter((name) => preferred.includes(name));
  const deployed = named.filter((name) => !isUndeployed(name));
  const services = new Set(deployed.every(isStore) ? named : deployed);
  const listed = components.filter(({ service }) => services.has(service));
  for (const name of candidates.filter((candidate) => !services.has(candidate))) {
    const owners = isStore(name) ? byName.get(name)!.flatMap((store) => findOwners(store, listed)) : [];
    if (isStore(name) && owners.length === 0) services.add(name);
  }
  const skippedOnly = named.filter((name) => !services.has(name) && !isStore(name));
  const classify = (name: string): Disposition => {
    if (services.has(name)) return used("listed");
    if (!valid.includes(name)) return omitted("with an invalid name");
    if (tools.includes(name)) return omitted("for monitoring or development");
    if (skippedOnly.includes(name)) return omitted("only in a skipped file");
    if (unconfirmed.includes(name)) return omitted("with no sign of being a service");
    return omitted(
      isStore(name) ? "counted as another service's data" : "missing from the catalog, charts, or manifests",
    );
  };
  const workloads = all.flatMap((name) =>
    Array.from({ length: countWorkloads(byName.get(name) ?? []) }, () => ({ name })),
  );
  const account = accountFor(
    "workload",
    workloads,
    ({ name }) => classify(name),
    ({ name }) => name,
  );
  return { services: [...services].toSorted(), tools, unconfirmed, skippedOnly, account };
}
