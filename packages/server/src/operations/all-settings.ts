import { teamSettingDescriptions } from "../accounts/team-settings.ts";
import { settingDescriptions, SettingsError } from "../settings.ts";
import type { SettingDescription } from "../settings.ts";
import { acceptSettingDescriptions } from "../suggestions/accept-settings.ts";
import { logSettingDescriptions } from "./log.ts";
import { telemetrySettingDescriptions } from "./telemetry.ts";

/** Settings that also have command-line options. */
const addressDescriptions: readonly SettingDescription[] = [
  {
    name: "PORT",
    meaning: "Port to listen on. `--port` overrides it, and `--host` sets the address.",
    fallback: "`4321`",
  },
];

/** Build-time settings. See built-with.ts. */
const buildDescriptions: readonly SettingDescription[] = [
  {
    name: "FIELDBOOK_EDITION",
    meaning: "Build-time. An edition's directory; see guides/edition.md.",
    fallback: "the handbook",
  },
  {
    name: "FIELDBOOK_LANGUAGE",
    meaning: "Build-time. UI language: `en` or `de`.",
    fallback: "`en`",
  },
  {
    name: "FIELDBOOK_EDIT_URL",
    meaning: "Build-time. Base URL for each page's edit link: `https://git.example.org/edit/main`.",
    fallback: "no link",
  },
  {
    name: "FIELDBOOK_REPOSITORY_URL",
    meaning: "Build-time. A GitHub or GitLab repository, for each page's source and issue links.",
    fallback: "no links",
  },
];

/** Every setting, in the order of the table in docs/reference/settings.md. */
export const allSettings: readonly SettingDescription[] = [
  ...addressDescriptions,
  ...settingDescriptions,
  ...teamSettingDescriptions,
  ...acceptSettingDescriptions,
  ...logSettingDescriptions,
  ...telemetrySettingDescriptions,
  ...buildDescriptions,
];

/** The names that other commands and the tests read. A test checks this against the manuals. */
const otherNames = [
  "BASE_IMAGE",
  "CASES",
  "CHROMIUM",
  "DOCS",
  "ELLE",
  "KILLS",
  "SIM_PORTABLE",
  "SIM_WORKER",
  "TEST_DATABASE_URL",
  "TOKEN",
].map((name) => `FIELDBOOK_${name}`);

/** Kubernetes sets these for a Service called "fieldbook". */
const serviceNames = /^FIELDBOOK_(?:PORT|SERVICE)(?:_.*)?$/;

/**
 * Rejects misspelled settings. A typo in FIELDBOOK_ACCOUNTS would otherwise make a private handbook public.
 *
 * @throws SettingsError naming the unknown setting.
 */
export function assertKnownSettings(environment: Readonly<Record<string, string | undefined>>): void {
  const settingNames = allSettings.map(({ name }) => name).filter((name) => name.startsWith("FIELDBOOK_"));
  const unknown = Object.keys(environment).find(
    (name) =>
      name.startsWith("FIELDBOOK_") && ![...settingNames, ...otherNames].includes(name) && !serviceNames.test(name),
  );
  if (unknown !== undefined) {
    throw new SettingsError(`${unknown}: unknown setting. Settings: ${settingNames.join(", ")}.`);
  }
}
