import { FileError } from "@fieldbook/kernel";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { parse } from "yaml";
import type { Fact, SkippedPath } from "../fact.ts";
import { distances } from "../fact.ts";
import type { FileFacts } from "../facts.ts";
import { readFacts } from "../facts.ts";
import type { Data } from "../../input/yaml-documents.ts";
import { asData, asList, asText, readDocuments } from "../../input/yaml-documents.ts";
import type { ValuesFile } from "./other-values.ts";
import { compareValues } from "./other-values.ts";
import { Templates } from "./render-template.ts";
import { templateFunctions } from "./template-functions.ts";
import { listUnrenderedAlerts, withUnrendered } from "./unrendered.ts";

/** Stands in for `.Release.Namespace`, which isn't known until the chart is installed. */
const unknownNamespace = "unknown-release-namespace";

/** Matches the placeholder outside namespace fields. Names and labels use "default", to match `fieldbook.yaml`. */
const outsideNamespaceField = new RegExp(`(?<!namespace["']?:\\s*(?:&\\S+\\s+)?["']?)${unknownNamespace}`, "g");

/** Whether a file is a Helm `Chart.yaml`. */
export const isChart = (path: string): boolean => /^chart\.ya?ml$/i.test(basename(path));

/** Whether a file is in a chart's `templates` directory, where files can't be read individually. */
export const isTemplate = (path: string): boolean => /(?:^|\/)templates\//.test(path);

const readData = (path: string): Data => readDocuments(readFileSync(path, "utf8"), path)[0]?.data ?? {};

/** Like Helm, lets the last duplicate key win. */
const readLooseData = (path: string): unknown =>
  parse(readFileSync(path, "utf8"), { uniqueKeys: false, logLevel: "error" });

const listValueFiles = (dir: string): readonly string[] =>
  readdirSync(dir).filter((file) => /^values(?:[-._](?:prod|production|live))?\.ya?ml$/i.test(file));

/** Explains why a chart may render differently in production. Its defaults are meant to be overridden. */
function findCaveat(dir: string): string | undefined {
  const production = listValueFiles(dir)
    .filter((file) => !/^values\.ya?ml$/i.test(file))
    .map((file) => asData(readLooseData(join(dir, file))));
  // An encrypted file is either one opaque string or, with SOPS, a map with a "sops" key.
  const isReadable = (values: Data): boolean => Object.keys(values).length > 0 && values["sops"] === undefined;
  return production.length > 0 && production.every(isReadable)
    ? undefined
    : "the chart's production values weren't read; list the output of helm template instead";
}

/** Keeps missing settings from failing, and explains a replica count that rendered as nothing. */
function withCaveat(facts: readonly Fact[], caveat: string | undefined): readonly Fact[] {
  if (caveat === undefined) return facts;
  const counted = new Set(facts.filter(({ kind }) => kind === "copies").map(({ service }) => service));
  const uncounted = facts
    .filter(({ kind, service }) => kind === "component" && !counted.has(service))
    .map(({ service, location }): Fact => ({
      kind: "copies",
      service,
      value: caveat,
      location,
      distance: distances.label,
    }));
  return [...facts.map((fact) => (fact.isMet === false ? { ...fact, caveat } : fact)), ...uncounted];
}

/** Returns the chart's values, with production values overriding the defaults. */
function readValues(dir: string): unknown {
  const longestFirst = listValueFiles(dir).toSorted((a, b) => b.length - a.length);
  return templateFunctions["merge"]!(...longestFirst.map((file) => readLooseData(join(dir, file)))) ?? {};
}

const listTemplates = (dir: string): readonly string[] =>
  existsSync(dir)
    ? readdirSync(dir, { recursive: true, encoding: "utf8" })
        .filter((file) => /\.(?:ya?ml|tpl)$/i.test(file) && !/^tests[/\\]/.test(file))
        .toSorted()
        .map((file) => join(dir, file))
    : [];

/** Builds the template context: the chart, its values, and a default cluster. */
function buildContext(values: unknown, { name, version, appVersion }: Data): unknown {
  const chart = { Name: asText(name), Version: version ?? "1", AppVersion: appVersion ?? "1" };
  const versions = { Has: () => false };
  return {
    Values: values,
    Chart: chart,
    Release: { Name: chart.Name, Namespace: unknownNamespace, Service: "Helm", IsInstall: true, IsUpgrade: false },
    Capabilities: { KubeVersion: { Version: "v1.30.0", Major: "1", Minor: "30" }, APIVersions: versions },
    Template: { Name: "", BasePath: "templates" },
    Files: { Get: () => "", Glob: () => ({ AsConfig: () => "", AsSecrets: () => "" }), Lines: () => [] },
  };
}

