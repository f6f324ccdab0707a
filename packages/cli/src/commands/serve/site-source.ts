import { shippedSite } from "@fieldbook/installation";
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Environment } from "../../command-line.ts";
import { findEditionDir } from "../../find-edition.ts";
import { parseInteger } from "../../numbers.ts";
import { UserError } from "../../terminal.ts";

/** Where a server's pages come from. With neither directory, the stock handbook has to be built. */
export interface SiteSource {
  readonly built?: string;
  readonly edition?: string;
}

/** The settings that the package's site was built without. */
export const buildSettings = ["FIELDBOOK_LANGUAGE", "FIELDBOOK_EDIT_URL", "FIELDBOOK_REPOSITORY_URL", "FIELDBOOK_URL"];

/** @throws UserError if the directory is neither an edition nor a built site. */
export function findSiteSource(argument: string | undefined, environment: Environment): SiteSource {
  const dir = argument ?? findEditionDir(undefined, environment);
  if (dir === undefined) return buildSettings.some((name) => environment[name]?.trim()) ? {} : { built: shippedSite };
  // This comes first, because a stray index.html must not make all of an edition's files public.
  if (existsSync(join(dir, "edition.yaml"))) return { edition: dir };
  if (existsSync(join(dir, "index.html"))) return { built: dir };
  throw new UserError(
    `There's no built site in ${dir}, and no edition.yaml. To create an edition, run: fieldbook edition new ${dir}`,
  );
}

export const choosePort = (option: string | undefined, environment: Environment): number =>
  parseInteger(option === undefined ? "PORT" : "--port", option ?? (environment["PORT"] || "4321"), 1, 65_535);
