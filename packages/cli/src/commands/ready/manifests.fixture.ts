import { bookDir } from "@fieldbook/book/dir";
import type { Handbook } from "@fieldbook/assess";
import { checkServices, readItems, readReadinessDir } from "@fieldbook/assess";
import { describeMissingTool } from "@fieldbook/test-servers";
import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const settings = ["says-when-it-is-ready", "memory-is-limited", "one-copy-can-go"];
const alertItem = "{ add: has-an-alert, description: It has an alert., evidence: The rule., shownBy: alert }";
export type Files = Readonly<Record<string, string>>;

// `fieldbook ready` takes seconds to parse the chapters, and none of these items comes from one.
const noChapters: Handbook = { checks: new Map(), claims: new Map() };
const fileItems = readItems(readFileSync(join(bookDir, "readiness.yaml"), "utf8"), "readiness.yaml", noChapters, true);

/** Creates a function that returns the results for the probe, the limit, and the replicas, from a draft or from the listed files. */
export function useCheck() {
  const { dir, writeTempFile } = useTempDir();
  let repositories = 0;
  return async (files: Files, listed?: string, items = settings): Promise<string> => {
    repositories += 1;
    const name = `repo${repositories}`;
    for (const [path, text] of Object.entries(files)) writeTempFile(join(name, path), text);
    const declaration = join(name, "fieldbook/fieldbook.yaml");
    if (listed === undefined) await runFieldbook("ready", "init", join(dir, name));
    else writeTempFile(declaration, `title: A\nservices:\n  web:\nfiles: ["../${listed}"]`);
    appendFileSync(join(dir, declaration), `\nitems: [${alertItem}]`);
    const read = readReadinessDir(join(dir, name, "fieldbook"), fileItems, noChapters, undefined);
    const { findings } = checkServices(read.declaration, read.evidence, 0).find(({ service }) => service === "web")!;
    return items.map((id) => findings.find(({ item }) => item.id === id)!.result).join(" ");
  };
}

/** Skips the file's tests unless Helm and Kustomize are installed. */
export function requireRenderers(): void {
  const missing = describeMissingTool(["helm", "kustomize"]);
  beforeEach(({ skip }) => skip(missing !== undefined, missing));
}

export const object = (kind: string, spec: string, name = "web"): string =>
  `apiVersion: ${kind === "Deployment" || kind === "StatefulSet" ? "apps/v1" : "v1"}\nkind: ${kind}\nmetadata: { name: ${name} }\nspec: { ${spec} }\n`;
export const pod = (container: string): string => `template: { spec: { containers: [{ ${container} }] } }`;
export const main = "name: main, image: web, ports: [{ containerPort: 80 }]";
export const bare = object("Deployment", `selector: {}, ${pod(main)}`);
export const good = object(
  "Deployment",
  `replicas: 2, selector: {}, ${pod(`${main}, readinessProbe: {}, resources: { limits: { memory: 1Gi } }`)}`,
);
export const autoscaler = object("HorizontalPodAutoscaler", "minReplicas: 3, scaleTargetRef: { name: web }", "scaler");
export const inNamespace = (namespace: string, text: string): string =>
  text.replace("metadata: {", `metadata: { namespace: ${namespace},`);

export const base = (manifest: string): Files => ({
  "base/web.yaml": manifest,
  "base/kustomization.yaml": "resources: [web.yaml]",
});
export const overlay = (name: string, text = ""): Files => ({
  [`${name}/kustomization.yaml`]: `resources: [../base]\n${text}`,
});
export const patched = (name: string, patch: string, target = ""): Files => ({
  ...overlay(name, `patches: [{ path: patches/a.yaml, ${target} }]`),
  [`${name}/patches/a.yaml`]: patch,
});
/** A Flux resource that patches the listed manifests when it deploys them. */
export const fluxPatch = (patch: string, target = ""): Files => ({
  "flux.yaml": object("Kustomization", `patches: [{ patch: ${JSON.stringify(patch)}, ${target} }]`),
});
export const anyDeployment = "target: { kind: Deployment }";
