// Points a service's database settings at the private servers.
import type { Variables } from "@fieldbook/probe";

const postgresName =
  /(?:^|_)(?:DB|DATABASE|PG|POSTGRES(?:QL|DB)?|TYPEORM|RDS)_*(HOST(?:NAME)?|PORT|USER(?:NAME)?|PASS(?:WORD)?|NAME|DATABASE|DB)$/i;
const redisName = /REDIS\w*?(HOST(?:NAME)?|USER(?:NAME)?|PASSWORD|(?<=_|REDIS)(?:PORT|PASS))$/i;

export const simulatedPostgres = "postgres://app:app@db:5432/app";

/** Keeps the parameters that choose a schema, and none that could choose a server. The private one has no TLS. */
function keepParameters(url: string): string {
  const kept = (url.split("?")[1] ?? "").split("&").flatMap((parameter) => {
    if (parameter.startsWith("sslmode=")) return "sslmode=disable";
    return /^(schema|options|search_path|currentSchema)=/.test(parameter) ? parameter : [];
  });
  return kept.length > 0 ? `?${kept.join("&")}` : "";
}

function rewrite(name: string, value: string, postgres: URL): string | undefined {
  const isUrlName = /(^|_)(DATABASE|POSTGRES(QL)?|PG|DB)_(UR[LI]|CONNECTION_STRING)$/i.test(name);
  if (/^postgres(ql)?:\/\/|^host=/i.test(value) || (isUrlName && !/^\w+:/.test(value)))
    return postgres.href + keepParameters(value);
  if (/^rediss?:\/\//i.test(value)) return `redis://redis:6379${/\/\d+$/.exec(value)?.[0] ?? ""}`;
  const redisPart = redisName.exec(name)?.[1]!.slice(0, 4).toUpperCase();
  if (redisPart !== undefined) return { HOST: "redis", PORT: "6379" }[redisPart] ?? "";
  if (/REDIS/i.test(name)) return undefined;
  const part = postgresName.exec(name)?.[1]!.slice(0, 4).toUpperCase();
  const { hostname: HOST, port: PORT, username: USER, password: PASS, pathname } = postgres;
  return part === undefined ? undefined : ({ HOST, PORT, USER, PASS }[part] ?? pathname.slice(1));
}

/** Returns only the PostgreSQL and Redis settings, with their new values. */
export function redirectDatabases(env: Variables, postgresUrl: string): Variables {
  const url = new URL(postgresUrl);
  return Object.fromEntries(
    Object.entries(env).flatMap(([name, value]) => {
      const rewritten = rewrite(name, value, url);
      return rewritten === undefined ? [] : [[name, rewritten]];
    }),
  );
}

/** Replaces every address with a name that never resolves. */
export function blockAddresses(env: Variables): Variables {
  const block = (name: string, value: string): string => {
    if (value.includes("://")) return value.replaceAll(/:\/\/[^/\s]*/g, "://blocked.invalid");
    const isAddress =
      /(HOST(NAME)?|SERVER|ADDR(ESS)?|ENDPOINT|SOCKET)S?$/i.test(name) ||
      /\blocalhost\b|\b\d+(\.\d+){3}\b|^[\w.-]+:\d+$/.test(value);
    return isAddress && value !== "" ? "blocked.invalid" : value;
  };
  return Object.fromEntries(Object.entries(env).map(([name, value]) => [name, block(name, value)]));
}

export const isEnvFile = (name: string): boolean => /^\.env($|\.|rc$)|\.env$/.test(name);
