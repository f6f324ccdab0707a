import { readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { runFieldbook, useTempDir } from "../../fieldbook.fixture.ts";

const example = fileURLToPath(new URL("../../../../../editions/beacon-wireless/readiness", import.meta.url));

const runReady = (...args: readonly string[]) => runFieldbook("ready", ...args);

describe("fieldbook ready", () => {
  const baseArgs = ["--folder", example, "--today", "2026-12-22"];

  it("lists what's missing, and exits 1 if anything failed or expired", async () => {
    const { code, out } = await runReady(...baseArgs);
    expect(code).toBe(1);
    expect(out).toContain("Failed: there are failed or expired items in payments, telemetry.");
    expect(out).toMatch(/expired +backup-was-restored +the evidence from 2026-08-19 was valid until 2026-11-19/);
    expect(out).toMatch(/failed +pages-were-raised +no alerting rule has this service/);
    expect(out).not.toContain("%");
  });

  it("explains one service with its claims and exits 2 if an item is unknown", async () => {
    const { code, out } = await runReady("firmware", "--explain", ...baseArgs);
    expect(code).toBe(2);
    expect(out).toContain("fieldbook verify an-untried-backup-is-not-there");
    expect(out).toMatch(/ read +.+: (?:https:|fieldbook docs )/);
    expect(out).toContain('{"service":"firmware","item":"recovery-was-tested","result":"passed"');
    expect(out).not.toContain("payments");
  });

  it("exits 2 if there's nothing to read or no such service", async () => {
    expect(await runReady("--folder", tmpdir())).toMatchObject({
      code: 2,
      err: expect.stringContaining("ready init") as string,
    });
    expect(await runReady("shop", ...baseArgs)).toMatchObject({
      code: 2,
      err: expect.stringContaining("Choose one of: config") as string,
    });
  });
});

describe("an alert that only seems dead from its metrics' names", () => {
  const { dir, writeTempFile } = useTempDir();

  it("leaves its item unknown, despite a sign-off", async () => {
    const rule = { alert: "Invalid", expr: "rate(errors[5m]) / rate(requests[5m]) > 2", labels: { service: "shop" } };
    writeTempFile("rules.yaml", JSON.stringify({ groups: [{ name: "shop", rules: [rule] }] }));
    writeTempFile("fieldbook.yaml", "title: Shop\nfiles: [rules.yaml]\nservices:\n  shop: {}\n");
    const signOff = { service: "shop", item: "pages-were-raised", result: "passed", at: "2026-12-01", by: "Shop" };
    writeTempFile("records.jsonl", JSON.stringify(signOff));
    const { code, out } = await runReady("--folder", dir, "--today", "2026-12-22");
    expect([code, out]).toEqual([2, expect.stringMatching(/unknown +pages-were-raised .* Invalid may never fire/)]);
  });
});

describe("fieldbook ready init", () => {
  const { dir: repository, writeTempFile } = useTempDir();
  const manifest = (kind: string, name: string): string =>
    `apiVersion: apps/v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n`;

  it("generates a usable fieldbook.yaml from manifests, alerting rules, and CODEOWNERS", async () => {
    writeTempFile("orders/deploy.yaml", manifest("StatefulSet", "orders"));
    writeTempFile("web/deploy.yaml", manifest("Deployment", "web"));
    writeTempFile("web/template.yaml", "apiVersion: apps/v1\n{{ if .Values.on }}\nkind: [\n");
    writeTempFile(
      "alerts.yaml",
      'groups:\n  - rules:\n      - { alert: Slow, expr: "up == 0", labels: { service: web } }\n',
    );
    writeTempFile("CODEOWNERS", "* @example/everyone\n/orders/ @example/team-orders # theirs\n");
    const init = await runReady("init", repository);
    expect(init).toMatchObject({ code: 0, err: "" });
    expect(init.out).toContain("web/template.yaml isn't valid YAML");
    const { code, out } = await runReady("--folder", join(repository, "fieldbook"));
    expect(code).toBe(1);
    expect(out).toMatch(/^orders \(team-orders\): 1 failed/m);
    expect(out).toMatch(/^web \(everyone\): \d+ unknown, 1 passed/m);
  });

  it("doesn't overwrite an existing fieldbook.yaml", async () => {
    writeTempFile("fieldbook/fieldbook.yaml", "title: Mine\n");
    expect(await runReady("init", repository)).toMatchObject({
      code: 2,
      err: expect.stringContaining("already exists. Edit it, or use --output") as string,
    });
    expect(readFileSync(join(repository, "fieldbook/fieldbook.yaml"), "utf8")).toBe("title: Mine\n");
  });
});

describe("a new repository", () => {
  const { dir, writeTempFile } = useTempDir();

  it("reports a drafted service's results as JSON", async () => {
    const spec = "{ replicas: 2, selector: {}, template: { spec: { containers: [{ name: web, image: web }] } } }";
    writeTempFile("json/web.yaml", `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: web }\nspec: ${spec}`);
    await runFieldbook("ready", "init", join(dir, "json"));
    const { out } = await runFieldbook("ready", "web", "--folder", join(dir, "json/fieldbook"), "--json");
    const { services } = JSON.parse(out) as { services: { results: { item: string; result: string }[] }[] };
    const results = Object.fromEntries(services[0]!.results.map(({ item, result }) => [item, result]));
    expect(results).toMatchObject({ "memory-is-limited": "failed", "one-copy-can-go": "passed" });
  });
});
