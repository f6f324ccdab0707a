import { ChangeError, toName } from "./graph-document.ts";

/** The details that can follow a name, as in "ledger x4 (database, 2 shards)". */
export interface Traits {
  instances?: number;
  role?: "service" | "database" | "queue" | "cache" | "local cache";
  shards?: number;
  healthCheck?: string;
}

const roles = ["service", "database", "queue", "cache", "local cache"] as const;

/** Matches the instance count in "web x3" or "web×3". */
const instanceCount = /(?:\sx|×)\s?(\d+)\s*$/i;

function parseTrait(input: string): Traits {
  const trait = input.trim().toLowerCase();
  const role = roles.find((candidate) => candidate === trait);
  if (role !== undefined) return { role };
  const shards = /^(\d+) shards?$/.exec(trait)?.[1];
  if (shards !== undefined) return { shards: Number(shards) };
  const [, delay, unit] = /^health ?check ([\d.]+) ?([a-z]+)$/.exec(trait) ?? [];
  if (delay !== undefined) return { healthCheck: `${delay} ${unit!}` };
  throw new ChangeError(
    `"${input.trim().slice(0, 80)}" can't go in parentheses. Use ${roles.join(", ")}, 4 shards, or health check 10 s.`,
  );
}

/** Splits "a > b x3, a > c" into chains of names, and traits by name. */
export function parseLine(line: string): { chains: string[][]; traits: Map<string, Traits> } {
  const chains: string[][] = [];
  const traits = new Map<string, Traits>();
  for (const chain of line.split(/[,;\n](?![^()]{0,80}\))/).filter((item) => item.trim() !== "")) {
    const names = chain.split(/(?:--?|=)?>|→/).map((token) => {
      const found: Traits = {};
      const bare = token.replaceAll(/\(([^()]*)\)/g, (_match, list: string) => {
        for (const trait of list.split(",")) Object.assign(found, parseTrait(trait));
        return "";
      });
      const count = instanceCount.exec(bare);
      const rawName = bare.slice(0, count?.index);
      if (rawName.trim() === "")
        throw new ChangeError(`"${chain.trim()}" is missing a name. Put one on each side of every >.`);
      const name = toName(rawName);
      traits.set(name, { ...traits.get(name), ...found, ...(count !== null && { instances: Number(count[1]) }) });
      return name;
    });
    // In "a > b, c", a calls c too.
    const caller = names.length === 1 ? chains.at(-1)?.at(-2) : undefined;
    chains.push(caller === undefined ? names : [...chains.at(-1)!.slice(0, -1), ...names]);
  }
  return { chains, traits };
}
