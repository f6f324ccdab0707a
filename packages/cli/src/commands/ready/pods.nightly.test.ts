import { dirname } from "node:path";
import { describe, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";
import type { Files } from "./manifests.fixture.ts";
import {
  anyDeployment,
  autoscaler,
  bare,
  fluxPatch,
  good,
  inNamespace,
  object,
  pod,
  requireRenderers,
  useCheck,
} from "./manifests.fixture.ts";

requireRenderers();
const check = useCheck();
const { writeTempFile } = useTempDir();

describe("workloads behind one Service", () => {
  const workload = (name: string, replicas: number | string, ports = "ports: [{ name: http, containerPort: 80 }]") =>
    object(
      "Deployment",
      `replicas: ${replicas}, selector: {}, template: { metadata: { labels: { app: web, track: ${name} } },
        spec: { containers: [{ name: main, image: web, ${ports} }] } }`,
      name,
    );
  const service = (selector = "app: web", port = "port: 80", name = "web"): string =>
    object("Service", `selector: { ${selector} }, ports: [{ ${port} }]`, name);
  const [stable, canary] = [workload("web", 5), workload("canary", 1)];
  const checkReplicas = (files: Files, listed?: string) => check(files, listed, ["one-copy-can-go"]);
  const metrics = "ports: [{ containerPort: 80 }, { containerPort: 9090 }]";

  it.each([
    ["a canary", [stable, canary, service()], "passed"],
    ["a named port", [stable, canary, service("app: web", "port: 1, targetPort: http")], "passed"],
    ["no declared ports", [workload("web", 5, ""), workload("canary", 1, ""), service()], "failed"],
    [
      "a canary that has its own Service too",
      [stable, canary, service(), service("track: canary", "port: 80", "preview")],
      "failed",
    ],
    ["a canary that's scaled to zero", [stable, workload("canary", 0), service()], "passed"],
    ["one replica each", [workload("web", 1), canary, service()], "passed"],
    ["an autoscaler", [workload("web", 0), autoscaler, canary, service()], "passed"],
    ["a placeholder count", [workload("web", "$N"), canary, service()], "failed"],
    ["one replica in total", [workload("web", 0), canary, service()], "failed"],
    ["no Service", [stable, canary], "failed"],
    [
      "a Service each",
      [stable, canary, service("track: web"), service("track: canary", "port: 80", "preview")],
      "failed",
    ],
    ["an empty selector", [stable, canary, service("")], "failed"],
    ["a worker that doesn't listen", [stable, workload("worker", 1, ""), service()], "failed"],
    ["a Service in another namespace", [stable, inNamespace("a", canary), inNamespace("b", service())], "failed"],
    ["two namespaces", [inNamespace("a", stable), inNamespace("b", canary), service()], "failed"],
    ["one workload listed twice", [canary, inNamespace("a", canary), workload("web", 0), service()], "failed"],
    [
      "only a metrics port in common",
      [
        workload("web", 5, metrics),
        workload("admin", 1, metrics),
        service("track: admin", "port: 80", "admin"),
        service("app: web", "port: 9090"),
      ],
      "failed",
    ],
  ])("with %s", async (_, objects, result) => {
    expect(await checkReplicas({ "a.yaml": objects.join("---\n") }, "a.yaml")).toBe(result);
  });

  // A release only records the inputs that reach the command.
  it("count together in the command's report", async () => {
    writeTempFile("web.yaml", [stable, canary, service()].join("---\n"));
    const declaration = writeTempFile(
      "fieldbook/fieldbook.yaml",
      'title: A\nservices:\n  web:\nfiles: ["../web.yaml"]',
    );
    const { out } = await runFieldbook("ready", "web", "--folder", dirname(declaration), "--json");
    const { services } = JSON.parse(out) as { services: { results: unknown[] }[] };
    expect(services[0]!.results).toContainEqual(expect.objectContaining({ item: "one-copy-can-go", result: "passed" }));
  });

  const files = { "a.yaml": stable, "b.yaml": canary, "c.yaml": service() };
  const inDir = (name: string, given: Files): Files =>
    Object.fromEntries(Object.entries(given).map(([path, text]) => [`${name}/${path}`, text]));

  it.each([
    ["separate files", files, "*.yaml"],
    [
      "a chart",
      { "Chart.yaml": "name: web\nversion: 1.0.0", "values-prod.yaml": "a: 1", ...inDir("templates", files) },
      "Chart.yaml",
    ],
    [
      "a Kustomization",
      { ...files, "kustomization.yaml": "namespace: a\nnamePrefix: eu-\nresources: [a.yaml, b.yaml, c.yaml]" },
      "kustomization.yaml",
    ],
    ["a draft, which makes the canary a service", { ...files, "a.yaml": workload("web", 1) }, undefined],
  ])("count together in %s", async (_, given, listed) => {
    expect(await checkReplicas(given, listed)).toBe("passed");
  });

  it("don't count together if a Kustomization's labels separate them", async () => {
    const part = (name: string, manifest: string): Files =>
      inDir(name, {
        "a.yaml": `${manifest}---\n${service("app: web", "port: 80", name)}`,
        "kustomization.yaml": `commonLabels: { part: ${name} }\nresources: [a.yaml]`,
      });
    const parts = { ...part("a", stable), ...part("b", canary), "kustomization.yaml": "resources: [a, b]" };
    expect(await checkReplicas(parts, "kustomization.yaml")).toBe("failed");
  });

  const single = workload("web", 1);
  const headless = service("app: web", "port: 80", "all").replace("spec: {", "spec: { clusterIP: None,");
  const ownService = service("track: web", "port: 80", "primary");
  const follower = workload("read", 3, "args: [--replicaof], ports: [{ name: http, containerPort: 80 }]");
  const running = (fields: string, name = "jobs", replicas = 3): string =>
    workload(name, replicas, `${fields}, ports: [{ name: http, containerPort: 80 }]`);
  const stateful = (text: string): string => text.replace("Deployment", "StatefulSet");
  const withImage = (image: string, text: string): string => text.replace("image: web", `image: "${image}"`);

  it.each([
    ["a newer image", [stable, withImage("web:2@sha256:ab", canary), service()], "passed"],
    ["another image", [single, withImage("mailer", workload("jobs", 3)), service()], "failed"],
    [
      "two tags and no ports",
      [withImage("shop:web-1", workload("web", 1, "")), withImage("shop:jobs-1", workload("jobs", 3, "")), service()],
      "failed",
    ],
    ["other arguments on the same port", [single, follower, service()], "unknown"],
    ["another command on the same port", [single, running("command: [web, work]"), service()], "unknown"],
    ["another subcommand in args", [single, running("args: [work, --queue=mail]"), service()], "unknown"],
    ["another command in a shell", [single, running('command: [sh, -c, "web work"]'), service()], "unknown"],
    ["a canary with its own config file", [stable, running("args: [canary.yaml]", "canary", 1), service()], "unknown"],
    ["only a worker running", [workload("web", 0), running("env: [{ name: JOBS }]"), service()], "unknown"],
    ["another role variable", [single, running("env: [{ name: ROLE, value: jobs }]"), service()], "unknown"],
    [
      "a role variable in a shell",
      [running('command: [sh, -c, "web"]', "web", 1), running('command: [sh, -c, "ROLE=jobs web"]'), service()],
      "unknown",
    ],
    ["another ConfigMap", [single, running("envFrom: [{ configMapRef: { name: jobs } }]"), service()], "unknown"],
    [
      "the same variables in another order",
      [
        running("env: [{ name: A, value: a }, { name: B }]", "web", 1),
        running("env: [{ name: B }, { value: a, name: A }]"),
        service(),
      ],
      "passed",
    ],
    ["a canary behind a headless Service", [stable, canary, headless], "failed"],
    ["a primary that has its own Service", [single, follower, service(), ownService], "failed"],
    ["a primary and a headless Service", [single, workload("read", 3), headless, ownService], "failed"],
    ["another program behind a headless Service", [single, follower, headless], "failed"],
    ["StatefulSets", [stateful(single), stateful(workload("read", 3)), service()], "failed"],
    [
      "blue and green Services",
      [single, workload("green", 3), service(), ownService, service("track: green", "port: 80", "green")],
      "failed",
    ],
    ["two versions of the Service", [single, canary, service(), service("track: web")], "failed"],
    ["workers and no ports", [workload("web", 1, ""), workload("jobs", 3, "command: [celery]"), service()], "failed"],
    [
      "workers that an environment variable selects",
      [workload("web", 1, ""), workload("jobs", 3, "env: [{ name: JOBS }]"), service()],
      "failed",
    ],
  ])("need evidence that they replace each other: %s", async (_, objects, result) => {
    expect(await checkReplicas({ "a.yaml": objects.join("---\n") }, "a.yaml")).toBe(result);
  });

  const toBlue = service("app: web, track: blue");
  const blue = workload("blue", 3);
  const green = (replicas: number, fields = "env: []"): string => running(fields, "web", replicas);

  it.each([
    ["no replicas", [blue, green(0), toBlue], "passed"],
    ["no replicas and other settings", [blue, green(0, "env: [{ name: COLOR }]"), toBlue], "passed"],
    ["no replicas and a worker's command", [blue, green(0, "command: [work]"), toBlue], "unknown"],
    ["one replica", [blue, green(1), toBlue], "passed"],
    ["one replica of another tag, as a worker could", [blue, withImage("web:2", green(1)), toBlue], "failed"],
    ["one replica and no port", [blue, workload("web", 1, ""), toBlue], "failed"],
    ["three replicas, and one on the live side", [workload("web", 1), blue, service("app: web, track: web")], "failed"],
    ["one replica on both sides", [workload("blue", 1), green(1), toBlue], "failed"],
    ["the Service on the single replica", [blue, green(1), service("app: web, track: web")], "failed"],
    ["the Service on the stopped side", [blue, green(0), service("app: web, track: web")], "unknown"],
    ["a worker's command", [blue, green(1, "command: [work]"), toBlue], "failed"],
    ["a worker's settings", [blue, green(1, "env: [{ name: JOBS }]"), toBlue], "failed"],
    [
      "a worker's settings and an autoscaler",
      [blue, green(0, "env: [{ name: JOBS }]"), toBlue, autoscaler.replace("3", "1")],
      "failed",
    ],
    ["no Service", [blue, green(1)], "failed"],
    ["no replicas and no Service", [blue, green(0)], "unknown"],
    [
      "no replicas and an unknown live side",
      [blue.replace("replicas: 3", "replicas: $COUNT"), green(0), toBlue],
      "unknown",
    ],
    ["no replicas and no label to switch to", [blue, green(0).replaceAll("track:", "role:"), toBlue], "unknown"],
    [
      "one replica and an unknown live side",
      [blue.replace("replicas: 3", "replicas: $COUNT"), green(1), toBlue],
      "failed",
    ],
    [
      "no value for the label that the Service picks by",
      [blue, green(1).replaceAll("track:", "role:"), toBlue],
      "failed",
    ],
  ])("in a blue-green pair whose other side has %s", async (_, objects, result) => {
    const given = Object.fromEntries(objects.map((text, index) => [`${index}.yaml`, text]));
    expect([await checkReplicas(given, "*.yaml"), await checkReplicas(given)]).toEqual([result, result]);
  });

  it("may not count together if a patch changes one's command", async () => {
    const patch = "[{ op: add, path: /spec/template/spec/containers/0/command, value: [celery] }]";
    const manifests = { "a.yaml": [single, workload("jobs", 3), service()].join("---\n") };
    const checkPatched = (target: string) => checkReplicas({ ...manifests, ...fluxPatch(patch, target) }, "*.yaml");
    for (const target of [
      "name: jobs",
      'name: "jo.*"',
      'kind: Deployment, labelSelector: "track=jobs"',
      'kind: Deployment, annotationSelector: "a=b"',
    ])
      expect(await checkPatched(`target: { ${target} }`), target).toBe("unknown");
    expect(await checkPatched(anyDeployment)).toBe("passed");
  });

  const onlyMetrics = "ports: [{ containerPort: 9090 }]";
  const probing = (port: number | string, ports: string): string =>
    `${ports}, readinessProbe: { httpGet: { port: ${port} } }`;
  const named = "ports: [{ name: http, containerPort: 80 }, { containerPort: 9090 }]";

  it.each([
    ["only one declares the main port", metrics, onlyMetrics, 9090, "failed"],
    ["only one probes the main port", probing(80, metrics), metrics, 9090, "failed"],
    ["both declare an unexposed port", metrics, metrics, 80, "passed"],
    ["both probe an unexposed port", probing(9090, metrics), probing(9090, metrics), 80, "passed"],
    ["only one declares an unexposed port", probing("http", named), probing(80, "ports: []"), 80, "passed"],
  ])("with a second port, when %s", async (_, own, peer, port, result) => {
    const objects = [workload("web", 1, own), workload("other", 3, peer), service("app: web", `port: ${port}`)];
    expect(await checkReplicas({ "a.yaml": objects.join("---\n") }, "a.yaml")).toBe(result);
  });

  it("don't count together if they have no ports and a patch changes one's command", async () => {
    const objects = [workload("web", 1, ""), workload("jobs", 3, ""), service()];
    const patch = "[{ op: add, path: /spec/template/spec/containers/0/command, value: [celery] }]";
    const given = { "a.yaml": objects.join("---\n"), ...fluxPatch(patch, "target: { name: jobs }") };
    expect(await checkReplicas(given, "*.yaml")).toBe("failed");
  });

  it("get a draft that lists the primary's own Service", async () => {
    const given = { "a.yaml": single, "b.yaml": follower, "c.yaml": service(), "d.yaml": ownService };
    expect(await checkReplicas(given)).toBe("failed");
  });

  it.each([
    ["the selector", object("Service", "selector: { track: web }"), "", "failed"],
    [
      "one key of the selector",
      "[{ op: add, path: /spec/selector/track, value: web }]",
      "target: { kind: Service }",
      "failed",
    ],
    [
      "a pod's labels",
      object("Deployment", "template: { metadata: { labels: { app: old } } }", "canary"),
      "",
      "failed",
    ],
    ["the Service's type", object("Service", "type: LoadBalancer"), "", "passed"],
    ["another Service", object("Service", "selector: { app: db }", "db"), "", "passed"],
  ])("with a patch to %s", async (_, patch, target, result) => {
    const given = { "a.yaml": [single, canary, service()].join("---\n"), ...fluxPatch(patch, target) };
    expect(await checkReplicas(given, "*.yaml")).toBe(result);
  });

  const withWorker = [single, running("args: [work]"), service()];
  const cluster = (name: string, objects: readonly string[], settings = ""): Files =>
    inDir(name, { "a.yaml": objects.join("---\n"), "kustomization.yaml": `${settings}\nresources: [a.yaml]` });

  it.each([
    ["one replica in each", [single, service()], [canary, service()], "failed"],
    ["a peer in only one", [single, canary, service()], [single, service()], "failed"],
    ["a possible worker in only one", withWorker, [single, service()], "failed"],
    ["a canary and a possible worker", [single, running("env: []"), service()], withWorker, "unknown"],
    ["a canary in each", [stable, canary, service()], [stable, canary, service()], "passed"],
  ])("in separate Kustomizations, with %s", async (_, eu, us, result) => {
    expect(await checkReplicas({ ...cluster("eu", eu), ...cluster("us", us) }, "*/kustomization.yaml")).toBe(result);
  });

  it("don't count together if each file has its own copy of the Service", async () => {
    const given = { "eu.yaml": `${single}---\n${service()}`, "us.yaml": `${canary}---\n${service()}` };
    expect(await checkReplicas(given, "*.yaml")).toBe("failed");
  });

  it("each need their own probe and limit", async () => {
    const settled = workload(
      "web",
      5,
      "readinessProbe: { tcpSocket: { port: 80 } }, resources: { limits: { memory: 1Gi } }",
    );
    expect(await check({ ...files, "a.yaml": settled }, "*.yaml")).toBe("failed failed passed");
  });
});

describe("a pod's memory limit", () => {
  const limit = "resources: { limits: { memory: 1Gi } }";
  const withPod = (manifest: string, fields: string): string =>
    manifest.replace("{ containers", `{ ${fields}, containers`);
  const init = (fields = ""): string => `initContainers: [{ name: init, image: init, ${fields} }]`;
  const checkLimit = (files: Files) => check(files, undefined, ["memory-is-limited"]);
  const podPatch = (fields: string): string => object("Deployment", `template: { spec: { ${fields} } }`);
  const operation = (op: string, path: string, value = "null"): string =>
    `- { op: ${op}, path: /spec/template/spec${path}, value: ${value} }`;

  it.each([
    ["an init container", withPod(good, init()), "passed"],
    ["a native sidecar", withPod(good, init("restartPolicy: Always")), "failed"],
    ["a limited init container", withPod(good, init(limit)), "passed"],
    ["a limit on the pod", withPod(bare, `${limit}, ${init()}`), "passed"],
    ["a limit of zero on the pod", withPod(bare, "resources: { limits: { memory: 0 } }"), "failed"],
    ["a limit of zero on a container", good.replace("1Gi", "0Mi"), "failed"],
    ["millibytes", good.replace("1Gi", "512m"), "failed"],
    ["millibytes on an init container", withPod(good, init(limit.replace("1Gi", "512m"))), "failed"],
    ["no unit", good.replace("1Gi", "512"), "failed"],
    ["an invalid unit", good.replace("1Gi", "512MB"), "failed"],
    ["1.2Gi as kubectl prints it", good.replace("1Gi", "1288490188800m"), "passed"],
    ["an exponent", good.replace("1Gi", '"129e6"'), "passed"],
    ["a placeholder", good.replace("1Gi", "$MEMORY"), "passed"],
    ["only a request on the pod", withPod(bare, "resources: { requests: { memory: 1Gi } }"), "failed"],
  ])("with %s", async (_, manifest, result) => {
    expect(await checkLimit({ "a.yaml": manifest })).toBe(result);
  });

  it.each([
    ["adds an init container", good, podPatch(init()), "passed"],
    ["adds a sidecar", good, podPatch(init("restartPolicy: Always")), "unknown"],
    ["appends a sidecar", good, operation("add", "/initContainers/-", "{ name: a, restartPolicy: Always }"), "unknown"],
    [
      "makes a sidecar",
      withPod(good, init()),
      operation("add", "/initContainers/0/restartPolicy", "Always"),
      "unknown",
    ],
    [
      "removes a sidecar's limit",
      withPod(good, init(`restartPolicy: Always, ${limit}`)),
      operation("remove", "/initContainers/0/resources"),
      "unknown",
    ],
    ["sets millibytes", good, operation("replace", "/containers/0/resources/limits/memory", "512m"), "unknown"],
    ["appends an init container", good, operation("add", "/initContainers/-", "{ name: a }"), "passed"],
    ["changes an init container's image", withPod(good, init(limit)), podPatch(init()), "passed"],
    ["limits a sidecar", withPod(good, init("restartPolicy: Always")), podPatch(init(limit)), "unknown"],
    ["sets a limit to zero", withPod(bare, limit), podPatch("resources: { limits: { memory: 0 } }"), "unknown"],
    [
      "zeroes a container's limit",
      good,
      object("Deployment", pod(`name: main, ${limit.replace("1Gi", "0Mi")}`)),
      "unknown",
    ],
    [
      "replaces a limit with zero",
      good,
      operation("replace", "/containers/0/resources/limits/memory", '"0"'),
      "unknown",
    ],
    ["limits the pod", bare, podPatch(limit), "unknown"],
    ["removes the pod's limit", withPod(bare, limit), operation("remove", "/resources"), "unknown"],
    ["replaces the pod with a limited one", good, operation("replace", "", `{ containers: [{ ${limit} }] }`), "passed"],
  ])("with a patch that %s", async (_, manifest, patch, result) => {
    expect(await checkLimit({ "a.yaml": manifest, ...fluxPatch(patch, anyDeployment) })).toBe(result);
  });
});

it("explains why a DaemonSet has no replica count", async () => {
  writeTempFile("agent/web.yaml", good.replace("Deployment", "DaemonSet").replace("replicas: 2,", ""));
  const declaration = writeTempFile("agent/fieldbook.yaml", "title: A\nservices:\n  web:\nfiles: [web.yaml]");
  const { out } = await runFieldbook("ready", "--folder", dirname(declaration), "--json");
  expect(out).toContain("a DaemonSet runs one pod per node");
});

it("drafts from a rendered file over 1 MB", async () => {
  const definition = object("CustomResourceDefinition", `description: ${"a".repeat(1_100_000)}`);
  expect(await check({ "all.yaml": `${definition}---\n${good}` })).toBe("passed passed passed");
});
