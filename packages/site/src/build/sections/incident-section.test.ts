import { useResultStore } from "@fieldbook/content/browser";
import type { Incident, ResultStore } from "@fieldbook/content/browser";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { getResultsPath, openIncidentResults } from "../builder/previous-build.ts";
import { StoredResults } from "../result-store/stored-results.ts";
import { findIncidentProblem, renderIncident } from "./incident-section.ts";

const text = `name: Shop
duration: 30 s
sources:
  users: { arrivals: poisson 2/s, calls: { to: shop, timeout: 2 s } }
services:
  shop: { instances: 1, concurrency: 4, steps: [{ work: 10 ms }] }
incidents:
  - { traffic: users, factor: 3, at: 5 s, for: 5 s, description: The <sale> email goes out }
  - { errors: shop, share: 50%, at: 20 s, for: 5 s }
`;

it.each(["page", "paper"] as const)("names each incident in its author's words (%s)", (medium) => {
  const graph = { path: "shop.yaml", text };
  const location = { path: "outage.md", line: 7 };
  const html = renderIncident(
    { type: "incident", graph, fault: undefined, fix: undefined, location, children: [] },
    medium,
  );
  expect(html).toContain(
    "incident 1 (The &lt;sale&gt; email goes out) at 5 s, incident 2 (errors) at 20 s, in a run of 30 s.",
  );
});

it("reuses a build's simulation when the directive moves, but not when the incident changes", () => {
  const site = mkdtempSync(join(tmpdir(), "fieldbook-incidents-"));
  onTestFinished(() => {
    useResultStore(undefined);
    rmSync(site, { recursive: true });
  });
  const at = (line: number, changes: Partial<Incident> = {}): Incident => ({
    type: "incident",
    graph: { path: "shop.yaml", text },
    fault: undefined,
    fix: "services.shop.instances=2",
    location: { path: "outage.md", line },
    children: [],
    ...changes,
  });
  const build = new StoredResults({ next: join(site, getResultsPath()) });
  useResultStore(build);
  const html = renderIncident(at(7), "page");
  findIncidentProblem(at(7, { fault: "flood" }));
  build.save();

  const stored = openIncidentResults(site);
  let runs = 0;
  const reuse: ResultStore["reuse"] = (group, inputs, compute) =>
    stored.reuse(group, inputs, () => {
      runs += 1;
      return compute();
    });
  useResultStore({ reuse });
  expect(renderIncident(at(9), "page")).toBe(html.replaceAll('name="incident-7"', 'name="incident-9"'));
  expect(findIncidentProblem(at(9, { fault: "flood" }))?.message).toMatch(/^outage\.md:9.*has no fault "flood"/);
  expect(runs).toBe(0);
  const graph = { path: "shop.yaml", text: text.replace("2/s", "3/s") };
  for (const change of [{ graph }, { fix: undefined }, { fault: "incident:2" }]) renderIncident(at(9, change), "page");
  expect(runs).toBe(3);
});
