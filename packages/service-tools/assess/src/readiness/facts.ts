import { FileError } from "@fieldbook/kernel";
import { X509Certificate } from "node:crypto";
import { extractAlertFacts, listWrappedAlerts } from "./alert-facts.ts";
import type { Fact, DocumentFacts, SkippedPath } from "./fact.ts";
import { extractPipelineFacts } from "./pipeline-facts.ts";
import { createServiceMatcher } from "../input/service-labels.ts";
import { extractObjectFacts } from "./object-facts.ts";
import { asData, asList, asText, readDocuments } from "../input/yaml-documents.ts";
import type { Data, Locate } from "../input/yaml-documents.ts";

/** The facts in a file, and the kinds of facts it could have contained. */
export interface FileFacts {
  readonly facts: readonly Fact[];
  readonly coveredKinds: ReadonlySet<Fact["kind"]>;
  readonly skipped: readonly SkippedPath[];
}

/**
 * Normalizes an owner, so that "group:default/Team-Payments", "@example/team-payments", and "team-payments" are equal.
 */
export const normalizeOwner = (owner: string): string =>
  owner
    .trim()
    .replace(/^(?:group|user):/i, "")
    .replace(/^.*\//, "")
    .replace(/^@/, "")
    .toLowerCase();

/** Returns the catalog's services or, if there's no catalog, the workloads. */
export function listKnownServices(facts: readonly Fact[]): readonly Fact[] {
  const components = facts.filter(({ kind }) => kind === "component");
  const source = (["catalog", "cluster"] as const).find((candidate) =>
    components.some(({ value }) => value === candidate),
  );
  return source === undefined ? components : components.filter(({ value }) => value === source);
}

/** Lists the Kubernetes workloads that don't belong to any of these services, by name or by label. */
export function listUncoveredWorkloads(facts: readonly Fact[], services: readonly string[]): readonly Fact[] {
  const covered = new Set(services.map((name) => name.toLowerCase()));
  return facts.filter(({ names }) => names?.every((name) => !covered.has(name.toLowerCase())) === true);
}

/** Backstage component types that aren't deployed. */
const undeployedTypes = new Set(["library", "documentation", "template"]);

/** Detects a template placeholder such as "${{ values.name }}". */
const isPlaceholder = (name: string): boolean => /[{}]/.test(name);

/**
 * Reads the facts in a Backstage catalog, rule file, SLO, pipeline, or manifest. The type is detected from the content.
 *
 * @throws FileError with the invalid line.
 */
export function readFacts(text: string, path: string): FileFacts {
  const facts: Fact[] = [];
  const coveredKinds = new Set<Fact["kind"]>();
  const reasons = new Set<string>();
  for (const { data, locate } of readDocuments(text, path)) {
    const documentFacts = extractFacts(data, locate, path);
    if (documentFacts.skipped !== undefined) reasons.add(documentFacts.skipped);
    facts.push(
      ...documentFacts.facts.filter(
        ({ service, appliesTo, value }) =>
          (service !== "" || appliesTo !== undefined) && value !== "" && !isPlaceholder(service),
      ),
    );
    for (const kind of documentFacts.coveredKinds) coveredKinds.add(kind);
  }
  return { facts, coveredKinds, skipped: [...reasons].map((reason) => ({ path, reason })) };
}

function extractFacts(data: Data, locate: Locate, path: string): DocumentFacts {
  const version = asText(data["apiVersion"]);
  const kind = asText(data["kind"]);
  const metadata = asData(data["metadata"]);
  const spec = asData(data["spec"]);
  const name = asText(metadata["name"]);
  const location = locate(["metadata", "name"]);
  if (version.startsWith("backstage.io/")) {
    if (kind !== "Component") return { facts: [], coveredKinds: [] };
    const owner = {
      kind: "owner",
      service: name,
      value: asText(spec["owner"]),
      location: locate(["spec", "owner"]),
    } as const;
    const component = { kind: "component", service: name, value: "catalog", location } as const;
    return { facts: undeployedTypes.has(asText(spec["type"])) ? [owner] : [component, owner], coveredKinds: ["owner"] };
  }
  if (/^openslo(?:\.com)?\//.test(version)) {
    if (kind !== "SLO") return { facts: [], coveredKinds: [] };
    return {
      facts: [{ kind: "objective", service: asText(spec["service"]), value: name, location }],
      coveredKinds: ["objective"],
    };
  }
  if (version.startsWith("sloth.") && kind === "PrometheusServiceLevel")
    return extractSlothFacts(spec, ["spec"], locate);
  if (asText(data["version"]) === "prometheus/v1") return extractSlothFacts(data, [], locate);
  if (version.startsWith("pyrra.dev/") && kind === "ServiceLevelObjective") {
    const { ratio, latency, bool_gauge: gauge } = asData(spec["indicator"]);
    const total = asData(asData(ratio ?? latency)["total"] ?? gauge);
    const appliesTo = createServiceMatcher({}, asText(total["metric"]));
    return {
      facts: [{ kind: "objective", service: "", appliesTo, value: name, location }],
      coveredKinds: ["objective"],
    };
  }
  const recognized = extractAlertFacts(data, locate) ?? extractPipelineFacts(data, locate, path);
  if (recognized !== undefined) return recognized;
  const object = extractObjectFacts(data, locate);
  return { ...object, facts: [...object.facts, ...listWrappedAlerts(data, location)] };
}

/** Reads the SLOs in a Sloth file. */
function extractSlothFacts(spec: Data, keys: readonly string[], locate: Locate): DocumentFacts {
  const facts = asList(spec["slos"]).map((slo, index): Fact => ({
    kind: "objective",
    service: asText(spec["service"]),
    value: asText(asData(slo)["name"]),
    location: locate([...keys, "slos", index, "name"]),
  }));
  return { facts, coveredKinds: ["objective"] };
}

/**
 * Reads the expiration date of each certificate in a PEM file.
 *
 * @throws FileError if there's no certificate.
 */
export function readCertificates(text: string, path: string, service: string): readonly Fact[] {
  const blocks = [...text.matchAll(/-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----/gs)];
  if (blocks.length === 0) {
    throw new FileError({ path, line: 1 }, "This file has no certificate.", "Use a PEM file.");
  }
  return blocks.map((block) => {
    const location = { path, line: text.slice(0, block.index).split("\n").length };
    try {
      const { subject, validTo } = new X509Certificate(block[0]);
      const name = /CN=([^\n]+)/.exec(subject)?.[1] ?? "(unnamed)";
      return { kind: "expiry", service, value: `certificate ${asText(name)}`, location, until: Date.parse(validTo) };
    } catch {
      throw new FileError(location, "This certificate can't be read.", "Re-export it in PEM format.");
    }
  });
}
