import { decodeText, EncodingError } from "@fieldbook/input/decode-text";
import { UserError } from "@fieldbook/kernel";
import { readFileSync } from "node:fs";
import { homedir } from "node:os";
import { isAbsolute, join } from "node:path";
import { findDatabaseUrlProblem } from "./data/database-url.ts";

/** An invalid setting. The message names it and gives the fix. */
export class SettingsError extends UserError {
  override readonly name = "SettingsError";
}

export interface MailSettings {
  /** For example, "smtp://user:password@host:587" or "smtps://host". */
  readonly url: string;
  /** For example, "Fieldbook <fieldbook@example.org>". */
  readonly from: string;
}

export interface Settings {
  /** The SQLite directory. */
  readonly dataDir: string;
  /** Selects PostgreSQL instead of SQLite. */
  readonly databaseUrl?: string;
  /** The PostgreSQL pool size. */
  readonly connections: number;
  /** The handbook's public URL, without a trailing slash. Used for links in emails and feeds. */
  readonly publicUrl?: string;
  /** Sites that can embed claims. */
  readonly framedBy?: readonly string[];
  readonly mail?: MailSettings;
  /** The directory that contains `fieldbook.yaml`. */
  readonly readinessDir?: string;
  /** Called after every query. */
  readonly onQuery?: (statement: string, ms: number, failed: boolean) => void;
  /** The PostgreSQL query timeout, in milliseconds. */
  readonly queryTimeoutMs?: number;
}

export type Environment = Readonly<Record<string, string | undefined>>;

/** Settings that can also be read from a file, which is how Docker and Kubernetes provide secrets. */
const secretSettings = [
  "FIELDBOOK_DATABASE_URL",
  "FIELDBOOK_SMTP_URL",
  "FIELDBOOK_SECRET",
  "FIELDBOOK_OIDC_CLIENT_SECRET",
] as const;

/** Reads one variable, without following its `_FILE` form. Empty values count as unset. */
export function readRawSetting(environment: Environment, name: string): string | undefined {
  const value = environment[name]?.trim();
  // Unlike systemd and Compose, `--env-file` keeps quotes. Removing them from the cookie secret would sign everyone out.
  return (name === "FIELDBOOK_SECRET" ? value : value?.replace(/^"([^"]*)"$|^'([^']*)'$/, "$1$2")) || undefined;
}

/**
 * Returns a function that reads a setting by name. Empty values count as unset.
 *
 * @param secrets The settings that have a `_FILE` form.
 * @throws SettingsError from that function if a secret file is unreadable, or both forms are set.
 */
export function createSettingReader(
  environment: Environment,
  secrets: readonly string[] = secretSettings,
): (name: string) => string | undefined {
  const readRaw = (name: string): string | undefined => readRawSetting(environment, name);
  return (name) => {
    const file = secrets.includes(name) ? readRaw(`${name}_FILE`) : undefined;
    if (file === undefined) return readRaw(name);
    if (readRaw(name) !== undefined) throw new SettingsError(`Set ${name} or ${name}_FILE, not both.`);
    try {
      return decodeText(readFileSync(file), file).trim() || undefined;
    } catch (error) {
      if (error instanceof EncodingError) throw new SettingsError(`${name}_FILE: ${error.message}`);
      const { code } = error as NodeJS.ErrnoException;
      throw new SettingsError(`${name}_FILE: ${file} can't be read (${code ?? "unknown"}).`);
    }
  };
}

/** A row of the table in docs/reference/settings.md. */
export interface SettingDescription {
  readonly name: string;
  readonly meaning: string;
  readonly fallback: string;
}

/** Settings for storage, URLs, and email. */
export const settingDescriptions: readonly SettingDescription[] = [
  {
    name: "FIELDBOOK_DATA",
    meaning: "Absolute path of the data directory. Created if it's missing.",
    fallback: "`~/.local/share/fieldbook`",
  },
  {
    name: "FIELDBOOK_DATABASE_URL",
    meaning: "PostgreSQL instead of SQLite: `postgres://user:password@host:5432/name?sslmode=verify-full`.",
    fallback: "SQLite",
  },
  {
    name: "FIELDBOOK_DATABASE_CONNECTIONS",
    meaning: "Maximum number of PostgreSQL connections per process, 1 to 100.",
    fallback: "`10`",
  },
  {
    name: "FIELDBOOK_URL",
    meaning: "Public URL, used in emails, feeds, and previews: `https://handbook.example.org`.",
    fallback: "the server's own address",
  },
  {
    name: "FIELDBOOK_FRAMED_BY",
    meaning: "Sites that can embed claims: `https://wiki.example.org https://blog.example.org`.",
    fallback: "none",
  },
  {
    name: "FIELDBOOK_SMTP_URL",
    meaning: "Mail server: `smtps://user:password@host`, or `smtp://` for port 587.",
    fallback: "no email",
  },
  { name: "FIELDBOOK_MAIL_FROM", meaning: "Sender address. Required with `FIELDBOOK_SMTP_URL`.", fallback: "none" },
  {
    name: "FIELDBOOK_READINESS",
    meaning: "Directory with your services' `fieldbook.yaml`; see guides/ready.md.",
    fallback: "no services",
  },
  ...secretSettings.map((name) => ({
    name: `${name}_FILE`,
    meaning: `File to read \`${name}\` from.`,
    fallback: "none",
  })),
  {
    name: "NODE_EXTRA_CA_CERTS",
    meaning: "PEM file with a private CA, for the mail server and SSO provider.",
    fallback: "public CAs",
  },
];

