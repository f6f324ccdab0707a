/**
 * `fieldbook open` and `npm start` run in an engineer's shell, where variables such as `FIELDBOOK_DATABASE_URL` often belong to
 * the service that they work on. This decides which of them are meant for Fieldbook.
 */
import { StoreError } from "./data/store-error.ts";
import { readTelemetrySettings } from "./operations/telemetry.ts";
import { createSettingReader, isPostgresUrl, SettingsError } from "./settings.ts";
import type { Environment } from "./settings.ts";

type Write = (line: string) => void;

const databaseSettings = ["FIELDBOOK_DATABASE_URL", "FIELDBOOK_DATABASE_URL_FILE", "FIELDBOOK_DATABASE_CONNECTIONS"];

/** The settings that enable email or single sign-on, which both need accounts. */
const accountSettings = [
  "FIELDBOOK_SMTP_URL",
  "FIELDBOOK_SMTP_URL_FILE",
  "FIELDBOOK_MAIL_FROM",
  "FIELDBOOK_OIDC_DISCOVERY_URL",
  "FIELDBOOK_OIDC_CLIENT_ID",
];

const without = (environment: Environment, names: readonly string[]): Environment =>
  Object.fromEntries(Object.entries(environment).filter(([name]) => !names.includes(name)));

export const withoutDatabase = (environment: Environment): Environment => without(environment, databaseSettings);

export const withoutAccountSettings = (environment: Environment): Environment => without(environment, accountSettings);

/** Removes the email and SSO settings, and telemetry settings that Fieldbook can't use. It reports each one. */
export function ignoreUnusableSettings(environment: Environment, write: Write): Environment {
  const ignored = accountSettings.filter((name) => environment[name]?.trim());
  if (ignored.length > 0) write(`Ignoring ${ignored.join(", ")}, because email and sign-in need accounts.\n`);
  const remaining = withoutAccountSettings(environment);
  try {
    readTelemetrySettings(remaining);
    return remaining;
  } catch (error) {
    if (!(error instanceof SettingsError)) throw error;
    write(`Not sending telemetry. ${error.message}\n`);
    return without(remaining, ["OTEL_EXPORTER_OTLP_ENDPOINT"]);
  }
}

/**
 * Keeps `FIELDBOOK_DATABASE_URL` if its database is empty or already Fieldbook's, and otherwise removes it, which selects SQLite.
 * This only reads the database.
 *
 * @param command The command that the user ran, such as "npm start".
 * @param write Receives a line that says which database is used, unless `FIELDBOOK_DATABASE_URL` isn't set.
 * @throws SettingsError if the database can't be reached. It may have the user's comments, so SQLite is no substitute.
 */
export async function chooseDatabase(environment: Environment, command: string, write: Write): Promise<Environment> {
  try {
    return await inspectAndChoose(environment, write);
  } catch (error) {
    if (!(error instanceof SettingsError || error instanceof StoreError)) throw error;
    const unset = ["FIELDBOOK_DATABASE_URL", "FIELDBOOK_DATABASE_URL_FILE"].filter((name) => environment[name]?.trim());
    const commandLine = [...unset.map((name) => `${name}=`), command].join(" ");
    throw new SettingsError(`${error.message}\nTo go on without it, and keep comments in SQLite, run: ${commandLine}`);
  }
}

async function inspectAndChoose(environment: Environment, write: Write): Promise<Environment> {
  const url = createSettingReader(environment)("FIELDBOOK_DATABASE_URL");
  if (url === undefined) return withoutDatabase(environment);
  if (!isPostgresUrl(url)) {
    write("Using SQLite, because FIELDBOOK_DATABASE_URL doesn't have the form postgres://HOST/NAME.\n");
    return withoutDatabase(environment);
  }
  // The database code is slow to load, so a start without FIELDBOOK_DATABASE_URL skips it.
  const { inspectDatabase, withoutPassword } = await import("./data/store.ts");
  const contents = await inspectDatabase(url);
  const name = withoutPassword(url);
  if (contents.owner === "another application") {
    write(`Using SQLite, because the database in FIELDBOOK_DATABASE_URL (${name}) has another application's tables.\n`);
    return withoutDatabase(environment);
  }
  write(`Using the PostgreSQL database in FIELDBOOK_DATABASE_URL (${name}).\n`);
  const [otherTable] = contents.otherTables;
  if (otherTable !== undefined) {
    write(
      `Warning: ${name} has both Fieldbook's tables and others, such as ${otherTable}. An earlier release may have added ours without asking. To use SQLite instead, unset FIELDBOOK_DATABASE_URL. See docs/reference/settings.md#tables-in-a-shared-database.\n`,
    );
  }
  return environment;
}
