import { suggestNames } from "@fieldbook/input";
import { FileError } from "@fieldbook/kernel";
import type { ServiceObjective } from "@fieldbook/slo";
import type { TextFile } from "../input/text-file.ts";
import { asData, readDocuments } from "../input/yaml-documents.ts";
import { Entry } from "./entry.ts";
import { readOpenSlo } from "./open-slo.ts";
import type { ObjectLookup } from "./open-slo.ts";
import { readPyrra } from "./pyrra.ts";
import { hasAlertRules } from "./read-alert-rules.ts";
import { readAlertWindows, readSloth, defaultWindows } from "./sloth.ts";

/** Keys that describe an SLO or route its alerts, and can't change a result. */
const ignorableKeys =
  /^(?:apiVersion|kind|metadata|description|displayName|isRolling|notificationTargets|alertWhenResolved|counter|incremental|partial_response_strategy)$/;

const getName = (document: Entry): string => document.at("metadata", "name").text() ?? "";

/** The `apiVersion` to suggest for each kind of SLO. */
const apiVersions = new Map([
  ["SLO", "openslo/v1"],
  ["ServiceLevelObjective", "pyrra.dev/v1alpha1"],
  ["PrometheusServiceLevel", "sloth.slok.dev/v1"],
]);

/** Rejects an SLO that no reader took, since only its version can be the reason, and skipping it could pass the rest. */
function rejectApiVersion(document: Entry): void {
  const { slos, service } = asData(document.value);
  if (Array.isArray(slos) && typeof service === "string")
    document.at("version").reject("This Sloth file has no supported version.", "Use version: prometheus/v1.");
  const kind = document.at("kind").text() ?? "";
  const expected = apiVersions.get(kind);
  if (expected === undefined) return;
  const version = document.at("apiVersion").text();
  const problem = version === undefined ? "has no apiVersion" : `has the unsupported apiVersion "${version}"`;
  document.at("apiVersion").reject(`This ${kind} ${problem}.`, `Use apiVersion: ${expected}.`);
}

/**
 * Reads OpenSLO, Sloth, and Pyrra SLOs, detecting each document's format. Referenced objects and Sloth's alert windows
 * can be in any of the files.
 *
 * @param isOptional Whether SLOs are optional because the files have alerting rules.
 * @param onWarning Its `isUnapplied` marks a setting that was left out, although it could change a verdict.
 * @throws FileError with the invalid line, or if there's no SLO.
 */
export function readObjectives(
  files: readonly TextFile[],
  isOptional = false,
  onWarning: (warning: string, isUnapplied: boolean) => void = () => {},
): readonly ServiceObjective[] {
  const documents = files
    .flatMap(({ path, text }) => readDocuments(text, path))
    .map((document) => new Entry(document, [], document.data));
  const is = (document: Entry, version: RegExp, kind: string): boolean =>
    version.test(document.at("apiVersion").text() ?? "") && document.at("kind").text() === kind;
  const openSlo = /^openslo(?:\.com)?\//;
  const lookup: ObjectLookup = {
    find: (kind, name) => {
      const candidates = documents.filter((document) => is(document, openSlo, kind));
      const target = name.requireText();
      const names = candidates.map(getName);
      return (
        candidates[names.indexOf(target)] ?? name.reject(`There's no ${kind} "${target}".`, suggestNames(target, names))
      );
    },
    sourceType: (name) => {
      const source = documents.find(
        (candidate) => /^datasource$/i.test(candidate.at("kind").text() ?? "") && getName(candidate) === name,
      );
      source?.accept();
      return source?.at("spec", "type").text();
    },
  };
  const custom = documents.find((document) => is(document, /^sloth\./, "AlertWindows"));
  const windows = custom === undefined ? defaultWindows : readAlertWindows(custom);
  const objectives = documents.flatMap((document): readonly ServiceObjective[] => {
    if (is(document, openSlo, "SLO")) return readOpenSlo(document, lookup);
    if (is(document, /^pyrra\.dev\//, "ServiceLevelObjective")) return [readPyrra(document)];
    if (is(document, /^sloth\./, "PrometheusServiceLevel")) return readSloth(document.at("spec"), windows);
    if (document.at("version").text() === "prometheus/v1") return readSloth(document, windows);
    rejectApiVersion(document);
    return [];
  });
  for (const document of documents) {
    if (document.hasRead("slos")) document.warnAboutUnreadKeys(ignorableKeys);
    else if (document.hasRead("spec")) document.at("spec").warnAboutUnreadKeys(ignorableKeys);
    else if (!openSlo.test(document.at("apiVersion").text() ?? "") && !(isOptional && hasAlertRules(document))) {
      document.warn(
        `Skipped this ${document.at("kind").text() ?? "document"}, which isn't a supported SLO${isOptional ? " or rule file" : ""}.`,
      );
    }
    for (const warning of document.warnings) onWarning(warning, document.unapplied.has(warning));
  }
  if (objectives.length > 0 || isOptional) return objectives;
  const formats = "an OpenSLO SLO, a Sloth prometheus/v1 file, or a Pyrra ServiceLevelObjective";
  const kinds = [...new Set(documents.flatMap((document) => document.at("kind").text() ?? []))];
  const seen = kinds.length === 0 ? "" : ` The input has kind: ${kinds.slice(0, 5).join(", ")}.`;
  throw new FileError(
    { path: files[0]?.path ?? "", line: 1 },
    `No SLO was found.${seen}`,
    `Use ${formats}. A backtest also accepts Prometheus alerting rules in YAML.`,
  );
}
