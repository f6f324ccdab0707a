/** Reads the patches that Flux or Argo CD applies on top of the listed manifests. */
import { FileError } from "@fieldbook/kernel";
import type { Data, YamlDocument } from "../input/yaml-documents.ts";
import { asData, asList, asText, readDocuments } from "../input/yaml-documents.ts";
import type { Fact } from "./fact.ts";
import { distances, precedences } from "./fact.ts";
import type { Change } from "./patch-facts.ts";
import { anyChange, listChanges, listSelectorChanges, toPatchFacts } from "./patch-facts.ts";
import { createReplicasFact, workloads } from "./workload-facts.ts";

type Location = Fact["location"];

function readInline(text: string, location: Location): readonly YamlDocument[] | undefined {
  try {
    return readDocuments(text, location.path).map(({ data }) => ({ data, locate: () => location }));
  } catch (error) {
    if (error instanceof FileError) return undefined;
    throw error;
  }
}

/** Returns undefined for a regular expression, which a patch target can have in any field. */
const asLiteral = (value: unknown): string | undefined => /^[\w-]+$/.exec(asText(value))?.[0];

const restrictTo = ({ kind, namespace }: Data, facts: readonly Fact[]): readonly Fact[] =>
  facts.map((fact) => ({ ...fact, workloadKind: asLiteral(kind), namespace: asLiteral(namespace) }));

/** Assigns changes to their target. */
function assignChanges(changes: readonly Change[], target: Data, location: Location): readonly Fact[] {
  const [kind = "", name = ""] = [target["kind"], target["name"]].map(asLiteral);
  if (kind === "" || workloads.has(kind)) return restrictTo(target, toPatchFacts(changes, name, location));
  const scales = kind === "HorizontalPodAutoscaler";
  return toPatchFacts(
    changes.filter((change) => scales && change.kind === "copies"),
    "",
    location,
  );
}

/** Records that a patch may change a Service's selector, or a pod's labels or role. */
function toSelectorPatchFacts(changes: readonly Change[], target: Data, location: Location): readonly Fact[] {
  const [kind = "", name = ""] = [target["kind"], target["name"]].map(asLiteral);
  if (kind !== "" && kind !== "Service" && !workloads.has(kind)) return [];
  // A patch that reaches every workload changes them all in the same way.
  const reachesAll = ["name", "labelSelector", "annotationSelector"].every((key) => target[key] === undefined);
  const relevant = changes.filter(({ onlyReconfigures }) => !(reachesAll && onlyReconfigures === true));
  return toPatchFacts(relevant, name, location);
}

const assignAnyChange = (target: Data, location: Location): readonly Fact[] => [
  ...assignChanges(anyChange, target, location),
  ...toSelectorPatchFacts([{ kind: "selector" }], target, location),
];

function readCount(count: unknown, service: string, location: Location): readonly Fact[] {
  const precedence = precedences.patch;
  return typeof count === "number" && count > 0
    ? [{ ...createReplicasFact(count), service, location, precedence, distance: distances.name }]
    : toPatchFacts([{ kind: "copies", mayRemove: true }], service, location);
}

function readPatch({ data, locate }: YamlDocument, target: unknown): readonly Fact[] {
  const location = locate(["metadata", "name"]);
  const name = asText(asData(data["metadata"])["name"]);
  const selector = asData(target ?? { kind: data["kind"], name, namespace: asData(data["metadata"])["namespace"] });
  const facts = [
    ...assignChanges(listChanges(data), selector, location),
    ...toSelectorPatchFacts(listSelectorChanges(data), selector, location),
  ];
  const { replicas } = asData(data["spec"]);
  const isExact = selector["name"] === name && !Object.keys(selector).some((key) => key.endsWith("Selector"));
  if (!isExact || !workloads.has(asText(data["kind"])) || typeof replicas !== "number") return facts;
  return [
    ...facts.filter(({ kind }) => kind !== "copies"),
    ...restrictTo(selector, readCount(replicas, name, location)),
  ];
}

/** Reads the replica counts and patches in a deployer's config. A patch that isn't inline could change anything. */
export function readPatches({ replicas, patches }: Data, location: Location): readonly Fact[] {
  const counts = asList(replicas)
    .map(asData)
    .flatMap(({ name, count }) => readCount(count, asText(name), location));
  const changes = asList(patches)
    .map(asData)
    .flatMap(({ patch, target }) => {
      const text = typeof patch === "string" ? patch : JSON.stringify(patch);
      const documents = patch === undefined ? undefined : readInline(text, location);
      return documents?.flatMap((document) => readPatch(document, target)) ?? assignAnyChange(asData(target), location);
    });
  return [...counts, ...changes];
}
