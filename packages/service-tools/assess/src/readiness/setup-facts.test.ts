import { describe, expect, it } from "vitest";
import type { Service } from "./declaration.ts";
import { checkFiles } from "./check-files.ts";
import { readFacts } from "./facts.ts";
import type { FactKind } from "./item.ts";

const service = (name: string): Service => ({ name, owner: undefined, has: undefined, certificates: [], location });
const location = { path: "fieldbook.yaml", line: 1 };

/** Checks one deployment setting against these files. */
function check(kind: FactKind, name: string, files: Readonly<Record<string, string>>): string {
  const facts = Object.entries(files).flatMap(([path, text]) => readFacts(text, path).facts);
  const relevant = facts.filter(
    ({ service: factService, appliesTo }) => factService === name || appliesTo?.(name, ["shop", "orders"]) === true,
  );
  const { result, message } = checkFiles(
    kind,
    service(name),
    { facts: relevant, unmatched: [], coveredKinds: new Set() },
    0,
  );
  return `${result}: ${message}`;
}

const buildDeployment = (spec: string, container: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  ${spec}
  selector: { matchLabels: { app: shop } }
  template: { spec: { containers: [{ name: web, ports: [{ containerPort: 80 }], ${container} }] } }
`;
const bare = { "a.yaml": buildDeployment("minReadySeconds: 1", "image: shop") };

describe("a deployment setting", () => {
  it("is read from manifests", () => {
    expect(check("probe", "shop", bare)).toBe("failed: no container has a readiness probe");
    expect(check("limit", "shop", bare)).toBe("failed: container web has no memory limit");
    expect(check("copies", "shop", bare)).toBe("failed: it runs a single replica");
    const good = {
      "a.yaml": buildDeployment("replicas: 3", "readinessProbe: {}, resources: { limits: { memory: 1Gi } }"),
    };
    expect(["probe", "limit", "copies"].map((kind) => check(kind as FactKind, "shop", good))).toEqual([
      "passed: it has a readiness probe",
      "passed: it has a memory limit",
      "passed: it runs 3 replicas",
    ]);
  });

  it("can come from a patch or an autoscaler", () => {
    const scaler = `kind: HorizontalPodAutoscaler
metadata: { name: any }
spec: { minReplicas: 2, scaleTargetRef: { name: shop } }`;
    expect(check("copies", "shop", { ...bare, "b.yaml": scaler })).toBe("passed: it runs 2 replicas");
    const patch = "kind: Deployment\nmetadata: { name: shop }\nspec: { replicas: 2 }";
    expect(check("copies", "shop", { ...bare, "b.yaml": patch })).toBe("passed: it runs 2 replicas");
    expect(check("limit", "shop", { "b.yaml": patch })).toBe("unknown: no manifest was found in the listed files");
  });

  it("doesn't depend on the paths of the listed manifests", () => {
    const dirs = ["base", "eu", "prod", "staging", "dev", "chart/templates"];
    const patch = "kind: Deployment\nmetadata: { name: shop }\nspec: { replicas: 2 }";
    for (const first of dirs) {
      const single = { [`${first}/a.yaml`]: buildDeployment("replicas: 1", "image: shop") };
      expect(check("copies", "shop", single)).toMatch(/^failed/);
      for (const second of dirs) {
        const checkWith = (text: string): string => check("copies", "shop", { ...single, [`${second}/b.yaml`]: text });
        expect(checkWith(buildDeployment("replicas: 2", "image: shop"))).toMatch(/^unknown: its manifests differ/);
        expect(checkWith(patch)).toMatch(/^passed/);
      }
    }
  });

  it("is read from Compose files, including partial overrides", () => {
    const files = {
      "compose.yaml": "services: { shop: { image: shop, ports: [80], mem_limit: 1g } }",
      "compose.more.yaml": "services: { shop: { healthcheck: { test: 'true' } }, orders: { build: . } }",
    };
    expect(check("limit", "shop", files)).toBe("passed: it has a memory limit");
    expect(check("limit", "orders", files)).toMatch(/^unknown: it has no memory limit, but a Compose file/);
    expect(check("probe", "orders", files)).toBe("unknown: it has no health check and exposes no port");
  });

  it("comes from every workload with the service's name or label, rather than from Compose", () => {
    const buildManifest = (name: string, extra: string): string =>
      `kind: Deployment\nmetadata: { name: ${name}, labels: { app: shop } }\nspec: { selector: {}, ${extra} template: { spec: { containers: [{ ports: [80] }] } } }`;
    const files = {
      "a.yaml": buildManifest("shop", "replicas: 1,"),
      "b.yaml": buildManifest("shop-mail", "replicas: 2,"),
      "compose.yaml": "services: { shop: { image: shop, healthcheck: { test: 'true' } } }",
    };
    expect(check("copies", "shop", files)).toBe("failed: Deployment shop: it runs a single replica");
    expect(check("probe", "shop", files)).toBe(
      "failed: Deployment shop: no container has a readiness probe; Deployment shop-mail: no container has a readiness probe",
    );
  });

  it("counts a pipeline's tests for the services that the step names", () => {
    const buildPipeline = (run: string) => ({
      ".github/workflows/ci.yml": `on: push\njobs: { a: { steps: [{ run: "${run}" }] } }`,
    });
    expect(check("tests", "shop", buildPipeline("npm test"))).toBe("passed: every change runs npm test");
    expect(check("tests", "shop", buildPipeline("mvn -B package"))).toMatch(/^passed/);
    expect(check("tests", "shop", buildPipeline("mvn -B package -DskipTests"))).toMatch(/^unknown/);
    const nightly = "on: { schedule: [{ cron: '0 3 * * *' }] }\njobs: { a: { steps: [{ run: npm test }] } }";
    expect(check("tests", "shop", { ".github/workflows/night.yml": nightly })).toMatch(/^unknown/);
    const build = "steps: [{ name: go, args: [-c, go test ./...] }]";
    expect(check("tests", "shop", { "cloudbuild.yaml": build })).toMatch(/^passed/);
    expect(check("tests", "shop", buildPipeline("cd src/orders && go test ./..."))).toMatch(/^unknown/);
    expect(check("tests", "orders", buildPipeline("cd src/orders && go test ./..."))).toMatch(/^passed/);
  });
});
