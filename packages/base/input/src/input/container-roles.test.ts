import { expect, it } from "vitest";
import { holdsData, identifyContainer } from "./container-roles.ts";

it.each([
  ["metrics", "prometheuscommunity/postgres-exporter", "tool", false],
  ["traces", "jaegertracing/all-in-one:1", "tool", false],
  ["agent", "grafana/alloy:v1", "tool", false],
  ["orders", "documentdb-local", "database", true],
  ["pizza", "grafana/quickpizza", "service", false],
  ["sql", "mcr.microsoft.com/mssql/server:2022", "database", true],
  ["kafka-consumer", "", "service", false],
  ["payment-gateway", "", "service", false],
  ["sessions", "redis:7", "cache", true],
])("identifies %s (%s) as a %s", (name, image, role, hasData) => {
  expect([identifyContainer(name, image), holdsData(image)]).toEqual([role, hasData]);
});
