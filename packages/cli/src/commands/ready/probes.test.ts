import { describe, expect, it } from "vitest";
import type { Files } from "./manifests.fixture.ts";
import { fluxPatch, inNamespace, object, useCheck } from "./manifests.fixture.ts";

const check = useCheck();
const checkProbe = (files: Files, listed?: string) => check(files, listed, ["says-when-it-is-ready"]);
const deployment = (containers: readonly string[], metadata = ""): string =>
  object(
    "Deployment",
    `selector: {}, template: { metadata: { labels: { app: web }, ${metadata} },
      spec: { containers: [${containers.map((fields) => `{ ${fields} }`).join(", ")}] } }`,
  );

describe("a pod with a sidecar", () => {
  const probed = "ports: [{ containerPort: 80 }], readinessProbe: {}";
  const sidecar = `name: stats, image: stats, ${probed}`;
  const mainIs = (name: string): string => `annotations: { kubectl.kubernetes.io/default-container: ${name} }`;

  it.each([
    ["only the sidecar has a port and a probe", deployment(["name: app, image: app", sidecar]), "unknown"],
    ["that sidecar comes first", deployment([sidecar, "name: web, image: app"]), "unknown"],
    [
      "only the image identifies the application",
      deployment([sidecar, "name: app, image: a.example/web:1"]),
      "unknown",
    ],
    ["an annotation identifies the application", deployment([sidecar, "name: app"], mainIs("app")), "unknown"],
    ["an annotation identifies the proxy", deployment(["name: web", sidecar], mainIs("stats")), "passed"],
    ["nothing identifies the application", deployment([sidecar, "name: app, image: shop"]), "unknown"],
    ["only the application has a probe", deployment([`name: web, ${probed}`, "name: stats, ports: [{}]"]), "passed"],
    [
      "the other container is a known tool",
      deployment([`name: app, ${probed}`, "name: a, image: fluent-bit"]),
      "passed",
    ],
    ["a log shipper comes first", deployment(["name: logs, image: logs", `name: web, ${probed}`]), "passed"],
  ])("when %s", async (_, manifest, result) => {
    expect(await checkProbe({ "a.yaml": manifest }, "a.yaml")).toBe(result);
  });
});

describe("a pod with no probe or port", () => {
  const manifest = deployment(["name: web, image: web"]);
  const service = (app = "web", fields = "ports: [{ port: 80, targetPort: 8080 }]"): string =>
    object("Service", `selector: { app: ${app} }, ${fields}`);

  it.each([
    ["a Service", service(), "failed"],
    ["another pod's Service", service("mail"), "unknown"],
    ["a named port that it lacks", service("web", "ports: [{ port: 80, targetPort: http }]"), "unknown"],
    ["a headless Service", service("web", "clusterIP: None, ports: [{ port: 80 }]"), "unknown"],
  ])("with %s", async (_, text, result) => {
    const files = { "a.yaml": manifest, "b.yaml": text };
    expect([await checkProbe(files, "*.yaml"), await checkProbe(files)]).toEqual([result, result]);
  });

  const withPort = (port: string, fields = ""): string => service("web", `ports: [{ ${port} }], ${fields}`);
  const withMetadata = (fields: string, text: string): string => text.replace("metadata: {", `metadata: { ${fields},`);
  const ingress = (name: string, port: string): string =>
    object("Ingress", `rules: [{ http: { paths: [{ backend: { service: { name: ${name}, port: { ${port} } } } }] } }]`);
  const monitor = (app: string): string =>
    object("ServiceMonitor", `selector: { matchLabels: { app: ${app} } }, endpoints: [{ port: http }]`);
  const monitorWhere = (expression: string): string =>
    object("ServiceMonitor", `selector: { matchExpressions: [{ ${expression} }] }, endpoints: [{ port: http }]`);
  const forMetrics = withPort("name: metrics, port: 8080");
  const labeled = withMetadata("labels: { app: web }", withPort("name: http, port: 80"));
  const scraped = (port: number): string =>
    withMetadata(`annotations: { prometheus.io/scrape: "true", prometheus.io/port: "${port}" }`, service());

  it.each([
    ["a metrics port", [withPort("name: metrics, port: 9090")], "unknown"],
    ["a monitoring port", [withPort("name: http-monitoring, port: 9090")], "unknown"],
    ["a name that only contains the word", [withPort("name: biometrics, port: 9090")], "failed"],
    ["an unnamed port", [withPort("port: 9090")], "failed"],
    ["an internal port", [withPort("name: http, port: 8080")], "failed"],
    ["metrics on port 80", [withPort("name: http-metrics, port: 80, targetPort: 9090")], "unknown"],
    ["metrics on a NodePort", [withPort("name: metrics, port: 9090", "type: NodePort")], "unknown"],
    ["metrics and port 443", [withPort("name: metrics, port: 9090 }, { name: tls, port: 443")], "failed"],
    ["a scraped load balancer", [scraped(8080).replace("ports:", "type: LoadBalancer, ports:")], "failed"],
    ["a scraped NodePort", [scraped(8080).replace("ports:", "type: NodePort, ports:")], "failed"],
    ["a scrape annotation", [scraped(8080)], "unknown"],
    ["a scrape annotation for another port", [scraped(9090)], "failed"],
    ["a ServiceMonitor", [labeled, monitor("web")], "unknown"],
    ["another Service's monitor", [labeled, monitor("mail")], "failed"],
    ["a monitor for its app", [labeled, monitorWhere("key: app, operator: In, values: [web]")], "unknown"],
    ["a monitor for another app", [labeled, monitorWhere("key: app, operator: In, values: [mail]")], "failed"],
    ["a monitor for all other apps", [labeled, monitorWhere("key: app, operator: NotIn, values: [web]")], "failed"],
    ["a monitor for a label that it lacks", [labeled, monitorWhere("key: team, operator: Exists")], "failed"],
    ["a monitor for unlabeled Services", [labeled, monitorWhere("key: app, operator: DoesNotExist")], "failed"],
    ["a ServiceMonitor and an Ingress", [labeled, monitor("web"), ingress("web", "name: http")], "failed"],
    ["an Ingress", [forMetrics, ingress("web", "number: 8080")], "failed"],
    ["an Ingress to another port", [forMetrics, ingress("web", "number: 81")], "unknown"],
    ["another Service's Ingress", [forMetrics, ingress("mail", "number: 8080")], "unknown"],
    [
      "an Ingress in another namespace",
      [inNamespace("a", forMetrics), inNamespace("b", ingress("web", "number: 8080"))],
      "unknown",
    ],
    [
      "an HTTPRoute",
      [forMetrics, object("HTTPRoute", "rules: [{ backendRefs: [{ name: web, port: 8080 }] }]")],
      "failed",
    ],
  ])("behind a Service with %s", async (_, objects, result) => {
    const files = Object.fromEntries([manifest, ...objects].map((text, index) => [`${index}.yaml`, text]));
    expect(await checkProbe(files, "*.yaml")).toBe(result);
    expect(await checkProbe(files)).toBe(result);
  });

  it.each([
    ["type: LoadBalancer", "failed"],
    ["selector: { app: mail }", "unknown"],
  ])("with a patch that gives the Service %s", async (fields, result) => {
    const files = { "a.yaml": `${manifest}---\n${service()}`, ...fluxPatch(object("Service", fields)) };
    expect(await checkProbe(files, "*.yaml")).toBe(result);
  });
});
