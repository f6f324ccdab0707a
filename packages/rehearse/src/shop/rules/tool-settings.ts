// Reads PgBouncer's and pgBackRest's config files, and decides which changes to them are only shown.
import type { Servers } from "../servers.ts";
import type { Change, Fact } from "./facts.ts";

const defaultValue = "the default";

/** The defaults that someone may write out after pausing expiration. */
const knownDefaults = new Map([
  ["expire-auto", "y"],
  ["repo1-retention-full-type", "count"],
]);

/** Any other section overrides these, wherever it is in the file. */
const mainSections = new Set(["", "[global]", "[pgbouncer]"]);

/** Whether a line describes another repository or server, or limits one user. Any other line overrides a default. */
const isAddition = (line: string): boolean =>
  /^(?:repo|pg)[2-9]-|^\w+\s*=\s*max_user_connections\s*=\s*\d+$/u.test(line);

/** Lists an INI file's settings. It skips PgBouncer's routes, which a failover changes and the service checks test. */
export function parseToolSettings(tool: string, text: string): readonly Fact[] {
  const facts: Fact[] = [];
  const overrides: Fact[] = [];
  let section = "";
  for (const line of text.split("\n").map((untrimmed) => untrimmed.trim())) {
    if (line.startsWith("[")) section = line;
    const [, name, value = ""] = /^([\w-]+)\s*=\s*(.*)/u.exec(line) ?? [];
    if (name === undefined || section === "[databases]") continue;
    const setting = { name, category: tool };
    const inherited = isAddition(line) ? undefined : (knownDefaults.get(name) ?? defaultValue);
    (mainSections.has(section) ? facts : overrides).push({
      kind: "tool setting",
      subject: `${tool}'s ${name}`,
      value,
      parents: [],
      setting,
      inherited,
    });
  }
  // The last value of a setting is the one that's compared.
  return [...facts, ...overrides];
}

/** Reads the pooler's config and the primary's backup config. Returns `undefined` if a file can't be read. */
export async function readToolSettings({ sandbox }: Servers, primary: string): Promise<readonly Fact[] | undefined> {
  const readFirst = (paths: string) =>
    sandbox.run(`for file in ${paths}; do if [ -e $file ]; then exec cat $file; fi; done`);
  const pooler = await readFirst("/etc/pgbouncer/pgbouncer.ini");
  const backups = await readFirst(`/.hosts/${primary}/etc/{pgbackrest/,}pgbackrest.conf`);
  if (!pooler.ok || !backups.ok) return undefined;
  return [...parseToolSettings("PgBouncer", pooler.output), ...parseToolSettings("pgBackRest", backups.output)];
}

const timeouts = /[_-](?:timeout|retry|lifetime|delay|ttl)$|^tcp[_-]|^server_fast_close$/u;
const capacity = /^(?:max_|min_)|[_-](?:size|backlog|buf)$|^(?:process|archive-get-queue)-max$/u;
const speed = /^compress|-(?:bundle|block)$|^(?:start-fast|archive-async|delta|resume)$/u;
const logging = /^(?:log|syslog|stats_|verbose$|application_name_add_host$)/u;

/** The values that only keep more data. */
const saferValues: Readonly<Record<string, string>> = { "expire-auto": "n", "archive-copy": "y", "archive-check": "y" };

/** The service and archiving checks test whether these still work. */
const locations = /^(?:listen_addr|unix_socket_dir|link-all|link-map)$|^pg1-|-path$/u;

export function isHarmlessToolChange({ setting, from, to }: Change): boolean {
  const { name } = setting!;
  // Without a retention setting, no backup ever expires.
  if (name.includes("-retention-")) return to === defaultValue || Number(to) > Number(from);
  if (name in saferValues) return to === saferValues[name];
  return [timeouts, capacity, speed, logging, locations].some((names) => names.test(name));
}
