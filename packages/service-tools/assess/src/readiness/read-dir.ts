import type { Account } from "@fieldbook/input";
import { accountFor, assertInputSize, decodeInput, omitted, used } from "@fieldbook/input";
import { FileError, UserError } from "@fieldbook/kernel";
import type { FileLocation } from "@fieldbook/kernel";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { globSync } from "tinyglobby";
import { listChartFiles } from "./charts/chart-files.ts";
import { describeValuesFile } from "./charts/other-values.ts";
import { isChart, readChart } from "./charts/read-chart.ts";
import type { Declaration } from "./declaration.ts";
import { readDeclaration } from "./declaration.ts";
import { listDeployedFacts } from "./deployed-facts.ts";
import type { Build } from "./kustomize/builds.ts";
import { isKustomization } from "./kustomize/builds.ts";
import { applyBuilds, findOwner } from "./kustomize/listed-builds.ts";
import type { Fact, SkippedPath } from "./fact.ts";
import { listKnownServices, listUncoveredWorkloads, readCertificates, readFacts } from "./facts.ts";
import type { Item } from "./item.ts";
import type { Handbook } from "./item-list.ts";
import type { Evidence } from "./check-services.ts";
import type { Timestamp } from "../input/timestamp.ts";
import { readRecords } from "./records.ts";
import type { OnProblem } from "../input/read-or.ts";
import { readOr } from "../input/read-or.ts";

export const declarationFile = "fieldbook.yaml";

/** The contents of a readiness directory. */
export interface ReadinessDir {
  readonly declaration: Declaration;
  readonly evidence: Evidence;
  /** Services in a catalog or cluster that are missing from `fieldbook.yaml`. */
  readonly unlisted: readonly Fact[];
  readonly skipped: readonly SkippedPath[];
  readonly input: readonly Account[];
  /** The absolute paths that can change a result without being listed, such as a patch or a chart's values. */
  readonly referencedPaths: readonly string[];
}

const maxFileBytes = 500_000_000;

/** @throws FileError with the location that refers to the file. */
function readText(path: string, location: FileLocation): string {
  try {
    assertInputSize("The file", statSync(path).size, maxFileBytes, "Split it into several files.");
    return decodeInput(readFileSync(path), path);
  } catch (error) {
    if (error instanceof FileError) throw error;
    if (error instanceof UserError) throw new FileError({ path, line: 1 }, error.message, "");
    const reason = existsSync(path) ? "can't be read" : "doesn't exist";
    throw new FileError(location, `The file ${path} ${reason}.`, "Fix the path, or remove it here.");
  }
}

function classifyFile({ facts, coveredKinds, skipped }: ReturnType<typeof readFacts>, isReferenced: boolean) {
  if (facts.some(({ isUnrendered }) => isUnrendered === true)) return omitted("not rendered");
  if (facts.length + coveredKinds.size === 0 && !isReferenced) return omitted("with no usable evidence");
  return used(skipped.length === 0 ? "read" : "partly read");
}

/** Expands a path or glob into a sorted list of files. */
function matchPattern(dir: string, pattern: string): readonly string[] {
  if (existsSync(join(dir, pattern)) && statSync(join(dir, pattern)).isFile()) return [join(dir, pattern)];
  const matches = globSync(pattern, { cwd: dir, expandDirectories: false }).map((file) => join(dir, file));
  return matches.filter((file) => statSync(file).isFile()).toSorted();
}

/** @throws FileError if nothing matches. */
function expandPattern(dir: string, pattern: string, location: FileLocation): readonly string[] {
  const files = matchPattern(dir, pattern);
  if (files.length > 0) return files;
  throw new FileError(
    location,
    `There's no file ${pattern}.`,
    "Paths are relative to the directory with fieldbook.yaml.",
  );
}

function listReferencedPaths(charts: readonly string[], builds: readonly Build[]): readonly string[] {
  const chartFiles = charts.flatMap((chart) => listChartFiles(dirname(chart)).paths);
  return [...new Set([...chartFiles, ...builds.flatMap(({ files }) => [...files])])].toSorted();
}

/**
 * Checks whether reading a directory may run Helm or Kustomize, which blocks the thread until they finish.
 *
 * @throws FileError if `fieldbook.yaml` is invalid.
 */
export function mayRunRenderer(dir: string, items: readonly Item[], handbook: Handbook): boolean {
  const path = join(dir, declarationFile);
  return readDeclaration(readText(path, { path, line: 1 }), path, items, handbook)
    .files.flatMap(({ pattern }) => matchPattern(dir, pattern))
    .some((file) => isChart(file) || findOwner(file) !== undefined);
}

