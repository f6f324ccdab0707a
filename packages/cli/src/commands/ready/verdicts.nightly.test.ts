import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";
import { requireRenderers } from "./manifests.fixture.ts";

requireRenderers();
const { dir: scratch, writeTempFile } = useTempDir();
let repositories = 0;

interface Report {
  readonly services: readonly { service: string; results: { item: string; result: string }[] }[];
  readonly skipped: readonly { reason: string }[];
}

/** Runs `ready init` and then `ready` on a repository with these files. */
async function check(files: Readonly<Record<string, string>>) {
  repositories += 1;
  const name = `repo${repositories}`;
  for (const [path, text] of Object.entries(files)) writeTempFile(join(name, path), text);
  const { out } = await runFieldbook("ready", "init", join(scratch, name));
  const dir = join(scratch, name, "fieldbook");
  const report = await runFieldbook("ready", "--folder", dir, "--json");
  const { services, skipped } = JSON.parse(report.out) as Report;
  return {
    out,
    dir,
    code: report.code,
    json: report.out,
    declaration: readFileSync(join(dir, "fieldbook.yaml"), "utf8"),
    services: services.map(({ service }) => service),
    results: Object.fromEntries(services[0]!.results.map(({ item, result }) => [item, result])),
    skipped,
  };
}

