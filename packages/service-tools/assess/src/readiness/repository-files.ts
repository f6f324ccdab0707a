import type { Account, Disposition } from "@fieldbook/input";
import { accountFor, decodeInput, omitted, used } from "@fieldbook/input";
import { decodeForScanning, EncodingError } from "@fieldbook/input/decode-text";
import { FileError, UserError } from "@fieldbook/kernel";
import { queryGit } from "@fieldbook/processes/git";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { getHeapStatistics } from "node:v8";
import { parseAllDocuments } from "yaml";
import type { ValuesFile } from "./charts/other-values.ts";
import { describeValuesFile } from "./charts/other-values.ts";
import { isChart, readChart } from "./charts/read-chart.ts";
import type { Fact, SkippedPath } from "./fact.ts";
import { distances, isSetting } from "./fact.ts";
import { otherEnvironment } from "./environments.ts";
import { chooseBuilds } from "./kustomize/choose-builds.ts";
import { isKustomization } from "./kustomize/builds.ts";
import type { FileFacts } from "./facts.ts";
import { readFacts } from "./facts.ts";
import { couldSwitch, describesPod, hasPodTemplate, isSelector, isService, selects } from "./peers.ts";
import { isPipeline } from "./pipeline-facts.ts";
import { formatWorkload, mayShareWorkload } from "./workloads.ts";

const generatedDirs = new Set(["vendor", "dist", "build", "target", "testdata"]);
const irrelevantDirs = new Set(["node_modules", ".git"]);
const maxFiles = 20_000;

/** Parsing YAML takes over 50 times its size, and running out of heap would abort the whole draft. */
const maxBytes = getHeapStatistics().heap_size_limit / 100;

const isYaml = (name: string): boolean => /\.(?:ya?ml|rules)$/i.test(name);

/** Formats that often define deployments, alerts, or pipelines. */
const isOtherFormat = (name: string): boolean =>
  /\.(?:tf|jsonnet|libsonnet|cue|nomad|bicep|ya?ml\.(?:j2|gotmpl|tmpl|erb))$|^Jenkinsfile/i.test(name);

/** A repository's directories and YAML files. Paths are relative to its root and use slashes. */
interface Tree {
  readonly dirs: readonly string[];
  readonly yamlFiles: readonly string[];
  readonly skipped: readonly SkippedPath[];
}

const hasYaml = (dir: string, depth = 3): boolean =>
  readdirSync(dir, { withFileTypes: true }).some((entry) =>
    entry.isDirectory() ? depth > 0 && hasYaml(join(dir, entry.name), depth - 1) : isYaml(entry.name),
  );

/** Lists the paths that Git ignores, each directory with a trailing slash. There are none outside a Git repository. */
function listIgnoredPaths(root: string): ReadonlySet<string> {
  const paths = queryGit(root, "ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory");
  return new Set(paths?.split("\0"));
}

const isHidden = (path: string): boolean => /(?:^|\/)\.[^/]+\//.test(path);

export function readTree(root: string): Tree {
  const ignored = listIgnoredPaths(root);
  const yamlFiles: string[] = [];
  const dirs: string[] = [];
  const skipped: SkippedPath[] = [];
  const pending = [""];
  for (let dir = pending.pop(); dir !== undefined; dir = pending.pop()) {
    dirs.push(dir);
    for (const entry of readdirSync(join(root, dir), { withFileTypes: true })) {
      const path = posix.join(dir, entry.name);
      const skip = (reason: string): void => void skipped.push({ path, reason });
      // A hidden directory can hold manifests, as .k8s does, or downloads, as .venv does.
      const isGenerated = generatedDirs.has(entry.name) || (entry.name.startsWith(".") && ignored.has(`${path}/`));
      if (irrelevantDirs.has(entry.name)) continue;
      if (entry.isDirectory()) {
        if (!isGenerated) pending.push(path);
        else if (hasYaml(join(root, path))) skip("is an ignored, vendored, or build directory with YAML files");
      } else if (isOtherFormat(entry.name)) skip("isn't YAML");
      else if (!isYaml(entry.name)) continue;
      else if (!entry.isFile()) skip("is a symbolic link");
      else if (statSync(join(root, path)).size > maxBytes)
        skip("is too large to parse in memory (split it into several files)");
      else yamlFiles.push(path);
    }
    if (yamlFiles.length > maxFiles) {
      throw new FileError(
        { path: root, line: 1 },
        `There are more than ${maxFiles} YAML files.`,
        "Choose a subdirectory.",
      );
    }
  }
  return { dirs: dirs.toSorted(), yamlFiles: yamlFiles.toSorted(), skipped };
}

export interface RepositoryFacts {
  readonly account: Account;
  readonly facts: readonly Fact[];
  /** The files to list in `fieldbook.yaml`. */
  readonly files: readonly string[];
  readonly skipped: readonly SkippedPath[];
  /** The facts from files that may not be for production. They're in `facts` too. */
  readonly undeployed: ReadonlySet<Fact>;
}

