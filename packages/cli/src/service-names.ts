import { guessService, readServiceNames, ServiceNames } from "@fieldbook/assess";
import { readInputFile } from "./files.ts";

export const serviceNamesHelp =
  'service aliases, such as "Checkout API=checkout", or a Backstage catalog, YAML file, or table of aliases';

/** Parses `--service-names` arguments, each either "NAME=SERVICE" or a file. */
export const readServiceAliases = (args: readonly string[] = []): ServiceNames =>
  new ServiceNames(
    args.flatMap((text) => {
      const separator = text.lastIndexOf("=");
      if (separator < 0) return readServiceNames({ path: text, text: readInputFile(text) });
      return [[text.slice(0, separator), text.slice(separator + 1)] as const];
    }),
  );

/** Reports the incidents that were skipped because of their service name, and how to add an alias. */
export function describeUnmatched(unmatched: readonly string[], services: readonly string[]): string {
  const names = [...new Set(unmatched)];
  const count =
    unmatched.length === 1
      ? "Skipped 1 incident, because its service"
      : `Skipped ${unmatched.length} incidents, because their services`;
  const listed = names
    .slice(0, 5)
    .map((name) => `"${name}"`)
    .join(", ");
  const more = names.length > 5 ? ` and ${names.length - 5} more` : "";
  return `${count} ${listed}${more} ${names.length === 1 ? "isn't" : "aren't"} recognized. If it has another name, add --service-names "${names[0]!}=${guessService(names[0]!, services)}".`;
}
