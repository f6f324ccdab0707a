/** Checks whether a chart's defaults hold with the other values files that it may be deployed with. */
import { plainDataOf } from "@fieldbook/input";
import { decodeForScanning, decodeText, EncodingError } from "@fieldbook/input/decode-text";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join, resolve, sep } from "node:path";
import { globSync } from "tinyglobby";
import { parseDocument, stringify } from "yaml";
import type { Data } from "../../input/yaml-documents.ts";
import { asData } from "../../input/yaml-documents.ts";
import { otherEnvironment } from "../environments.ts";
import type { Fact } from "../fact.ts";
import { isSetting } from "../fact.ts";
import { toPatchFacts } from "../patch-facts.ts";
import { mayShareWorkload } from "../workloads.ts";

/** A file that may hold a chart's values. */
export interface ValuesFile {
  readonly path: string;
  readonly label: string;
  /** Its top-level keys. */
  readonly keys: readonly string[];
}

interface Chart {
  readonly name: string;
  readonly dir: string;
  readonly label: string;
  readonly defaults: Data;
  readonly facts: readonly Fact[];
  readonly render: (values: string) => readonly Fact[];
}

export const describeValuesFile = (path: string, label: string): ValuesFile => ({
  path,
  label,
  keys: decodeForScanning(readFileSync(path)).match(/^[\w-]+(?=:)/gm) ?? [],
});

/** The paths that Helm and its test tools reserve. */
const reserved = ["{Chart,chart,values,requirements}.y*ml", "{templates,charts,crds,ci,tests}/**"];

/** Lists the chart's own extra files, and outside files that mostly have its keys or, like a parent chart, its name. */
function listValuesFiles({ name, dir, label, defaults }: Chart, outside: readonly ValuesFile[]): readonly ValuesFile[] {
  const own = globSync("**/*.{yaml,yml}", { cwd: dir, ignore: reserved, deep: 3 })
    .filter((file) => !otherEnvironment.test(file))
    .toSorted()
    .map((file) => describeValuesFile(join(dir, file), join(dirname(label), file)));
  const fits = ({ path, keys }: ValuesFile): boolean => {
    if (resolve(path).startsWith(resolve(dir) + sep)) return false;
    if (keys.includes(name)) return true;
    const isOtherChart = existsSync(join(dirname(path), "Chart.yaml"));
    return !isOtherChart && keys.filter((key) => Object.hasOwn(defaults, key)).length > keys.length / 2;
  };
  return [...own, ...outside.filter(fits)].filter(({ keys }) => !keys.includes("apiVersion"));
}

/** Returns undefined for a file that isn't text, such as one that git-crypt has encrypted. */
function readIfText(path: string): string | undefined {
  try {
    return decodeText(readFileSync(path), path);
  } catch (error) {
    if (error instanceof EncodingError) return undefined;
    throw error;
  }
}

/** Returns undefined for a missing, encrypted, or templated file. Like Helm, it lets the last duplicate key win. */
export function readValues(path: string): Data | undefined {
  const text = existsSync(path) ? readIfText(path) : undefined;
  if (text === undefined) return undefined;
  const document = parseDocument(text, { uniqueKeys: false, logLevel: "error", version: "1.1" });
  // An encrypted file is either one opaque string or, with SOPS, a map with a "sops" key.
  if (document.errors.length > 0 || document.has("sops")) return undefined;
  const data = plainDataOf(document, () => ({ path, line: 1 }));
  return typeof data === "string" ? undefined : asData(data);
}

/** Returns a file's values for a chart as YAML. A parent chart's file has them under the chart's name. */
function readOverrides({ path }: ValuesFile, { name, defaults }: Chart): string | undefined {
  const values = readValues(path);
  if (values === undefined) return undefined;
  const nested = Object.hasOwn(defaults, name) ? undefined : values[name];
  return nested === undefined ? readIfText(path) : stringify(nested, { version: "1.1" });
}

function isKept(setting: Fact, facts: readonly Fact[]): boolean {
  const same = facts.filter(
    (fact) => fact.kind === setting.kind && mayShareWorkload(fact, setting) && fact.workload === undefined,
  );
  if (same.some(({ mayRemove }) => mayRemove === true)) return false;
  const decided = same.filter(({ isMet }) => isMet !== undefined);
  const top = Math.max(...decided.map(({ precedence = 0 }) => precedence));
  return decided.length > 0 && decided.every(({ isMet, precedence = 0 }) => isMet === true || precedence < top);
}

/** Returns the facts that keep a setting from passing if another values file may remove it. */
export function compareValues(chart: Chart, outside: readonly ValuesFile[]): readonly Fact[] {
  const met = chart.facts.filter((fact) => isSetting(fact) && fact.isMet === true && fact.workload === undefined);
  if (met.length === 0) return [];
  const reason = "other values may change that; list the output of helm template instead";
  return listValuesFiles(chart, outside).flatMap((file) => {
    const overrides = readOverrides(file, chart);
    const facts = overrides === undefined ? [] : chart.render(overrides);
    return met
      .filter((fact) => !isKept(fact, facts))
      .flatMap(({ kind, service, workloadKind }) =>
        toPatchFacts([{ kind, workloadKind, mayRemove: true }], service, { path: file.label, line: 1 }, reason),
      );
  });
}