/** Files in these directories are examples and don't describe the real deployment. */
const isExample = (path: string): boolean =>
  /(?:^|\/)(?:examples?|samples?|sample-manifests|extras?|docs?|tests?|e2e)\//i.test(path);

const isDevEnvironment = ({ path, facts }: { readonly path: string; readonly facts: readonly Fact[] }): boolean =>
  isHidden(path) && facts.some(({ distance }) => distance === distances.compose);

/** Whether a path suggests another environment. It ignores the services' names, because one can be named "preview." */
const hasOtherEnvironment = (path: string, facts: readonly Fact[]): boolean =>
  ["", ...facts.map(({ service }) => service)].every((service) =>
    otherEnvironment.test(path.split("/").slice(-2).join("/").replaceAll(service, "")),
  );

/** Guesses which manifests to comment out in the draft. Verdicts only depend on the files that the user then lists. */
const mayBeOutsideProduction = (path: string, facts: readonly Fact[]): boolean =>
  facts.some((fact) => isSetting(fact) || isSelector(fact)) && hasOtherEnvironment(path, facts);

function readFile(root: string, path: string, values: readonly ValuesFile[]): FileFacts {
  const empty = { facts: [], coveredKinds: new Set<never>(), skipped: [] };
  try {
    if (isChart(path)) return readChart(join(root, path), path, values);
    const text = decodeInput(readFileSync(join(root, path)), path);
    if (path.endsWith(".rules") && /^\s*ALERT \w/m.test(text)) {
      return { ...empty, skipped: [{ path, reason: "has alerting rules in the Prometheus 1 format" }] };
    }
    const isRelevant = /^[ \t-]*(?:(?:apiVersion|groups|services)\s*:|version\s*:\s*["']?prometheus\/v1)/m.test(text);
    const mayHaveRules = /\balert\W*:/.test(text) && text.includes("expr");
    const fileFacts = isRelevant || mayHaveRules || isPipeline(path) ? readFacts(text, path) : empty;
    // Some vendors' rules have no PromQL expression.
    const hasOtherAlerts =
      !fileFacts.coveredKinds.has("alert") &&
      !fileFacts.facts.some(({ kind }) => kind === "alert") &&
      /^[\s-]*alert\s*:\s*\S/m.test(text);
    if (!hasOtherAlerts) return fileFacts;
    return {
      ...fileFacts,
      skipped: [...fileFacts.skipped, { path, reason: "has alerting rules in an unsupported layout" }],
    };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    if (error instanceof EncodingError)
      return { ...empty, skipped: [{ path, reason: "isn't UTF-8 text (save it as UTF-8)" }] };
    return { ...empty, skipped: [{ path, reason: "isn't valid YAML (render it first if it's a template)" }] };
  }
}

const isValidYaml = (path: string): boolean =>
  parseAllDocuments(decodeForScanning(readFileSync(path)), { logLevel: "error" }).every(
    ({ errors }) => errors.length === 0,
  );

function readFiles(root: string, paths: readonly string[]) {
  const values = (paths.some(isChart) ? paths : [])
    .filter((path) => !isExample(path) && !otherEnvironment.test(path))
    .map((path) => describeValuesFile(join(root, path), path));
  const parsed = paths.map((path) => ({ path, ...readFile(root, path, values) }));
  // A values file that changes a chart's result has to be listed with the chart.
  const changes = parsed.flatMap(({ path, facts }) =>
    isChart(path)
      ? facts.filter(({ location }) => posix.relative(posix.dirname(path), location.path).startsWith("../"))
      : [],
  );
  const pods = parsed.flatMap(({ facts }) => facts.filter(hasPodTemplate));
  const sharingPods = parsed
    .flatMap(({ facts }) => facts.filter(isService))
    .map((service) => {
      const selected = pods.filter((pod) => selects(service, pod));
      const idleSides = pods.filter((pod) => selected.some((live) => couldSwitch(service, live, pod)));
      return [...selected, ...idleSides];
    })
    .filter((selected) => new Set(selected.map(({ service }) => service)).size > 1)
    .flat();
  const unprobedPods = parsed.flatMap(({ facts }) => facts.filter(describesPod)).filter(({ kind }) => kind === "probe");
  const affectsResult = (selector: Fact): boolean => {
    if (isService(selector)) return [...sharingPods, ...unprobedPods].some((pod) => selects(selector, pod));
    return (selector.client === undefined ? sharingPods : unprobedPods).length > 0;
  };
  return parsed.map((file) => ({
    ...file,
    // A Service only has to be listed if it can change a result.
    facts: file.facts.filter((fact) => !isSelector(fact) || affectsResult(fact)),
    hasValues: changes.some(({ location }) => location.path === file.path) && isValidYaml(join(root, file.path)),
  }));
}

const describeContents = (kinds: FileFacts["coveredKinds"]): string =>
  kinds.has("alert") ? "alerting rules" : kinds.has("objective") ? "SLOs" : "manifests";

const unusedReason = "isn't part of a listed Kustomization (list it if it's for production)";

const listServiceNames = (facts: readonly Fact[]): readonly string[] => [
  ...new Set(facts.filter(({ kind }) => kind === "component").map(({ service }) => service)),
];

/** Identifies facts across files. A workload that comes with an autoscaler doesn't duplicate one that doesn't. */
const listKeys = (facts: readonly Fact[], services: readonly string[]): readonly string[] =>
  facts.map((fact) => {
    const { kind, service, value, location, precedence, isMet, caveat, mayRemove, appliesTo } = fact;
    const isScaled =
      kind === "copies" && facts.some((other) => mayShareWorkload(other, fact) && other.precedence !== undefined);
    return JSON.stringify([
      kind,
      service,
      value,
      precedence,
      isMet === false && caveat,
      kind === "tests" && location,
      kind === "alert" && [caveat, services.filter((name) => appliesTo?.(name, services) === true)],
      isScaled,
      mayRemove,
      formatWorkload(fact),
    ]);
  });

/** Reads every file that could describe a service. Examples are only used if nothing else describes one. */
export function readRepository(root: string, yamlFiles: readonly string[]): RepositoryFacts {
  const charts = new Set(yamlFiles.filter(isChart).map((path) => posix.dirname(path)));
  // Helm renders a chart's templates and subcharts along with it.
  const chartParts = [...charts].flatMap((dir) => [posix.join(dir, "templates/"), posix.join(dir, "charts/")]);
  const isInChart = (path: string): boolean => chartParts.some((prefix) => path.startsWith(prefix));
  const parsed = readFiles(
    root,
    yamlFiles.filter((path) => !isInChart(path)),
  );
  const sources = new Map(parsed.map(({ path, facts }) => [path, facts]));
  const ownBuilds = chooseBuilds(root, sources, (path, facts) => isExample(path) || hasOtherEnvironment(path, facts));
  const isUnusedExample = (path: string): boolean => isExample(path) && !ownBuilds.isDeployed(path);
  const hasServices = parsed.some(
    ({ path, facts }) =>
      !isUnusedExample(path) && !isDevEnvironment({ path, facts }) && facts.some(({ kind }) => kind === "component"),
  );
  const result = { facts: [] as Fact[], files: [] as string[], skipped: [] as SkippedPath[] };
  const services = listServiceNames(parsed.flatMap(({ facts }) => facts));
  const seen = new Set<string>();
  const undeployed = new Set<Fact>();
  const builds = hasServices ? ownBuilds : chooseBuilds(root, sources, hasOtherEnvironment);
  for (const { path, facts, coveredKinds, skipped, hasValues } of parsed) {
    const output = builds.readRoot(path);
    if (output !== undefined && output.facts.length > 0) result.files.push(path);
    result.facts.push(...(output?.facts ?? []));
    result.skipped.push(...(output?.skipped ?? []));
    if (builds.isReplaced(path)) continue;
    if (isDevEnvironment({ path, facts })) {
      result.skipped.push({ path, reason: "is a Compose file in a hidden directory, such as a dev container's" });
      continue;
    }
    if (hasServices && isUnusedExample(path)) {
      if (facts.length + skipped.length > 0)
        result.skipped.push({ path, reason: `has ${describeContents(coveredKinds)}, but looks like an example` });
      continue;
    }
    if (mayBeOutsideProduction(path, facts)) {
      result.skipped.push({ path, reason: "may be for another environment (list it if it's for production)" });
      // Its services are only drafted if no other file has any.
      result.facts.push(...facts);
      for (const fact of facts) undeployed.add(fact);
      continue;
    }
    if (builds.isUnused(path, facts)) {
      if (facts.length > 0 || isKustomization(path)) result.skipped.push({ path, reason: unusedReason });
      result.facts.push(...facts.filter(({ kind }) => kind !== "component" || !builds.isPatch(path)));
      continue;
    }
    const keys = listKeys(facts, services);
    if (keys.some((key) => !seen.has(key)) || (isChart(path) && coveredKinds.size > 0) || hasValues)
      result.files.push(path);
    else if (facts.length > 0) result.skipped.push({ path, reason: "only duplicates other files" });
    for (const key of keys) seen.add(key);
    result.facts.push(...facts.filter(({ kind }) => kind !== "component" || !builds.isPatch(path)));
    result.skipped.push(...skipped);
  }
  const listed = new Set(result.files);
  const skippedPaths = new Set(result.skipped.map(({ path }) => path));
  const chartDirs = [...charts].map((dir) => posix.join(dir, "values"));
  const classify = (path: string): Disposition => {
    if (listed.has(path)) return used("listed");
    if (skippedPaths.has(path)) return omitted("skipped");
    if (builds.isReplaced(path)) return used("in a Kustomization");
    return isInChart(path) || chartDirs.some((prefix) => path.startsWith(prefix))
      ? used("in a Helm chart")
      : omitted("with no evidence about a service");
  };
  return { ...result, undeployed, account: accountFor("YAML file", yamlFiles, classify) };
}
