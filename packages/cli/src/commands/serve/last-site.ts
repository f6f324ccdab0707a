/** Decides whether the site from an earlier run may be served. Sign-in and roles are never part of a built site. */
import { release } from "@fieldbook/installation/release";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Environment } from "../../command-line.ts";
import { isSameEdition, locateState, readState } from "./server-state.ts";
import { buildSettings } from "./site-source.ts";

/** Records a site's build settings. It's inside the site, so one rename publishes both. Hidden files are never served. */
const stampFile = ".built-for";

/** Lists the edition, the release, and the settings that the builder inherits, one per line. */
const formatStamp = (edition: string | undefined): string =>
  [
    edition === undefined ? "" : resolve(edition),
    release,
    ...buildSettings.map((name) => `${name}=${process.env[name] ?? ""}`),
  ].join("\n");

export const stampSite = (dir: string, edition: string | undefined): void =>
  writeFileSync(join(dir, stampFile), formatStamp(edition));

/**
 * - `ready`: the site can be served while the edition builds.
 * - `fallback`: it's this edition's, but from another release or other settings, so it's only served if the build fails.
 * - `unusable`: it's missing, or another edition's.
 */
export function assessLastSite(
  environment: Environment,
  edition: string | undefined,
): "ready" | "fallback" | "unusable" {
  const dir = locateState(environment, "site");
  if (!existsSync(join(dir, "index.html"))) return "unusable";
  const file = join(dir, stampFile);
  const stamp = existsSync(file) ? readFileSync(file, "utf8") : "";
  if (stamp === formatStamp(edition)) return "ready";
  // A site without a stamp has its edition in a separate file.
  const builtFor = stamp === "" ? readState(environment, "edition") : stamp.split("\n")[0] || undefined;
  return isSameEdition(builtFor, edition) ? "fallback" : "unusable";
}
