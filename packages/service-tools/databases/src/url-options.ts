import { readFileSync } from "node:fs";
import { UserError } from "@fieldbook/kernel";
import { getErrorMessage } from "./recorder.ts";

export interface TlsOptions {
  readonly rejectUnauthorized: boolean;
  /** Checks that the CA signed the certificate, but not which host it's for. */
  readonly skipsHostCheck?: true;
  /** Allows an unencrypted connection if the server doesn't accept TLS. */
  readonly isOptional?: true;
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
}

/** Values by libpq's name for the option. */
export type UrlOptions = ReadonlyMap<string, string>;

/** Clients spell the same option as `ssl-mode`, `ssl_mode`, and `sslMode`. */
const normalize = (name: string): string => name.toLowerCase().replaceAll(/[_-]/g, "");

const tlsFiles = { sslrootcert: "ca", sslcert: "cert", sslkey: "key" } as const;
const commonOptions = ["host", "port", "dbname", "user", "password", "sslmode", ...Object.keys(tlsFiles)];
const postgresOptions = [...commonOptions, "channel_binding", "schema"];
const aliases = new Map([
  ["sslca", "sslrootcert"],
  ["ssl", "sslmode"],
  ["tls", "sslmode"],
  ["currentschema", "schema"],
]);

/** These tune an application's client or pool. None affects isolation or security. */
const ignoredOptions = new Set(
  `application_name fallback_application_name connect_timeout socket_timeout tcp_user_timeout keepalives keepalives_idle
  keepalives_interval keepalives_count client_encoding connection_limit pool_timeout pgbouncer statement_cache_size
  prepared_statement_cache_size charset characterEncoding useUnicode parseTime loc timezone serverTimezone
  encoding collation pool reconnect supa reWriteBatchedInserts rewriteBatchedStatements allowPublicKeyRetrieval`
    .split(/\s+/)
    .map(normalize),
);

/** Options that can't be ignored, matched by normalized name, with what ignoring them could change. */
const unsafeOptions: readonly (readonly [RegExp, string])[] = [
  [
    /ssl|tls|cert|trust|keystore|cipher|encrypt|gssenc|secure|verify|channelbinding|requireauth|requirepeer|rejectunauthorized/,
    "how the connection is secured",
  ],
  [
    /isolation|transaction|^tx|^innodb|^wsrep|autocommit|autosave|readonly|^options$|init(command|sql|query)|sessionvariables/,
    "the isolation that's tested",
  ],
  [
    /^(hostaddr|service|servicefile|database|db|(unix)?socket(path)?|targetsessionattrs|targetservertype)$/,
    "which database is tested",
  ],
];

/** Connector/J's older TLS flags, which `sslMode` overrides. */
const jdbcTlsFlags = ["usessl", "requiressl", "verifyservercertificate"];

function translateJdbcTls(flags: ReadonlyMap<string, string>): string {
  if ([...flags.values()].some((value) => value !== "true" && value !== "false"))
    throw new UserError("useSSL, requireSSL, and verifyServerCertificate must be true or false.");
  if (flags.get("usessl") === "false") return "disable";
  if (flags.get("verifyservercertificate") === "true") return "verify-full";
  return [...flags.values()].includes("true") ? "require" : "prefer";
}

/** Maps libpq's and MySQL's modes to libpq's. `allow` reaches the same servers as `prefer`. */
const tlsModes = new Map(
  Object.entries({
    disable: ["disable", "disabled", "false"],
    prefer: ["prefer", "preferred", "allow"],
    require: ["require", "required", "skipverify", "noverify"],
    "verify-ca": ["verifyca"],
    "verify-full": ["verifyfull", "verifyidentity", "true"],
  }).flatMap(([mode, names]) => names.map((name) => [name, mode] as const)),
);

/**
 * Reads a URL's decoded options. As in libpq, the last value of a repeated option wins.
 *
 * @throws UserError if an unsupported option could change TLS, isolation, or the server. Others get a warning.
 */
