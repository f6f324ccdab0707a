import { decodeText } from "@fieldbook/input/decode-text";
import { toSingleLine } from "@fieldbook/kernel/printable";
import type { Account } from "@fieldbook/input";
import { FileError } from "@fieldbook/kernel";
import { queryGit } from "@fieldbook/processes/git";
import { existsSync, readFileSync, statSync } from "node:fs";
import { basename, join, posix, relative, resolve, sep } from "node:path";
import { stringify } from "yaml";
import { readCodeOwners } from "./code-owners.ts";
import { chooseServices } from "./choose-services.ts";
import type { Fact } from "./fact.ts";
import { listKnownServices, listUncoveredWorkloads } from "./facts.ts";
import { traits } from "./item.ts";
import { readRepository, readTree } from "./repository-files.ts";
import { formatWorkload } from "./workloads.ts";
import type { Data } from "../input/yaml-documents.ts";
import { asText, readDocuments } from "../input/yaml-documents.ts";

/** Finds a service's source directory: next to its catalog entry, or named after it. */
function findSourceDir(name: string, serviceFacts: readonly Fact[], dirs: readonly string[]): string {
  const catalogPath = serviceFacts.find(({ kind, value }) => kind === "component" && value === "catalog")?.location
    .path;
  if (catalogPath?.includes("/") === true) return posix.dirname(catalogPath);
  const getDepth = (dir: string): number => dir.split("/").length;
  const matching = dirs.filter((dir) => posix.basename(dir).toLowerCase() === name.toLowerCase());
  return matching.toSorted((a, b) => getDepth(a) - getDepth(b))[0] ?? "";
}

/** Returns the Helm chart names, for repositories with no plain manifests. */
function readChartNames(root: string, files: readonly string[]): readonly string[] {
  const read = (name: RegExp): readonly Data[] =>
    files
      .filter((file) => name.test(posix.basename(file)))
      .flatMap((file) => readDocuments(decodeText(readFileSync(join(root, file)), file), file))
      .map(({ data }) => data);
  return read(/^chart\.ya?ml$/i).flatMap(({ name, type }) => (type === "library" ? [] : [asText(name)]));
}

/** Returns a directory's most active authors in the last year, or none if there's no Git history. */
function listRecentAuthors(root: string, dir: string): readonly string[] {
  const log = queryGit(root, "log", "-500", "--since=1.year", "--format=%aN", "--", dir || ".") ?? "";
  const commits = Map.groupBy(log.split("\n").filter(Boolean), (name) => name);
  return [...commits]
    .toSorted(([, a], [, b]) => b.length - a.length)
    .map(([name]) => name)
    .slice(0, 3);
}

/** A generated `fieldbook.yaml`, and its sources. */
export interface DiscoveredServices {
  readonly text: string;
  readonly services: readonly string[];
  readonly files: readonly string[];
  /** The files that were ignored in whole or in part, grouped by reason. */
  readonly skipped: readonly { readonly reason: string; readonly paths: readonly string[] }[];
  /** Compose entries that look like monitoring or test tools, and aren't listed as services. */
  readonly tools: readonly string[];
  /** How each YAML file and workload was handled. */
  readonly input: readonly Account[];
}

const toYamlScalar = (text: string): string => stringify(text, { lineWidth: 0 }).trim();

function describeService(root: string, name: string, facts: readonly Fact[], dirs: readonly string[]): string {
  const serviceFacts = facts.filter(({ service }) => service === name);
  const dir = findSourceDir(name, serviceFacts, dirs);
  const workloads = new Set(serviceFacts.filter(({ names }) => names !== undefined).map(formatWorkload));
  const lines = workloads.size > 1 ? [`    # workloads: ${[...workloads].join(", ")}`] : [];
  if (!serviceFacts.some(({ kind }) => kind === "owner")) {
    const owners = [...new Set(readCodeOwners(root, dir))];
    const authors = listRecentAuthors(root, dir);
    if (owners.length === 1) lines.push(`    owner: ${toYamlScalar(owners[0]!)} # from CODEOWNERS`);
    else if (owners.length > 1)
      lines.push(`    # owner: CODEOWNERS names ${toSingleLine(owners.join(", "))}; pick one`);
    else if (authors.length > 0)
      lines.push(`    # owner: top committers are ${toSingleLine(authors.join(", "))}; add the team`);
    else lines.push("    # owner: add the team");
  }
  return `  ${toYamlScalar(name)}:\n${lines.map((line) => `${line}\n`).join("")}`;
}