/**
 * Renders a Helm chart with its own values and reads the result.
 *
 * @param label The chart's path as it should appear in locations.
 * @param otherFiles Files outside the chart that may hold values for it.
 * @throws FileError if `Chart.yaml` or the values aren't valid YAML.
 */
export function readChart(path: string, label: string, otherFiles: readonly ValuesFile[] = []): FileFacts {
  const dir = dirname(path);
  const metadata = readData(path);
  if (metadata["type"] === "library") return { facts: [], coveredKinds: new Set(), skipped: [] };
  let values: unknown;
  try {
    values = readValues(dir);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new FileError({ path: label, line: 1 }, `This chart's values aren't valid YAML: ${reason}.`, "Fix them.");
  }
  const rendered = renderChart(dir, label, metadata, values);
  const render = (overrides: Data): readonly Fact[] =>
    renderChart(dir, label, metadata, templateFunctions["merge"]!(overrides, readValues(dir))).facts;
  const chart = { name: asText(metadata["name"]), dir, label, defaults: asData(values), facts: rendered.facts, render };
  // Without readable production values, any other values file may be the one that's deployed.
  const caveats = findCaveat(dir) === undefined ? [] : compareValues(chart, otherFiles);
  return { ...rendered, facts: [...rendered.facts, ...caveats] };
}

function renderChart(dir: string, label: string, metadata: Data, values: unknown): FileFacts {
  const templates = new Templates(buildContext(values, metadata));
  const files = listTemplates(join(dir, "templates")).map((file) => ({ file, text: readFileSync(file, "utf8") }));
  const facts: Fact[] = [];
  const coveredKinds = new Set<Fact["kind"]>(["component"]);
  const unrenderedPaths = new Set<string>();
  const skipped: SkippedPath[] = [];
  const attempt = (file: string, action: () => void): void => {
    try {
      action();
    } catch {
      // This renderer only supports part of Helm. Report the template, and keep the others.
      unrenderedPaths.add(file);
    }
  };
  const getLabel = (file: string): string => join(dirname(label), file.slice(dir.length + 1));
  for (const { file, text } of files) attempt(getLabel(file), () => templates.define(text));
  for (const { file, text } of files.filter((item) => !item.file.endsWith(".tpl"))) {
    const filePath = getLabel(file);
    attempt(filePath, () => {
      const rendered = templates.render(text);
      const fileFacts = readFacts(rendered.text.replaceAll(outsideNamespaceField, "default"), filePath);
      const toLine = (line: number): number => rendered.lines[line - 1] ?? 1;
      facts.push(
        ...fileFacts.facts.map((fact) => ({
          ...fact,
          namespace: fact.namespace === unknownNamespace ? undefined : fact.namespace,
          location: { path: filePath, line: toLine(fact.location.line) },
        })),
      );
      for (const kind of fileFacts.coveredKinds) coveredKinds.add(kind);
      skipped.push(...fileFacts.skipped);
    });
  }
  const requirements = join(dir, "requirements.yaml");
  const dependencies = asList((existsSync(requirements) ? readData(requirements) : metadata)["dependencies"]).map(
    asData,
  );
  const unrenderedTemplates = files.filter(({ file }) => unrenderedPaths.has(getLabel(file))).map(({ text }) => text);
  const chart = {
    name: asText(metadata["name"]),
    path: label,
    values: asData(values),
    dependencies,
    unrenderedTemplates,
  };
  return {
    facts: [...withCaveat(withUnrendered(facts, chart), findCaveat(dir)), ...listUnrenderedAlerts(chart)],
    coveredKinds,
    skipped: [
      ...skipped,
      ...[...unrenderedPaths].map((file) => ({ path: file, reason: "is a template that only Helm can render" })),
      ...(dependencies.length === 0
        ? []
        : [
            {
              path: label,
              reason: `has dependencies that aren't rendered (${dependencies.map(({ name }) => asText(name)).join(", ")})`,
            },
          ]),
    ],
  };
}