export function readOptions(
  pairs: readonly (readonly [string, string])[],
  isPostgres: boolean,
): { options: UrlOptions; warnings: string[] } {
  const supported = isPostgres ? postgresOptions : commonOptions;
  const options = new Map<string, string>();
  const tlsFlags = new Map<string, string>();
  const warnings: string[] = [];
  for (const [index, [name, value]] of pairs.entries()) {
    const key = aliases.get(normalize(name)) ?? normalize(name);
    const option = supported.find((candidate) => normalize(candidate) === key);
    if (option !== undefined) options.set(option, value);
    else if (!isPostgres && jdbcTlsFlags.includes(key)) tlsFlags.set(key, value.toLowerCase());
    else if (!ignoredOptions.has(key)) {
      // After an unescaped & in a password, the name would be the rest of that password.
      const label = options.has("password") ? `number ${index + 1}` : JSON.stringify(name);
      const risk = unsafeOptions.find(([pattern]) => pattern.test(key))?.[1];
      if (risk !== undefined) {
        throw new UserError(
          `The URL's option ${label} isn't supported, and ignoring it could change ${risk}. Remove it. Supported options: ${supported.join(", ")}.`,
        );
      }
      warnings.push(`The URL's option ${label} is unknown, so it's ignored.`);
    }
  }
  if (tlsFlags.size > 0 && !options.has("sslmode")) options.set("sslmode", translateJdbcTls(tlsFlags));
  return { options, warnings };
}

/** @throws UserError if the TLS options are invalid or contradict each other. */
export function parseTls(options: UrlOptions, isLocal: boolean): TlsOptions | undefined {
  const mode = chooseTlsMode(options, isLocal);
  const hasDefaultCa = options.get("sslrootcert") === "system";
  if (hasDefaultCa && mode !== "verify-full") throw new UserError("sslrootcert=system needs sslmode=verify-full.");
  if (mode === "verify-ca" && !options.has("sslrootcert")) {
    throw new UserError("sslmode=verify-ca needs the CA's file. Add sslrootcert (or ssl-ca), or use verify-full.");
  }
  const needsBinding = requiresChannelBinding(options);
  if (mode === "disable") {
    if (needsBinding) throw new UserError("channel_binding=require needs TLS. Remove sslmode=disable.");
    return undefined;
  }
  const files = Object.entries(tlsFiles)
    .filter(([option, field]) => options.has(option) && !(field === "ca" && hasDefaultCa))
    .map(([option, field]) => [field, readTlsFile(option, options.get(option)!)] as const);
  const checksOnlyCa = mode === "verify-ca" || (mode === "require" && options.has("sslrootcert"));
  return {
    rejectUnauthorized: mode === "verify-full" || checksOnlyCa,
    ...(checksOnlyCa && { skipsHostCheck: true }),
    ...(mode === "prefer" && !needsBinding && { isOptional: true }),
    ...Object.fromEntries(files),
  };
}

export function requiresChannelBinding(options: UrlOptions): boolean {
  const value = options.get("channel_binding") ?? "prefer";
  if (["disable", "prefer", "require"].includes(value)) return value === "require";
  throw new UserError("channel_binding must be disable, prefer, or require.");
}

function chooseTlsMode(options: UrlOptions, isLocal: boolean): string {
  const hasFiles = Object.keys(tlsFiles).some((option) => options.has(option));
  const mode = tlsModes.get(normalize(options.get("sslmode") ?? (isLocal && !hasFiles ? "prefer" : "verify-full")));
  if (mode !== undefined) return mode;
  throw new UserError(
    "sslmode must be disable, allow, prefer, require, verify-ca, or verify-full, or one of MySQL's ssl-mode values.",
  );
}

function readTlsFile(option: string, path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    throw new UserError(`Can't read the ${option} file: ${getErrorMessage(error)}.`);
  }
}
