import { siteBuildCommand } from "@fieldbook/installation";
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import * as v from "valibot";
import { SettingsError } from "../settings.ts";

/** A file in the built site that records the build-time settings. It's never served. */
const buildInfoFile = ".built-with";

const schema = v.object({
  /** Values by name. Unset values are empty. */
  settings: v.record(v.string(), v.string()),
  /** The supported languages. */
  languages: v.array(v.string()),
});

/** Normalizes paths and trailing slashes for comparison. */
const normalize = (name: string, value: string): string =>
  name === "FIELDBOOK_EDITION" && value !== "" ? resolve(value) : value.replace(/\/+$/, "");

/**
 * Rejects build-time settings that differ from the built site, because they would have no effect. Older builds that
 * don't record their settings aren't checked.
 *
 * @throws SettingsError with the setting and the build command.
 */
export function assertMatchesBuild(siteDir: string, environment: Readonly<Record<string, string | undefined>>): void {
  let text: string;
  try {
    text = readFileSync(join(siteDir, buildInfoFile), "utf8");
  } catch {
    return;
  }
  const { settings, languages } = v.parse(schema, JSON.parse(text));
  for (const [name, built] of Object.entries(settings)) {
    const requested = environment[name]?.trim() ?? "";
    if (requested === "" || normalize(name, requested) === normalize(name, built)) continue;
    if (name === "FIELDBOOK_LANGUAGE" && !languages.includes(requested)) {
      throw new SettingsError(`${name}: "${requested}" isn't supported. Choose ${languages.join(" or ")}.`);
    }
    const value = JSON.stringify(normalize(name, requested));
    throw new SettingsError(
      `${name}: the pages were built ${built === "" ? "without it" : `with "${built}"`}. Rebuild them with ` +
        `${name}=${value} ${siteBuildCommand}, or rebuild the image, or remove the setting.`,
    );
  }
}
