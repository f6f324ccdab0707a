// Decides which incident a command line names.
import { bookDir } from "@fieldbook/book/dir";
import { findPageFile } from "@fieldbook/content/edition-incidents";
import type { IncidentFile } from "@fieldbook/content/incident-file";
import { listStockIncidentFiles, loadStockIncident } from "@fieldbook/content/stock-incidents";
import { suggestNames } from "@fieldbook/input";
import { sourceDir } from "@fieldbook/installation";
import { incidents } from "@fieldbook/rehearse";
import type { AnyIncident } from "@fieldbook/rehearse";
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import type { Environment } from "../../command-line.ts";
import { UserError } from "../../terminal.ts";
import { findIncidentPages, locatePage } from "./edition-incidents.ts";
import { createPlayableIncident, readIncidentFile, toIncidentName } from "./read-incident.ts";

function findFile(argument: string, environment: Environment): IncidentFile {
  // An incident's `files=` directory often has the same name as its page.
  if (existsSync(argument) && !statSync(argument).isDirectory()) return readIncidentFile(argument);
  const { pages, warning } = findIncidentPages(environment);
  const files = pages.map(({ file }) => file);
  const pageFile = findPageFile(argument, files);
  const page = pages.find(({ file }) => file === pageFile);
  if (page !== undefined) return readIncidentFile(locatePage(page));
  if (listStockIncidentFiles(bookDir).includes(argument)) return loadStockIncident(bookDir, argument);
  const isInEdition = pages.length > 0 || warning !== undefined;
  const isPath = argument.includes(".") || (argument.includes("/") && !isInEdition) || existsSync(argument);
  // Reading it gives the right error.
  if (isPath) return readIncidentFile(argument);
  // The examples' paths depend on how Fieldbook was installed.
  const example = join(sourceDir, "docs", "examples", "incidents", `${argument}.md`);
  if (existsSync(example)) return readIncidentFile(example, argument);
  const names = [
    ...files.map(toIncidentName),
    ...incidents.map(({ name }) => name),
    ...listStockIncidentFiles(bookDir),
  ];
  throw new UserError(`Unknown incident "${argument}". ${warning ?? suggestNames(argument, names)}`);
}

/**
 * Looks for a built-in incident, the user's file, the edition's page, a stock Markdown incident, and one of the manual's
 * examples, in that order. So a team's copy of a Markdown incident takes its place.
 *
 * @throws UserError
 */
export function findIncident(argument: string, environment: Environment): AnyIncident {
  const stock = incidents.find(({ name }) => name === argument);
  return stock ?? createPlayableIncident(findFile(argument, environment));
}
