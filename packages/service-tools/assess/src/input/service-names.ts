import { FileError } from "@fieldbook/kernel";
import { readRows } from "./read-rows.ts";
import { findTextAt } from "./fields.ts";
import type { TextFile } from "./text-file.ts";
import { asData, asText, readDocuments } from "./yaml-documents.ts";

/** Normalizes a service name, so that "Payments API (production)", "payments_api", and "payments-api" are equal. */
export const normalizeService = (name: string): string =>
  name
    .normalize()
    .toLowerCase()
    .replace(/\s*[([]\s*(?:prod|production|live)\s*[)\]]\s*$/, "")
    .replace(/[\s_./-]+(?:prod|production|live)$/, "")
    .replaceAll(/[\s_./-]+/g, "-");

/** Maps the aliases that people and pagers use to the service names in deployments and SLOs. */
export class ServiceNames {
  readonly #names: ReadonlyMap<string, string>;

  /** @param names Pairs of alias and service name. */
  constructor(names: Iterable<readonly [string, string]> = []) {
    this.#names = new Map([...names].map(([name, service]) => [normalizeService(name), normalizeService(service)]));
  }

  /** Returns the same key for all of a service's names. */
  getKey(name: string): string {
    const normalized = normalizeService(name);
    return this.#names.get(normalized) ?? normalized;
  }
}

/** Guesses the service that an alias refers to, by looking for its name inside the alias. */
export const guessService = (name: string, services: readonly string[]): string =>
  services.find((service) => `-${normalizeService(name)}-`.includes(`-${normalizeService(service)}-`)) ?? "SERVICE";

/** Returns a catalog entry's aliases: its title and its names in incident tools. */
function listCatalogAliases(metadata: Readonly<Record<string, unknown>>): readonly (readonly [string, string])[] {
  const service = asText(metadata["name"]);
  const aliases = [
    metadata["title"],
    ...Object.entries(asData(metadata["annotations"])).flatMap(([key, value]) =>
      /pagerduty|opsgenie|statuspage|incident|rootly|firehydrant|jira|squadcast|victorops/i.test(key) ? [value] : [],
    ),
  ];
  return aliases.flatMap((name) => (asText(name) === "" || service === "" ? [] : [[asText(name), service] as const]));
}

/**
 * Reads service aliases from a Backstage catalog, from YAML such as `Checkout API: checkout`, or from a table with
 * `name` and `service` columns.
 *
 * @throws FileError if the file has none.
 */
export function readServiceNames({ path, text }: TextFile): readonly (readonly [string, string])[] {
  const isTable = /\.(?:csv|tsv|jsonl)$/i.test(path);
  const names = isTable
    ? readRows(text, path).flatMap(({ fields }) => {
        const name = findTextAt(fields, ["name", "pager", "alias", "title"]);
        const service = findTextAt(fields, ["service"]);
        return name === undefined || service === undefined ? [] : [[name, service] as const];
      })
    : readDocuments(text, path).flatMap(({ data }) => {
        if (asText(data["apiVersion"]).startsWith("backstage.io/")) return listCatalogAliases(asData(data["metadata"]));
        return Object.entries(data).flatMap(([name, service]) =>
          typeof service === "string" ? [[name, service] as const] : [],
        );
      });
  if (names.length > 0) return names;
  throw new FileError(
    { path, line: 1 },
    "This file has no service aliases.",
    'Use one per line, such as "Checkout API: checkout", or use a Backstage catalog.',
  );
}