const deployment = (name: string, replicas = 2, container = "image: shop"): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec: { replicas: ${replicas}, selector: {}, template: { spec: { containers: [{ name: main, ${container} }] } } }
`;
const web = { "k8s/web.yaml": deployment("web") };
const compose = { "docker-compose.yml": 'services:\n  orders: { image: orders, ports: ["80:80"] }\n' };
const rules = "groups:\n  - rules:\n      - { alert: Down, expr: 'up{job=\"web\"} == 0' }\n";
const workflow = (job: string, on = "push"): string => `on: ${on}\njobs:\n  verify: ${job}\n`;

describe("a chart that can't be rendered", () => {
  it("leaves its items unknown, even if there's a Compose file", async () => {
    const { code, out, results, skipped } = await check({
      ...compose,
      "helm/orders/Chart.yaml":
        'apiVersion: v2\nname: orders\nversion: 1.0.0\ndependencies: [{ name: base, repository: "https://charts.example" }]\n',
      "helm/orders/values.yaml": "base: { replicaCount: 4, ingress: { enabled: true, tlsSecretName: orders } }\n",
      ".github/workflows/ci.yml": workflow(
        "{ uses: a/b/.github/workflows/c.yml@v2, with: { task: ./gradlew assemble check } }",
      ),
    });
    expect(code).toBe(2);
    expect(results).toMatchObject({
      "one-copy-can-go": "unknown",
      "memory-is-limited": "unknown",
      "changes-are-tested": "passed",
    });
    expect(out).toContain("helm/orders/Chart.yaml wasn't rendered, because helm failed");
    expect(skipped).toHaveLength(1);
  });

  it("overrides Compose even if it renders no workload", async () => {
    const { code, results } = await check({
      ...compose,
      "chart/Chart.yaml": "apiVersion: v2\nname: orders\nversion: 1.0.0\n",
    });
    expect([code, results["one-copy-can-go"]]).toEqual([2, "unknown"]);
  });
});

describe("a failure needs production config", () => {
  const chart = {
    "chart/Chart.yaml": "apiVersion: v2\nname: web\nversion: 1.0.0\n",
    "chart/templates/web.yaml": deployment("web", 1, "resources: { limits: { memory: {{ .Values.memory }} } }"),
  };
  const base = { "base/web.yaml": deployment("web") };
  const patch =
    "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: web }\nspec: { template: { spec: { containers: [{ resources: { limits: { memory: 1Gi } } }] } } }\n";

  it.each([
    ["values that weren't read", { ...chart, "chart/environments/live.yaml": "memory: 1Gi\n" }, "helm template"],
    ["only default values", { ...chart, "chart/values.yaml": "image: web\n" }, "helm template"],
    ["encrypted values", { ...chart, "chart/values-prod.yaml": "data: ENC\nsops: { version: 3 }\n" }, "helm template"],
    ["a Compose file", compose, "may not describe production"],
    ["a patch file", { ...base, "prod/limits.yaml": patch }, "kustomize build"],
  ])("so it's unknown with %s", async (_, files, hint) => {
    const { code, results, json } = await check(files);
    expect([code, results["memory-is-limited"], results["one-copy-can-go"] === "failed"]).toEqual([
      2,
      "unknown",
      false,
    ]);
    expect(json).toContain(hint);
  });

  it("so a manifest that the draft left out only counts once it's listed", async () => {
    const { declaration, dir, results } = await check({ "staging/web.yaml": deployment("web") });
    expect(declaration).toMatch(/another environment.*\n#  - \.\.\/staging\/web\.yaml/);
    expect(results["memory-is-limited"]).toBe("unknown");
    writeFileSync(join(dir, "fieldbook.yaml"), declaration.replace("files: []", "files: [../staging/web.yaml]"));
    expect((await runFieldbook("ready", "--folder", dir)).code).toBe(1);
  });

  it("so a replica count from unread values asks for helm template too", async () => {
    const template = deployment("web").replace("replicas: 2", "replicas: {{ .Values.replicas }}");
    const { json } = await check({ ...chart, "chart/templates/web.yaml": template });
    expect(json).toMatch(/"one-copy-can-go",\s+"result": "unknown",\s+"found": "[^"]*helm template/);
  });

  it.each([
    ["production values", { ...chart, "chart/values-production.yaml": "image: web\n" }],
    ["a production manifest that matches a development one", { "dev/web.yaml": deployment("web"), ...web }],
    ["a manifest that matches a Compose file", { "compose.yml": "services: { web: { build: . } }", ...web }],
    ["a patch for staging", { ...base, "staging/limits.yaml": patch }],
  ])("so it fails with %s", async (_, files) => {
    const { code, results } = await check(files);
    expect([code, results["memory-is-limited"]]).toEqual([1, "failed"]);
  });
});

describe("a service that's named by a label", () => {
  const complete = "readinessProbe: {}, resources: { limits: { memory: 1Gi } }";
  const labeled = (name: string, container = complete, replicas = 2): string =>
    deployment(`${name}, labels: { app.kubernetes.io/name: shop }`, replicas, container);

  it("doesn't pass on one workload's probe if another only has a sidecar's", async () => {
    const { results } = await check({
      "search.yaml": labeled("shop-search"),
      "api.yaml": labeled("shop-api", "ports: [{}] }, { name: sidecar, readinessProbe: {}"),
    });
    expect(results["says-when-it-is-ready"]).toBe("unknown");
  });

  it.each([
    ["alone", {}, "passed"],
    ["named like another", { "b.yaml": labeled("shop-api", complete, 1).replace("shop }", "store }") }, "unknown"],
    ["next to a single replica", { "search.yaml": labeled("shop-search", complete, 1) }, "failed"],
  ])("uses the autoscaler of a workload that's %s", async (_, others, result) => {
    const { results } = await check({
      "api.yaml": labeled("shop-api", complete, 1),
      "hpa.yaml":
        "apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nspec: { minReplicas: 3, scaleTargetRef: { name: shop-api } }\n",
      ...others,
    });
    expect(results["one-copy-can-go"]).toBe(result);
  });
});

describe("ready init", () => {
  it("doesn't list a script that borrows a database's image", async () => {
    const { services, declaration } = await check({
      "compose.yml": `services:
  db: { image: "mysql:8", entrypoint: /start.sh }
  events: { image: mongo, entrypoint: /start.sh, depends_on: [db] }
  fill: { image: mysql, entrypoint: /fill.sh, depends_on: [db] }`,
    });
    expect(services).toEqual(["db", "events"]);
    expect(declaration).toContain("# fill:");
  });

  it.each([
    ["extras/prometheus/rules.yaml", rules, "has alerting rules, but looks like an example"],
    ["values.yaml", "extraRules:\n  - alert: Down\n    when: up == 0\n", "has alerting rules in an unsupported layout"],
    ["db.yaml", "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\n", "has Cluster objects"],
    ["infra/alerts.tf", "", "isn't YAML"],
    ["broken.yaml", "apiVersion: v1\n  a: [", "isn't valid YAML"],
    [
      ".github/workflows/ci.yml",
      workflow("{ steps: [{ run: ./ci.sh }] }"),
      "is a pipeline with no recognized test command",
    ],
  ])("reports that it skipped %s", async (path, text, reason) => {
    const { out, declaration } = await check({ ...web, [path]: text });
    expect(out).toContain(`${path} ${reason}`);
    expect(declaration).toContain(`#  - ../${path}`);
  });

  it.each([
    ["users-db", "image: acme/users-db"],
    ["ledger2", "image: acme/store, ports: [{ containerPort: 3306 }]"],
    ["orders", "image: orders, env: [{ name: DATABASE_URL }]"],
  ])("asks about the backups of %s", async (name, container) => {
    expect((await check({ "app.yaml": deployment(name, 1, container) })).results).toHaveProperty("backup-was-restored");
  });

  it("lists a workload that's named like a tool, and skips examples unless they're deployed", async () => {
    const { services } = await check({
      "kustomization.yaml": "resources: [examples/all.yaml]",
      "examples/all.yaml": `${deployment("node-exporter")}---\n${deployment("web")}`,
      "tests/fixture.yaml": deployment("fixture"),
    });
    expect(services).toEqual(["node-exporter", "web"]);
  });

  it("counts and names the workloads that share a label", async () => {
    const worker = deployment("worker, labels: { app.kubernetes.io/name: web }", 1);
    const { out, declaration, json } = await check({ ...web, "worker.yaml": worker });
    expect(out).toContain("2 workloads: 2 listed");
    expect(declaration).toContain("# workloads: Deployment web, Deployment worker");
    expect(json).toContain("Deployment worker: it runs a single replica");
  });
});