/**
 * Reads the settings from the environment. Empty values count as unset.
 *
 * @throws SettingsError for the first invalid setting.
 */
export function readSettings(environment: Environment): Settings {
  const get = createSettingReader(environment);
  const dataDir = readDataDir(get("FIELDBOOK_DATA"), get("XDG_DATA_HOME"));
  const databaseUrl = get("FIELDBOOK_DATABASE_URL");
  if (databaseUrl !== undefined) assertDatabaseUrl("FIELDBOOK_DATABASE_URL", databaseUrl);
  const publicUrl = parseUrl(get("FIELDBOOK_URL"), "FIELDBOOK_URL", ["http:", "https:"])?.replace(/\/+$/, "");
  if (publicUrl !== undefined && new URL(publicUrl).pathname !== "/") {
    reject("FIELDBOOK_URL", "a URL without a path, such as https://handbook.example.org", publicUrl);
  }
  const framedBy = get("FIELDBOOK_FRAMED_BY")
    ?.split(/[\s,;]+/)
    .filter((site) => site !== "")
    .map(parseSite);
  const mail = readMail(get("FIELDBOOK_SMTP_URL"), get("FIELDBOOK_MAIL_FROM"));
  const readinessDir = get("FIELDBOOK_READINESS");
  return {
    dataDir,
    connections: parseConnections(get("FIELDBOOK_DATABASE_CONNECTIONS")),
    databaseUrl,
    publicUrl,
    framedBy,
    mail,
    readinessDir,
  };
}

/** Throws a `SettingsError`. Omit `actual` for settings that contain secrets. */
function reject(name: string, expected: string, actual?: string): never {
  throw new SettingsError(
    actual === undefined ? `${name}: expected ${expected}.` : `${name}: expected ${expected}; got "${actual}".`,
  );
}

function readDataDir(chosen: string | undefined, xdgDataHome: string | undefined): string {
  if (chosen !== undefined) return isAbsolute(chosen) ? chosen : reject("FIELDBOOK_DATA", "an absolute path", chosen);
  const parent = xdgDataHome ?? homedir();
  if (!isAbsolute(parent)) {
    const name = xdgDataHome === undefined ? "HOME" : "XDG_DATA_HOME";
    throw new SettingsError(
      `${name}: expected an absolute path; got "${parent}". Fix it, or set FIELDBOOK_DATA to a directory for Fieldbook's data.`,
    );
  }
  return join(parent, xdgDataHome === undefined ? ".local/share/fieldbook" : "fieldbook");
}

/** @throws SettingsError that names the setting or option. */
export function assertDatabaseUrl(name: string, url: string): void {
  const expected = findDatabaseUrlProblem(url);
  if (expected !== undefined) reject(name, expected);
}

function parseUrl(text: string | undefined, name: string, protocols: readonly string[]): string | undefined {
  if (text === undefined) return undefined;
  const url = URL.parse(text);
  if (url === null || !protocols.includes(url.protocol) || url.hostname === "") {
    reject(name, `a URL that starts with ${protocols.map((protocol) => `${protocol}//`).join(" or ")} and has a host`);
  }
  return text;
}

/** Normalizes a site to its origin, as browsers do. */
function parseSite(text: string): string {
  const site = URL.parse(text);
  if (site !== null && /^https?:$/.test(site.protocol) && site.href === `${site.origin}/`) return site.origin;
  return reject("FIELDBOOK_FRAMED_BY", "sites without a path, such as https://wiki.example.org", text);
}

function parseConnections(text: string | undefined): number {
  if (text === undefined) return 10;
  if (!/^(?:[1-9]\d?|100)$/.test(text)) reject("FIELDBOOK_DATABASE_CONNECTIONS", "an integer from 1 to 100", text);
  return Number(text);
}

function readMail(smtp: string | undefined, from: string | undefined): MailSettings | undefined {
  const url = parseUrl(smtp, "FIELDBOOK_SMTP_URL", ["smtp:", "smtps:"]);
  if (url === undefined && from !== undefined)
    return reject("FIELDBOOK_SMTP_URL", "a mail server, because FIELDBOOK_MAIL_FROM is set");
  if (url === undefined) return undefined;
  if (from === undefined) return reject("FIELDBOOK_MAIL_FROM", "a sender address, because FIELDBOOK_SMTP_URL is set");
  if (!/^[^\r\n]*[^\s@<>]+@[^\s@<>]+>?$/.test(from)) {
    return reject("FIELDBOOK_MAIL_FROM", 'an address such as "Fieldbook <fieldbook@example.org>"', from);
  }
  return { url, from };
}