/** Lists the skipped files as comments, so that they're easy to move into `files:`. */
const describeSkipped = (skipped: DiscoveredServices["skipped"], toRelativePath: (file: string) => string): string =>
  skipped
    .map(
      ({ reason, paths }) =>
        `\n# Skipped: ${toSingleLine(reason)}\n${paths.map((path) => `#  - ${toSingleLine(toRelativePath(path))}\n`).join("")}`,
    )
    .join("");

/**
 * Scans a repository for services and the files that describe them.
 *
 * @param dir The directory for `fieldbook.yaml`. Paths are written relative to it.
 * @throws FileError if the repository doesn't exist or is too large.
 */
export function findServices(repository: string, dir: string): DiscoveredServices {
  const root = resolve(repository);
  if (!existsSync(root) || !statSync(root).isDirectory()) {
    throw new FileError(
      { path: repository, line: 1 },
      "This directory doesn't exist.",
      "Pass the path to a repository.",
    );
  }
  const { dirs, yamlFiles, ...tree } = readTree(root);
  const { facts, files, undeployed, ...read } = readRepository(root, yamlFiles);
  const skipped = [...Map.groupBy([...read.skipped, ...tree.skipped], ({ reason }) => reason)].map(
    ([reason, list]) => ({
      reason,
      paths: [...new Set(list.map(({ path }) => path))].toSorted(),
    }),
  );
  const components = listKnownServices(facts);
  const serviceSources =
    components[0]?.value === "catalog"
      ? components
      : [...components, ...facts.filter(({ kind, isUnrendered }) => kind === "objective" && isUnrendered !== true)];
  // Compose services for local development often have different names than their charts.
  const charts = components.length === 0 || components[0]!.value === "Compose" ? readChartNames(root, files) : [];
  const names = charts.length > 0 ? charts : serviceSources.map(({ service }) => service);
  const uncovered = listUncoveredWorkloads(facts, names).map(({ service }) => service);
  const { tools, unconfirmed, skippedOnly, account, ...chosen } = chooseServices(
    [...names, ...uncovered],
    facts,
    undeployed,
  );
  // A pipeline or an alert shows that the repository has something to check, even though nothing names it.
  const isUnnamed = chosen.services.length === 0 && facts.some(({ kind }) => kind === "tests" || kind === "alert");
  const repositoryName =
    basename(root)
      .replaceAll(/[^A-Za-z0-9._-]+/g, "-")
      .replace(/^[^A-Za-z0-9]+/, "") || "service";
  const services = isUnnamed ? [repositoryName] : chosen.services;
  const comments = [
    ...(isUnnamed ? ["  # No file names a service, so this is the repository's name. Rename or delete it.\n"] : []),
    ...(services.length === 0 ? ["  # No file shows a service. Add each of yours, as in `shop:`.\n"] : []),
    ...skippedOnly.map((name) => `  # ${name}: # only a skipped file has it\n`),
    ...tools.map((name) => `  # ${name}: # looks like a monitoring or test tool\n`),
    ...unconfirmed.map((name) => `  # ${name}: # nothing shows that it keeps running, so it may be a build tool\n`),
  ];
  const toRelativePath = (file: string): string => relative(resolve(dir), join(root, file)).split(sep).join("/");
  const text = `# A draft of the services that \`fieldbook ready\` checks. Add any that are missing, and delete any that aren't yours.
# Every item applies to a service until you list its traits, as in \`has: [data, money]\`. The traits are
# ${traits.join(", ")}.

title: ${toYamlScalar(`${basename(root)} services`)}

services:
${services.map((name) => describeService(root, name, facts, dirs)).join("")}${comments.join("")}
# Files with evidence about them: catalogs, alerting rules, SLOs, manifests, and pipelines.
files:${files.length === 0 ? " []" : ""}
${files.map((file) => `  - ${toYamlScalar(toRelativePath(file))}\n`).join("")}${describeSkipped(skipped, toRelativePath)}`;
  return { text, services, files, skipped, tools, input: [read.account, account] };
}