describe("an item", () => {
  const steps = (step: string): Record<string, string> => ({
    ".github/workflows/ci.yml": workflow(`{ steps: [${step}] }`),
  });
  const reusable = { ".github/workflows/test.yml": workflow("{ steps: [{ run: pytest }] }", "workflow_call") };
  const autoscaler =
    "apiVersion: v2\nkind: HorizontalPodAutoscaler\nmetadata: { name: a }\nspec: { scaleTargetRef: { name: web } }";
  const withRunbook = "      - { alert: Slow, expr: 'lag{job=\"web\"} > 1', annotations: { runbook_url: a } }\n";

  it.each([
    ["changes-are-tested", "unknown", steps("{ run: pip install pytest }")],
    ["changes-are-tested", "unknown", steps("{ run: ./gradlew build -x test }")],
    ["changes-are-tested", "unknown", steps("{ run: npm test || true }")],
    ["changes-are-tested", "unknown", steps("{ run: npm test, continue-on-error: true }")],
    ["changes-are-tested", "passed", steps("{ run: pip install pytest && pytest }")],
    ["changes-are-tested", "unknown", reusable],
    [
      "changes-are-tested",
      "passed",
      { ...reusable, ".github/workflows/ci.yml": workflow("{ uses: ./.github/workflows/test.yml }") },
    ],
    ["one-copy-can-go", "unknown", { "k8s/production/web.yaml": deployment("web", 1) }],
    ["one-copy-can-go", "unknown", { "k8s/hpa.yaml": autoscaler }],
    ["one-copy-can-go", "passed", { "k8s/staging/web.yaml": deployment("web", 1) }],
    [
      "memory-is-limited",
      "failed",
      { "k8s/web.yaml": deployment("web", 2, "resources: { limits: { memory: null } }") },
    ],
    ["has-a-runbook", "unknown", { "rules.yml": rules + withRunbook }],
    ["has-a-runbook", "passed", { "rules.yml": `groups:\n  - rules:\n${withRunbook}` }],
  ])("%s is %s: %j", async (item, result, files) => {
    expect((await check({ ...web, ...files })).results[item]).toBe(result);
  });
});

describe("ready init on Compose files", () => {
  it("leaves out developer tools, and recognizes browser tests", async () => {
    const { services, out } = await check({
      "compose.yml":
        "services: { api: { build: . }, db: { image: postgres }, adminer: { image: adminer }, mail: { image: axllent/mailpit }, playwright: { build: e2e } }",
      ".github/workflows/ci.yml": "on: push\njobs: { ci: { steps: [{ run: bunx playwright test }] } }",
    });
    expect(services).toEqual(["api", "db"]);
    expect(out).toContain("2 YAML files: 2 listed.\n5 workloads: 2 listed, 3 for monitoring or development");
  });

  it("keeps the databases of services that also have a chart", async () => {
    const chart = (name: string) => ({
      [`${name}/chart/Chart.yaml`]: `apiVersion: v2\nname: ${name}\nversion: 1.0.0`,
      [`${name}/chart/templates/app.yaml`]: deployment(name),
    });
    const { services, results } = await check({
      ...chart("carts"),
      ...chart("orders"),
      ...chart("ui"),
      "carts/compose.yml": "services: { cart: { build: . }, cart-db: { image: mongo } }",
      "compose.yml":
        "services: { orders: { build: ., depends_on: [pg] }, pg: { image: postgres }, audit: { image: mysql } }",
    });
    expect(services).toEqual(["audit", "carts", "orders", "ui"]);
    expect(results).toHaveProperty("backup-was-restored");
  });
});

describe("the services that ready init drafts", () => {
  const tool = { "tools/compose.yaml": "services: { tidy: { image: golang, command: go mod tidy } }" };

  it("come from hidden directories too, but not from a dev container", async () => {
    const { services, out } = await check({ ...tool, ".k8s/orders.yaml": deployment("orders") });
    expect([services, out]).toEqual([["orders"], expect.stringContaining("Wrote a draft")]);
    const dev = { ".devcontainer/compose.yml": "services: { shell: { image: node, ports: [1] } }" };
    expect((await check({ ...compose, ...dev })).services).toEqual(["orders"]);
  });

  it("don't include a build tool, or anything else without evidence", async () => {
    writeTempFile("empty/compose.yaml", tool["tools/compose.yaml"]);
    const repository = join(scratch, "empty");
    expect((await runFieldbook("ready", "init", repository)).out).toMatch(/with 0 services.*add yours/s);
    const { err } = await runFieldbook("ready", "--folder", join(repository, "fieldbook"));
    expect(err).toContain("No services are declared");
  });

  it("get their probe from an older manifest with no selector", async () => {
    const manifest = deployment("orders", 2, "image: shop, readinessProbe: { tcpSocket: { port: 80 } }")
      .replace("apps/v1", "extensions/v1beta1")
      .replace("selector: {}, template: {", "template: { metadata: { labels: { app: orders } },");
    expect((await check({ ...compose, "orders.yaml": manifest })).results["says-when-it-is-ready"]).toBe("passed");
  });

  it("are the repository itself if it only has a pipeline", async () => {
    const { results } = await check({
      ".github/workflows/ci.yml": workflow("{ steps: [{ run: bundle exec rake spec }] }"),
    });
    expect(results["changes-are-tested"]).toBe("passed");
  });
});
