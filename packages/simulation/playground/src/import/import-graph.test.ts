import { keyedRandom } from "@fieldbook/kernel";
import { readServiceGraph, simulateGraph } from "@fieldbook/load";
import { describe, expect, it } from "vitest";
import { listCallSites } from "../topology.ts";
import type { ComposeOptions } from "./compose-calls.ts";
import { importGraph } from "./import-graph.ts";

const compose = `
x-defaults: &defaults
  restart: always
  deploy: { replicas: "\${WEB_REPLICAS:-3}" }
services:
  edge: { image: "nginx:1.27", ports: ["80:80"], depends_on: [web, admin] }
  web:
    <<: *defaults
    environment:
      DATABASE_URL: postgres://app:secret@main-db:5432/app
      CACHE_HOST: \${CACHE_HOST:-sessions}
      DATABASE_NAME: worker
    depends_on:
      migrate: { condition: service_completed_successfully }
      broker: { condition: service_started }
  admin: { links: ["store:db"], environment: [API=http://web:8000], env_file: .env }
  store: { image: "postgres:17", container_name: main-db }
  sessions: { image: redis }
  broker: { image: rabbitmq }
  worker: { depends_on: [broker, store] }
  migrate: { depends_on: [store] }
  metrics: { image: prometheuscommunity/postgres-exporter, ports: ["9187"] }
  debug: { profiles: [debug], ports: ["1"] }
`;

const listCalls = (text: string): string[] =>
  listCallSites(readServiceGraph(text, "graph.yaml")).map(({ from, call }) => `${from} > ${call.to}`);

const importServices = (services: string, options?: ComposeOptions) =>
  importGraph(`services: { ${services} }`, "compose.yaml", options);

