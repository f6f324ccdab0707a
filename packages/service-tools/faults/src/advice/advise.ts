/** Identifies the service's client library, and names the setting that fixes a failure. */
import { checks } from "../catalog.ts";
import type { Dependency } from "../config/config.ts";
import type { Verdict } from "../finding.ts";
import type { Packages } from "./packages.ts";
import type { ClientSettings } from "./client-settings.ts";
import { clientSettings } from "./settings.ts";

interface Caller {
  readonly packages: Packages;
  readonly dependency: Dependency;
  readonly agent: string | undefined;
  readonly crashed: boolean;
}

/** Returns a TCP address's scheme, such as `postgresql+asyncpg`. Go's MySQL DSN has none. */
const getScheme = ({ address }: Dependency): string =>
  address!.prefix.endsWith("@tcp(") ? "mysql" : address!.prefix.toLowerCase().replace(/:\/\/.*/s, "");

/** Returns the clients that there's evidence for: the config, `User-Agent`, the address, or the service's packages. */
function findClients({ packages, dependency, agent = "" }: Caller): ClientSettings[] {
  if (dependency.client !== undefined) return clientSettings.filter(({ id }) => id === dependency.client);
  if (dependency.protocol === "http") return clientSettings.filter((client) => client.agent?.test(agent));
  const scheme = agent === "h2" ? agent : getScheme(dependency);
  if (/^jdbc:|\+/.test(scheme)) return clientSettings.filter((client) => client.scheme === scheme);
  return clientSettings.filter(
    ({ language, protocol, packageNames = [] }) =>
      protocol?.test(scheme) === true && packageNames.some((name) => packages[language]?.has(name)),
  );
}

/** Points to the table of clients, without guessing which one the service uses. */
function suggestClientKey(check: Verdict["check"], { variable }: Dependency): string[] {
  const hasSetting = clientSettings.some(({ fixes }) =>
    fixes.some((fix) => fix.checks.includes(check) && fix.forCrash !== true),
  );
  if (!hasSetting) return [];
  return [
    `If ${variable}'s client is listed in docs/reference/http-clients.md, set its client key to get the exact setting.`,
  ];
}

const serverSideNote = "A server-side timeout, such as statement_timeout, doesn't help when the server is frozen.";

export function addAdvice(verdict: Verdict, caller: Caller): Verdict {
  if (verdict.result !== "failed") return verdict;
  const { check, hint = checks[check].fix } = verdict;
  const { dependency, crashed, agent } = caller;
  const clients = findClients(caller);
  const suggestions = clients.length === 0 && !crashed ? suggestClientKey(check, dependency) : [];
  const settings = clients.flatMap(({ name, fixes }) =>
    fixes
      .filter((fix) => fix.checks.includes(check) && (fix.forCrash ?? false) === crashed)
      .map(({ setting }) => `With ${name}: ${setting.replaceAll("`", "")}`),
  );
  const mayBeSql = dependency.protocol === "tcp" && agent !== "h2" && !/^(redis|amqp|ws)/i.test(getScheme(dependency));
  const notes = check === "timeout" && mayBeSql && !crashed ? [serverSideNote] : [];
  return { ...verdict, hint: [hint, ...settings, ...notes, ...suggestions].join(" ") };
}
