// Reads PgBouncer's and pgBackRest's config files, and decides which changes to them are only shown.
import type { Servers } from "../servers.ts";
import type { Change, Fact } from "./facts.ts";

/** Lists an INI file's settings. It skips PgBouncer's routes, which a failover changes and the service checks test. */
export function parseToolSettings(tool: string, text: string): readonly Fact[] {
  const facts: Fact[] = [];
  let section = "";
  for (const line of text.split("\n").map((untrimmed) => untrimmed.trim())) {
    if (line.startsWith("[")) section = line;
    const [, name, value = ""] = /^([\w-]+)\s*=\s*(.*)/u.exec(line) ?? [];
    if (name === undefined || section === "[databases]") continue;
    const setting = { name, category: tool };
    facts.push({ kind: "tool setting", subject: `${tool}'s ${name}`, value, parents: [], setting });
  }
  return facts;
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

const tuning = /^(?:log|max_|min_|compress-|start-fast$)|[_-](?:timeout|retry|size|bundle)$/u;

/** The service and archiving checks test whether these still work. */
const locations = /^listen_addr$|-path$/u;

export function isHarmlessToolChange({ setting, from, to }: Change): boolean {
  const { name } = setting!;
  // Without a retention setting, no backup ever expires.
  if (name.includes("-retention-")) return to === undefined || Number(to) > Number(from);
  return tuning.test(name) || locations.test(name);
}
