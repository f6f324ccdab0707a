// The variables that point a service at the private servers and the stubs.
import { decodeText } from "@fieldbook/input/decode-text";
import { readFileSync, statSync } from "node:fs";
import { delimiter, join } from "node:path";
import { formatJavaTrustOption, formatPhpScanDirs, listCaVariables } from "@fieldbook/processes";
import type { ProxyPorts, StoreKind } from "../process/sandbox.ts";
import { createExpander, parseDotenv } from "../requests/dotenv.ts";
import { databaseName } from "../servers/server.ts";
import type { Server } from "../servers/server.ts";
import type { Variables } from "../types.ts";
import type { LaunchSettings } from "./settings.ts";

export interface Placement {
  readonly cwd: string;
  /** It has the trust stores, and it's the service's temporary directory. */
  readonly dir: string;
  readonly port: number;
  readonly ports: ProxyPorts;
  readonly servers: readonly Pick<Server, "kind" | "password">[];
}

const host = "127.0.0.1";

/** The variables that locate a language's programs and libraries. Any other may be a production credential. */
const inherited = [
  /^(HOME|USER|LOGNAME|LANG|LC_\w+|TZ|LD_LIBRARY_PATH|XDG_\w+_HOME|VIRTUAL_ENV|CONDA_PREFIX|CLASSPATH|PERL5LIB)$/,
  /^(PYTHON(PATH|HOME|USERBASE)|GO(PATH|ROOT|CACHE|MODCACHE|FLAGS|TOOLCHAIN)|RUBYLIB|NODE_PATH|BUNDLE_(GEMFILE|WITHOUT))$/,
  /^(PYENV|RBENV|ASDF|MISE|NVM|GEM|BUNDLE|JAVA|MAVEN|GRADLE|CARGO|RUSTUP|DOTNET|MIX|UV|PHP)_\w*(HOME|ROOT|PATH|DIR|VERSION)$/,
];

const schemes: Readonly<Record<StoreKind, RegExp>> = {
  postgres: /^(postgres(ql)?|postgis)(\+\w+)?:\/\//,
  mysql: /^(mysql2?|mariadb|trilogy)(\+\w+)?:\/\//,
  redis: /^rediss?:\/\//,
};

/** Returns the server URLs in the project's `.env`, so that they get redirected before the service loads that file. */
export function readLocalUrls(cwd: string): Variables {
  const path = join(cwd, ".env");
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return {};
  const entries = Object.entries(parseDotenv(decodeText(readFileSync(path), path)));
  return Object.fromEntries(entries.filter(([, value]) => Object.values(schemes).some((scheme) => scheme.test(value))));
}

export const needsRedis = ({ redis, command, workers, env }: LaunchSettings): boolean =>
  redis ||
  [command, ...workers, ...Object.values(env)].some((text) => schemes.redis.test(text) || /\$\{?REDIS_/.test(text));

function listServerVariables(kind: StoreKind, port: string, password: string): Variables {
  if (kind === "redis") {
    const url = `redis://${password && `:${password}@`}${host}:${port}`;
    return { REDIS_URL: url, REDIS_HOST: host, REDIS_PORT: port, REDIS_PASSWORD: password };
  }
  const scheme = kind === "postgres" ? "postgresql" : "mysql";
  return {
    DATABASE_URL: `${scheme}://${databaseName}:${password}@${host}:${port}/${databaseName}`,
    JDBC_DATABASE_URL: `jdbc:${scheme}://${host}:${port}/${databaseName}?user=${databaseName}&password=${password}`,
    DB_HOST: host,
    DB_PORT: port,
    DB_NAME: databaseName,
    DB_DATABASE: databaseName,
    DB_USER: databaseName,
    DB_USERNAME: databaseName,
    DB_PASSWORD: password,
    ...(kind === "mysql" && { MYSQL_HOST: host, MYSQL_TCP_PORT: port, MYSQL_PWD: password }),
    ...(kind === "postgres" && {
      PGHOST: host,
      PGPORT: port,
      PGDATABASE: databaseName,
      PGUSER: databaseName,
      PGPASSWORD: password,
      PGSSLMODE: "disable",
    }),
  };
}

function listAddresses({ dir, port, ports, servers }: Placement): Variables {
  const stubNames = ["STUB_URL", "HTTP_PROXY", "HTTPS_PROXY", "http_proxy", "https_proxy"];
  return Object.fromEntries([
    ...Object.entries({ PORT: String(port), SMTP_HOST: host, SMTP_PORT: String(ports.smtp) }),
    ...stubNames.map((name) => [name, `http://${host}:${ports.http}`] as const),
    ...listCaVariables(dir),
    ...servers.flatMap(({ kind, password }) =>
      Object.entries(listServerVariables(kind, String(ports[kind]), password)),
    ),
  ]);
}

/** Points a URL at the private server of its kind. It keeps the driver's name, and the parameters that can't pick a server. */
function redirect(url: string, { servers, ports }: Placement, addresses: Variables): string | undefined {
  const kind = servers.find((server) => schemes[server.kind].test(url))?.kind;
  if (kind === undefined) return undefined;
  if (url.includes(`${host}:${ports[kind]}`)) return url;
  if (kind === "redis") return addresses["REDIS_URL"]! + (/\/\d+(?=\?|$)/.exec(url)?.[0] ?? "");
  const kept = url.match(/(?<=[?&])(schema|options|search_path|charset|serverVersion)=[^&]*/g);
  return addresses["DATABASE_URL"]!.replace(/^\w+/, url.split(":")[0]!) + (kept ? `?${kept.join("&")}` : "");
}

/** @param given The user's variables, which can refer to the probe's and to each other. */
export function buildEnvironment(given: Variables, placement: Placement): Variables {
  const { cwd, dir, ports } = placement;
  const addresses = listAddresses(placement);
  const base: Variables = {
    LANG: "C.UTF-8",
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => inherited.some((names) => names.test(name)))),
    PATH: [process.env["PATH"], join(cwd, "node_modules", ".bin")].join(delimiter),
    PWD: cwd,
    HOST: host,
    TMPDIR: dir,
    NODE_USE_ENV_PROXY: "1",
    PYTHONUNBUFFERED: "1",
    ...addresses,
  };
  const expand = createExpander({ ...given, ...base });
  const env = { ...base };
  for (const [name, text] of Object.entries(given)) {
    const value = expand(text, name in base ? undefined : name);
    // The ports are random, so a literal can't be right for one of these.
    const isStale = name in addresses && value === text && text !== "";
    env[name] = redirect(value, placement, addresses) ?? (isStale ? addresses[name]! : value);
  }
  // Java and PHP ignore the standard variables.
  const javaProxy = ["http", "https"].map(
    (scheme) => `-D${scheme}.proxyHost=${host} -D${scheme}.proxyPort=${ports.http}`,
  );
  return {
    ...env,
    JAVA_TOOL_OPTIONS: [env["JAVA_TOOL_OPTIONS"], ...javaProxy, formatJavaTrustOption(dir)].join(" ").trim(),
    PHP_INI_SCAN_DIR: formatPhpScanDirs(dir, env["PHP_INI_SCAN_DIR"]),
  };
}
