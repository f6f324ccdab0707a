import { expect, it } from "vitest";
import type { ComposeOptions } from "./compose-calls.ts";
import { importGraph } from "./import-graph.ts";

const importWeb = (settings: string, others: string, options?: ComposeOptions) =>
  importGraph(`services: { web: { ports: ["80"], ${settings} }, ${others} }`, "compose.yaml", options);

it.each([
  ["entrypoint: /dump.sh, depends_on: [db]", "", 1],
  ["command: [/bin/sh, -c, mysqldump -h db]", "", 1],
  ["entrypoint: /replica.sh, depends_on: [db]", "environment: [READ_HOST=extra]", 2],
  ["entrypoint: /replica.sh, depends_on: [db], expose: [3306]", "", 2],
  ["command: --read-only, depends_on: [db]", "", 2],
  ["entrypoint: /start.sh", "", 2],
])("tells a script from a database with %s and a client with '%s'", (extra, web, databases) => {
  const { text, omitted } = importWeb(web, `db: { image: mysql }, extra: { image: mysql, ${extra} }`);
  expect(text.match(/database: true/g)).toHaveLength(databases);
  expect(omitted.some((note) => /^Scripts.*: extra/.test(note))).toBe(databases === 1);
});

it("leaves an origin unknown, because it may be a backend or a client", () => {
  const settings = 'environment: ["API_ORIGIN=http://api:80"]';
  const api = "api: { build: . }";
  expect(importWeb(settings, api, { dependsOn: true }).text).toContain("# - call: api");
  expect(importWeb(`${settings}, depends_on: [api]`, api, { dependsOn: true }).text).toContain("to: api");
  expect(importWeb(settings.replace("API", "CORS"), api).text).not.toContain("call: api");
});

it("lists the hosts that are defined elsewhere, without credentials or telemetry", () => {
  const environment = JSON.stringify({
    ORDERS: "jdbc:postgresql://ann:secret@orders-db:5432/orders",
    MAIL: "smtp://ann:12/secret@mail",
    KEY: "abc//secret",
    API: "http://api",
    SELF: "http://localhost:80",
    OTEL_ENDPOINT: "http://collector:4318",
  });
  const { omitted } = importWeb(`environment: ${environment}`, "api: { build: . }");
  expect(omitted).toEqual(["URLs of hosts that aren't in this file: web → orders-db."]);
});
