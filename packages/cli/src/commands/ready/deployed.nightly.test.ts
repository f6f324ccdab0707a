import { truncateSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";
import type { Files } from "./manifests.fixture.ts";
import {
  anyDeployment,
  autoscaler,
  bare,
  base,
  good,
  inNamespace,
  main,
  object,
  overlay,
  patched,
  pod,
  requireRenderers,
  useCheck,
} from "./manifests.fixture.ts";

const { dir, writeTempFile } = useTempDir();
requireRenderers();
const check = useCheck();
const three = object("Deployment", "replicas: 3");
const limitRange = object("LimitRange", "limits: [{ type: Container, default: { memory: 1Gi } }]");
const component = { "ha/kustomization.yaml": "kind: Component\npatches: [{ path: a.yaml }]", "ha/a.yaml": three };

describe("a workload with none of the settings", () => {
  it.each([
    ["an unused component", { ...overlay("eu"), ...component }, "failed failed failed"],
    ["a used component", { ...overlay("eu", "components: [../ha]"), ...component }, "failed failed passed"],
    ["a patch in one of two overlays", { ...overlay("eu"), ...patched("us", three) }, "failed failed unknown"],
    ["a patch in both overlays", { ...patched("eu", three), ...patched("us", three) }, "failed failed passed"],
    ["a patch for staging", { ...overlay("eu"), ...patched("staging", three) }, "failed failed failed"],
    ["a patch that selects by label", patched("eu", three, "target: { labelSelector: a=b }"), "failed failed failed"],
    ["a stray patch", { "base/a.yaml": three }, "failed failed unknown"],
    ["a stray autoscaler", { "base/a.yaml": autoscaler }, "failed failed unknown"],
    [
      "a remote resource",
      { "eu/kustomization.yaml": "resources: [../base, git.example/a]" },
      "unknown unknown unknown",
    ],
    ["a LimitRange", { "a.yaml": limitRange }, "failed unknown failed"],
    [
      "another namespace's LimitRange",
      { ...base(inNamespace("a", bare)), "a.yaml": inNamespace("b", limitRange) },
      "failed failed failed",
    ],
    [
      "a mutating policy",
      { "a.yaml": object("Policy", "rules: [{ mutate: { limits: {} } }]") },
      "failed unknown failed",
    ],
    ["an unrelated object", { "a.yaml": object("Database", "replicas: 3, limits: {}") }, "failed failed failed"],
  ])("and %s", async (_, files, results) => {
    expect(await check({ ...base(bare), ...files })).toBe(results);
  });

  it("doesn't pass on an unused component that's listed", async () => {
    expect(await check({ ...base(bare), ...component }, "{base/web,ha/a}.yaml")).toBe("failed failed unknown");
  });

  it.each([
    ["in another namespace", { "a.yaml": inNamespace("a", bare), "b.yaml": inNamespace("b", autoscaler) }, "failed"],
    ["in one of two variants", { "a.yaml": `${bare}---\n${autoscaler}`, "b.yaml": bare }, "unknown"],
  ])("doesn't pass on an autoscaler %s", async (_, files, replicas) => {
    expect(await check(files)).toBe(`failed failed ${replicas}`);
  });

  it("is checked on rendered output alone, even next to a Kustomization", async () => {
    expect(await check({ ...base(good), ...patched("eu", three), "eu/out.yaml": bare }, "eu/out.yaml")).toBe(
      "failed failed failed",
    );
  });
});

describe("a workload with all the settings", () => {
  const removal = (path: string): string => `- { op: remove, path: ${path} }`;
  const scaled = base(`${good}---\n${autoscaler}`);

  it.each([
    ["a new image", patched("eu", object("Deployment", pod(main))), "passed passed passed"],
    ["a new sidecar", patched("eu", object("Deployment", pod("name: proxy, image: a"))), "passed failed passed"],
    [
      "a deleted probe",
      patched("eu", object("Deployment", pod("name: main, readinessProbe: null"))),
      "failed passed passed",
    ],
    [
      "deleted resources",
      patched("eu", removal("/spec/template/spec/containers/0/resources"), anyDeployment),
      "passed failed passed",
    ],
    ["a deleted count", patched("eu", removal("/spec/replicas"), anyDeployment), "passed passed failed"],
    [
      "a count left to its autoscaler",
      { ...scaled, ...patched("eu", removal("/spec/replicas"), anyDeployment) },
      "passed passed passed",
    ],
    [
      "a patched autoscaler",
      { ...scaled, ...patched("eu", object("HorizontalPodAutoscaler", "minReplicas: 1", "scaler")) },
      "passed passed unknown",
    ],
    ["no replicas", overlay("eu", "replicas: [{ name: web, count: 0 }]"), "passed passed unknown"],
    [
      "another build's remote base",
      { "mail/kustomization.yaml": "resources: [git.example/a]" },
      "unknown unknown unknown",
    ],
    ["a remote component", overlay("eu", "components: [git.example/a]"), "unknown unknown unknown"],
    [
      "another kind of autoscaler",
      { "a.yaml": object("ScaledObject", "scaleTargetRef: { name: web }") },
      "passed passed unknown",
    ],
    [
      "a deployer's count",
      { "a.yaml": object("Application", "source: { kustomize: { replicas: [{ name: web, count: 1 }] } }") },
      "passed passed unknown",
    ],
  ])("and %s", async (_, files, results) => {
    expect(await check({ ...base(good), ...files })).toBe(results);
  });

  it.each([
    ["chart/regions/eu.yaml", "count: 1", "passed passed unknown"],
    ["chart/regions/eu.yaml", "count: 4", "passed passed passed"],
    ["deploy/eu.yaml", "count: 1", "passed passed unknown"],
    ["deploy/all.yaml", "web: { count: 1 }\nrules: [{ alert: Down, expr: up == 0 }]", "passed passed unknown"],
    ["deploy/all.yaml", "web: { count: 1 }", "passed passed unknown"],
    ["deploy/other.yaml", "count: 1\ncolor: red\nsize: 2", "passed passed passed"],
    ["chart/values-dev.yaml", "count: 1", "passed passed passed"],
    ["chart/values-prod.yaml", "sops: {}", "unknown unknown unknown"],
    [
      "release.yaml",
      object("HelmRelease", "chart: { spec: { chart: web } }, values: { count: 1 }"),
      "unknown unknown unknown",
    ],
  ])("in a chart's defaults, and %s with %j", async (path, text, results) => {
    const chart = {
      "chart/Chart.yaml": "apiVersion: v2\nname: web\nversion: 1.0.0",
      "chart/values.yaml": "count: 2",
      "chart/templates/web.yaml": good.replace("replicas: 2", "replicas: {{ .Values.count }}"),
    };
    expect(await check({ ...chart, [path]: text })).toBe(results);
  });
});

describe("a service with several workloads", () => {
  const toWorker = (text: string, label = "app.kubernetes.io/name"): string =>
    text.replace("name: web", `name: worker, labels: { ${label}: web }`);
  const toFile = (...objects: string[]): string => objects.join("---\n");
  const toChart = (text: string): Files => ({
    "Chart.yaml": "apiVersion: v2\nname: web\nversion: 1.0.0",
    "values-production.yaml": "a: 1",
    "templates/all.yaml": text,
  });
  const scaler = autoscaler.replace("{ name: web", "{ kind: Deployment, name: web");
  const statefulSet = bare.replace("Deployment", "StatefulSet");

  describe.each([
    ["a name label", inNamespace("a", toWorker(bare))],
    ["an app label", inNamespace("a", toWorker(bare, "app"))],
    [
      "a pod label",
      bare.replace("web", "worker").replace("template: {", "template: { metadata: { labels: { app: web } },"),
    ],
    ["a name across kinds", inNamespace("a", statefulSet)],
    ["a name across namespaces", inNamespace("b", bare)],
  ])("that share %s", (_shared, weak) => {
    const both = toFile(inNamespace("a", good), weak);
    const scaled = toFile(both, inNamespace("a", scaler));

    it.each([
      ["a.yaml", { "a.yaml": scaled }],
      ["Chart.yaml", toChart(scaled)],
      ["base/kustomization.yaml", base(scaled)],
      ["eu/kustomization.yaml", { ...base(both), ...patched("eu", inNamespace("a", three)) }],
    ])("fails on the weak one in %s, despite the other's override", async (listed, files) => {
      expect(await check(files, listed)).toBe("failed failed failed");
    });
  });

  it.each([
    ['"{{ .Release.Namespace }}"', "passed"],
    ['&ns "{{ .Release.Namespace }}"', "passed"],
    ["default", "failed"],
    ['{{ .Values.namespace | default "default" }}', "failed"],
  ])("compares a chart's namespace of %s with its autoscaler's", async (namespace, replicas) => {
    const chart = toChart(
      `# Installed in {{ .Release.Namespace }}, not in namespace: default\n${toFile(inNamespace(namespace, bare), inNamespace("shop", scaler))}`,
    );
    expect(await check(chart, "Chart.yaml")).toBe(`failed failed ${replicas}`);
  });

  it.each(["namespace", "namePrefix", "nameSuffix"])("tells two copies of a base apart by their %s", async (key) => {
    const count = "replicas: [{ name: web, count: 3 }]";
    const files = {
      ...base(bare.replace("name: web", "name: web, labels: { app.kubernetes.io/name: web }")),
      ...overlay("eu", `${key}: eu\n${count}`),
      "kustomization.yaml": "resources: [eu, us]",
    };
    expect(await check({ ...files, ...overlay("us", `${key}: us`) })).toBe("failed failed failed");
    expect(await check({ ...files, ...overlay("us", `${key}: us\n${count}`) })).toBe("failed failed passed");
  });

  it.each([
    ["a healthy worker", [good, toWorker(good)], "passed passed passed"],
    ["a worker that's listed separately", [good, toWorker(bare, "app")], "passed passed passed"],
    ["a worker's autoscaler", [good, toWorker(bare), scaler.replace("web", "worker")], "failed failed passed"],
    [
      "a worker with no port",
      [good, toWorker(bare.replace(", ports: [{ containerPort: 80 }]", ""))],
      "unknown failed failed",
    ],
    ["a placeholder count", [good, toWorker(good.replace("replicas: 2", "replicas: $N"))], "passed passed unknown"],
    ["a namespace on only the autoscaler", [bare, inNamespace("a", scaler)], "failed failed passed"],
    ["a namespace on only the Deployment", [inNamespace("a", bare), scaler], "failed failed passed"],
    [
      "an incomplete manifest in another namespace",
      [inNamespace("a", bare.replace("selector", "other")), inNamespace("b", scaler)],
      "unknown unknown unknown",
    ],
    ["an autoscaler with no kind", [bare, statefulSet, autoscaler], "failed failed unknown"],
    [
      "an autoscaler with no namespace",
      [inNamespace("a", bare), inNamespace("b", bare), scaler],
      "failed failed unknown",
    ],
  ])("and %s", async (_, objects, results) => {
    expect(await check({ "a.yaml": toFile(...objects) })).toBe(results);
  });
});

it.each([
  ["", "unknown unknown"],
  ["components: [../alerts]", "passed passed"],
])("only counts a component's alert if it's deployed: %j", async (text, results) => {
  const rule = "{ alert: Down, expr: up == 0, labels: { service: web }, annotations: { runbook: a } }";
  const files = {
    ...base(good),
    ...overlay("eu", text),
    "alerts/kustomization.yaml": "kind: Component\nresources: [a.yaml]",
    "alerts/a.yaml": object("PrometheusRule", `groups: [{ rules: [${rule}] }]`),
  };
  expect(await check(files, "{eu,alerts}/*.yaml", ["has-an-alert", "has-a-runbook"])).toBe(results);
});

it("doesn't credit an alert with the runbook of another on the same line", async () => {
  const fields = "expr: up == 0, labels: { service: web }";
  const rules = `[{ alert: A, ${fields}, annotations: { runbook: a } }, { alert: B, ${fields} }]`;
  expect(await check({ "a.yaml": `groups: [{ rules: ${rules} }]` }, "a.yaml", ["has-a-runbook"])).toBe("unknown");
});

const rulesFor = (service: string, fields = "expr: up == 0"): string =>
  `rules: [{ alert: Down, ${fields}, labels: { service: ${service} } }]`;
const ruleFile = (rules: string): string => `groups: [{ ${rules} }]`;

describe("nested alerting rules", () => {
  const services = { "web.yaml": good, "cart.yaml": good.replaceAll("web", "cart") };
  const web = rulesFor("web");
  const dead = rulesFor("web", "expr: count(up) == 0");
  const chart = "apiVersion: v2\nname: web\nversion: 1.0.0\n";

  it.each([
    ["Helm values", { "values.yaml": `extra: { ${web} }` }, "unknown"],
    ["a custom resource", { "b.yaml": object("Rules", web) }, "unknown"],
    ["a ConfigMap", { "b.yaml": `apiVersion: v1\nkind: ConfigMap\ndata: { a: "${web}" }` }, "unknown"],
    ["a placeholder", { "b.yaml": rulesFor("web", "expr: up, for: $WAIT") }, "unknown"],
    ["an unrendered template", { "c/Chart.yaml": chart, "c/templates/a.yaml": `{{ unknown . }}\n${web}` }, "unknown"],
    ["a rule that shares another service's alert name", { "b.yaml": ruleFile(web) }, "passed"],
    ["another service's rule", { "b.yaml": rulesFor("cart") }, "failed"],
    ["a copy of a rule that can't fire", { "b.yaml": dead, "c.yaml": ruleFile(dead) }, "failed"],
    ["a schema", { "b.yaml": object("CustomResourceDefinition", "alert: {}, expr: {}") }, "failed"],
  ])("next to another service's alert: %s", async (_, files, result) => {
    const all = { ...services, "a.yaml": ruleFile(rulesFor("cart")), ...files };
    expect(await check(all, undefined, ["has-an-alert"])).toBe(result);
  });

  it("don't pass or fail a service by themselves", async () => {
    expect(await check({ "a.yaml": web }, "a.yaml", ["has-an-alert"])).toBe("unknown");
    expect(await check({ ...services, "a.yaml": rulesFor("cart") }, undefined, ["has-an-alert"])).toBe("unknown");
  });

  it("are found in the values that a chart passes to a dependency", async () => {
    const files = {
      "a.yaml": ruleFile(dead),
      "Chart.yaml": `${chart}dependencies: [{ name: b }]`,
      "values.yaml": `b: { ${web} }`,
    };
    expect(await check(files, "{a,Chart}.yaml", ["has-an-alert"])).toBe("unknown");
  });
});

it(
  "skips a file with a circular alias, and passes nothing if a Kustomization uses it",
  { timeout: 60_000 },
  async () => {
    const files = { ...base(good), "base/a.yaml": object("A", "a: &a [*a]") };
    expect(await check(files)).toBe("passed passed passed");
    const used = { ...files, "base/kustomization.yaml": "resources: [web.yaml, a.yaml]" };
    expect(await check(used)).toBe("unknown unknown unknown");
  },
);

it("drafts without a file that wouldn't fit in memory, and says so", async () => {
  writeTempFile("huge/web.yaml", good);
  truncateSync(writeTempFile("huge/dump.yaml", good), 400_000_000);
  const { code, out } = await runFieldbook("ready", "init", join(dir, "huge"));
  expect([code, out]).toEqual([0, expect.stringContaining("too large to parse")]);
  expect(out).toContain("1 service from 1 file");
});