const uncomment = (text: string): string => text.replaceAll(/^( +)# - /gm, "$1- ");

describe("importing a Compose file", () => {
  const { text, omitted } = importGraph(compose, "compose.yaml");

  it("only writes the calls that have an address, and accounts for the rest", () => {
    expect(listCalls(text)).toEqual(["users > edge", "web > store", "web > sessions", "admin > web"]);
    expect(text).toContain(
      "12 possible calls: 3 with an address, 2 to or from a container that's left out, 2 to a message broker, 1 with a name that may not be a host, 4 with only a startup order.",
    );
  });

  it("takes depends_on and links as calls if the user says so", () => {
    const stated = listCalls(importGraph(compose, "compose.yaml", { dependsOn: true }).text);
    expect(stated.filter((call) => !listCalls(text).includes(call)).toSorted()).toEqual([
      "admin > store",
      "edge > admin",
      "edge > web",
      "worker > store",
    ]);
  });

  it("marks guesses and copies no secrets", () => {
    expect(text).toMatch(/instances: 3\n +concurrency: \d+ # guessed/);
    expect(text).not.toContain("secret");
  });

  it("lists everything it left out", () => {
    expect(omitted.map((note) => note.split(": ")[1])).toEqual([
      "metrics.",
      "debug.",
      "migrate.",
      "env_file in admin.",
    ]);
  });

  it("suggests a proxy's routes as a step that serves nobody when they're all down", () => {
    const imported = importServices(
      "edge: { image: nginx, ports: [80], depends_on: [shop, blog] }, shop: {}, blog: {}",
    );
    const incidents = "incidents: [{ down: shop, at: 0 s, for: 1 min }, { down: blog, at: 0 s, for: 1 min }]";
    const graph = readServiceGraph(uncomment(imported.text).replace("5 min", "5 s") + incidents, "graph.yaml");
    expect(simulateGraph(graph, 1).sources["users"]!.totals.successes).toBe(0);
  });

  it("doesn't take a built service for a cache, or a user name for a host", () => {
    const imported = importServices(`
      web: { build: ., ports: [80], environment: [PRICES_URL=http://price-cache:8080, SECURITY_USER_NAME=admin] },
      price-cache: { build: ., environment: [PGHOST=db] }, admin: { build: . }, db: { image: postgres }`);
    expect(listCalls(imported.text)).toEqual(["users > web", "web > price-cache", "price-cache > db"]);
  });

  it.each([
    "environment: { POSTGRES_SEEDS: db }",
    'environment: ["PEERS=other;db"]',
    `environment: { CONFIG: '{"store":"db"}' }`,
    "command: serve -h db",
    "entrypoint: [wait-for, db]",
  ])("writes a possible call for a name in %s", (setting) => {
    const services = `api: { ports: [80], ${setting} }, db: { image: postgres }`;
    const imported = importServices(services);
    expect(listCalls(imported.text)).toEqual(["users > api"]);
    expect(listCalls(uncomment(imported.text))).toEqual(["users > api", "api > db"]);
    const stated = importServices(services.replace("ports", "depends_on: [db], ports"), { dependsOn: true });
    expect(listCalls(stated.text)).toContain("api > db");
  });

  it("doesn't pick a consumer by its name", () => {
    const imported = importServices(`
      gateway: { ports: [80], environment: [URL=http://consumer-service] },
      consumer-service: { environment: [BROKER=kafka:9092] }, kafka: { image: apache/kafka }`);
    expect(listCalls(imported.text)).toEqual(["users > gateway", "gateway > consumer-service"]);
    expect(imported.unknown!.at(-1)).toMatch(/who publishes to or consumes.*: kafka\.$/);
    expect(imported.text).toContain("# - call: { to: consumer-service, async: true }");
  });

  it.each([
    "wiki: {}, wiki-housekeeping: { depends_on: [wiki] }",
    "wiki: { ports: [1] }, frontend: { ports: [2] }",
    "wiki: { ports: [1], environment: [URL=//b] }, b: { ports: [2], environment: [URL=//wiki] }",
  ])("lists the entry point as unknown until it's stated, in %s", (services) => {
    const imported = importServices(services);
    expect(listCalls(imported.text)[0]).toBe("users > unknown-entry");
    expect(imported.unknown![0]).toContain("which service users call");
    expect(listCalls(importServices(services, { entries: ["wiki"] }).text)[0]).toBe("users > wiki");
    expect(() => importServices(services, { entries: ["wikki"] })).toThrow('"wikki" isn\'t in the graph');
  });

  it.each(["config-server", "consul", "registry"])("keeps every service, and doesn't send requests to %s", (name) => {
    const imported = importServices(
      `${name}: { ports: [1] }, gateway: { ports: [2], environment: [URL=http://${name}:1] }`,
    );
    expect(listCalls(imported.text)).toEqual(["users > gateway"]);
    expect(imported.text).toContain("2 containers: 1 for config or discovery, 1 on the request path");
  });

  it("follows a proxy's labels", () => {
    const imported = importServices(`edge: { image: traefik, ports: [1] },
      api: { ports: [2], depends_on: [edge], labels: [traefik.enable=true] }, b: { labels: { traefik.enable: false } }`);
    expect(listCalls(imported.text)).toEqual(["users > edge", "edge > api"]);
  });

  it("doesn't treat a telemetry address as a call", () => {
    const imported = importServices("web: { ports: [1], environment: [TRACING_HOST=sink] }, sink: {}");
    expect(listCalls(imported.text)).toEqual(["users > web"]);
  });

  it("breaks cycles", () => {
    const imported = importServices("b: { links: [a] }, a: { ports: [80], links: [b] }", { dependsOn: true });
    expect(listCalls(imported.text)).toEqual(["users > a", "a > b"]);
    expect(imported.omitted).toEqual(["Calls that would form a cycle: b → a."]);
  });

  it("ignores line endings", () => {
    expect(importGraph(compose.replaceAll("\n", "\r\n"), "compose.yaml").text).toBe(text);
  });
});

describe("importGraph", () => {
  const graph = `sources: { users: { arrivals: poisson 5/s, calls: api } },
    services: { api: { instances: 1, concurrency: 1, steps: [{ work: 1 ms }] } }`;

  it("returns a service graph unchanged", () => {
    const text = `{ name: Mine, duration: 1 min, ${graph} } # comment`;
    expect(importGraph(text, "mine.yaml")).toMatchObject({ format: "graph", text });
  });

  it("turns a drill's faults into incidents", () => {
    const drill = `drill: Down\ngraph: { ${graph} }\nfaults: { crash: { down: api, at: 1 min, for: 1 min } }`;
    const { incidents } = readServiceGraph(importGraph(drill, "a.drill.yaml").text, "graph.yaml");
    expect(incidents).toMatchObject([{ kind: "down", service: "api" }]);
  });

  it.each([
    ["", "no services or spans"],
    ['[{"traceId": "a", "id": "a", "localEndpoint": {}}]', "a Zipkin trace, which isn't supported"],
    ['{"resourceMetrics": [{"scopeMetrics": []}]}', "an OTLP metrics export"],
    ["apiVersion: v1\nkind: Service", "Kubernetes manifest"],
    ["just text", "no services or spans"],
    ['{"data": [], "total": 0}', "no services or spans"],
    ['{"resourceSpans": [null, 1, {"scopeSpans": [{"spans": [[]]}]}]}', "no usable trace"],
    ["s\0e\0r\0", "isn't UTF-8 text"],
    ['{"resourceSpans": [', "isn't valid JSON"],
    ['{"resourceSpans": []}\n\n{"resourceSp', "Line 3 isn't valid JSON"],
    ["services:\n  a: [\n  b: 1", "line 3"],
    ["services: *missing", "Check its anchors"],
    ["services: { a: {} }\n---\nservices: { b: {} }", "several YAML documents"],
    ["services: { db: { image: mysql } }", "Add the service that users call"],
    ["services: { a: { scale: 2.5 } }", "services.a has 2.5 replicas"],
    ["drill: Down\ngraph: shop.yaml", "Open that file instead"],
  ])("rejects %j", (content, message) => {
    expect(() => importGraph(content, "input")).toThrow(message);
    expect(() => importGraph(content, "input")).toThrow("Can't import input.");
  });
});

it("puts every container in the graph or gives a reason", () => {
  const images = ["shop", "shop", "nginx", "postgres", "consul", "grafana", "rabbitmq"];
  for (let seed = 0; seed < 20; seed += 1) {
    const random = keyedRandom(seed);
    const lines = Array.from(
      { length: 8 },
      (_, index) =>
        `  s${index}: { image: ${images[random.below(7, 0, index)]!}, depends_on: [s${random.below(8, 1, index)}] }`,
    );
    const { text, input } = importGraph(["services:", "  web: { ports: [80] }", ...lines].join("\n"), "a");
    const omitted = input![0]!.entries.reduce((sum, { status, count }) => sum + (status === "omitted" ? count : 0), 0);
    expect(Object.keys(readServiceGraph(text, "graph.yaml").services).length + omitted).toBe(9);
  }
});