function readListedFiles(dir: string, declaration: Declaration, onProblem: OnProblem | undefined) {
  const listed = declaration.files.flatMap(({ pattern, location }) =>
    readOr(onProblem, [], () => expandPattern(dir, pattern, location)).map((file) => ({ file, location })),
  );
  const plain = listed.map(({ file, location }) =>
    isChart(file) ? undefined : readOr(onProblem, [], () => [{ file, ...readFacts(readText(file, location), file) }]),
  );
  const values = plain
    .flatMap((read) => read ?? [])
    .filter(({ facts }) => facts.every(({ kind }) => kind === "alert" || kind === "runbook"))
    .map(({ file }) => describeValuesFile(file, file));
  return listed.flatMap(
    ({ file }, index) => plain[index] ?? readOr(onProblem, [], () => [{ file, ...readChart(file, file, values) }]),
  );
}

/**
 * Reads `fieldbook.yaml`, the files it lists, and every .jsonl, .ndjson, and .csv file next to it.
 *
 * @param today Records after this date are rejected. Undefined when checking as of another date.
 * @param onProblem Called for each problem outside `fieldbook.yaml`. Everything else is still used.
 * @throws FileError
 */
export function readReadinessDir(
  dir: string,
  items: readonly Item[],
  handbook: Handbook,
  today: Timestamp | undefined,
  onProblem?: OnProblem,
): ReadinessDir {
  const path = join(dir, declarationFile);
  const declaration = readDeclaration(readText(path, { path, line: 1 }), path, items, handbook);
  const services = declaration.services.map(({ name }) => name);
  const { files, builds } = applyBuilds(readListedFiles(dir, declaration, onProblem));
  const certificates = declaration.services.flatMap((service) =>
    service.certificates.flatMap((file) =>
      readOr(onProblem, [], () =>
        readCertificates(readText(join(dir, file), service.location), join(dir, file), service.name),
      ),
    ),
  );
  // Records for an item that has since been dropped are still accepted.
  const itemIds = new Set([...items, ...declaration.items].map(({ id }) => id));
  const records = readdirSync(dir)
    .filter((file) => /\.(jsonl|ndjson|csv)$/i.test(file))
    .toSorted()
    .map((file) => join(dir, file))
    .flatMap((file) =>
      readOr(onProblem, [], () =>
        readRecords(readText(file, { path: file, line: 1 }), file, { services, items: [...itemIds], today }, onProblem),
      ),
    );
  const facts = [...listDeployedFacts(files), ...certificates];
  const listed = new Set(services.map((name) => name.toLowerCase()));
  const unlisted = [
    ...listUncoveredWorkloads(facts, services),
    ...listKnownServices(facts).filter(
      ({ service, names }) => names === undefined && !listed.has(service.toLowerCase()),
    ),
  ];
  // A patch or values file has no facts by itself.
  const cited = new Set(facts.map(({ location }) => location.path));
  const inBuilds = new Set(files.filter(({ isInBuild }) => isInBuild === true).map(({ file }) => file));
  const isReferenced = (file: string): boolean => isKustomization(file) || inBuilds.has(file) || cited.has(file);
  const unrecognized = files.filter(
    ({ file, facts: fileFacts, coveredKinds, skipped }) =>
      !isReferenced(file) && fileFacts.length + coveredKinds.size + skipped.length === 0,
  );
  const otherRecords = readdirSync(dir).filter((file) => /\.(?:json|tsv|xlsx?)$/i.test(file));
  const skipped = [
    ...files.flatMap((file) => file.skipped),
    ...unrecognized.map(({ file }) => ({ path: file, reason: "has nothing that a readiness item uses" })),
    ...otherRecords
      .map((file) => ({
        path: join(dir, file),
        reason: "isn't read, because records must be in .jsonl or .csv files",
      }))
      .filter((other) => !files.some(({ file }) => file === other.path)),
  ];
  return {
    input: [
      accountFor("listed file", files, (item) => classifyFile(item, isReferenced(item.file))),
      accountFor("record", records, () => used("read")),
    ],
    skipped,
    referencedPaths: listReferencedPaths(files.map(({ file }) => file).filter(isChart), builds),
    declaration,
    evidence: { facts, coveredKinds: new Set(files.flatMap(({ coveredKinds }) => [...coveredKinds])), records },
    unlisted: [...new Map(unlisted.map((fact) => [fact.service.toLowerCase(), fact])).values()],
  };
}
