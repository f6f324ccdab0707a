import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { readDeclaration } from "./declaration.ts";
import { readFacts } from "./facts.ts";
import { checkServices } from "./check-services.ts";
import { msPerDay, parseTimestamp } from "../input/timestamp.ts";
import { handbook, items } from "./operate.fixture.ts";
import { readRecords } from "./records.ts";

const yaml = "title: Ours\nservices:\n  shop:\n    has: [data, certificates]\n";
const buildCatalog = (owner: string): string =>
  `apiVersion: backstage.io/v1alpha1\nkind: Component\nmetadata:\n  name: shop\nspec:\n  owner: ${owner}\n`;
const buildRules = (service: string): string =>
  `groups:\n  - rules:\n      - alert: Slow\n        expr: errors{service="${service}"} > 1\n`;

/** Returns each item's result as "failed: reason". */
function check(
  records: readonly object[],
  { day = "2026-12-22", files = [] as readonly string[], declaration = yaml } = {},
): Readonly<Record<string, string>> {
  const declared = readDeclaration(declaration, "fieldbook.yaml", items, handbook);
  const parsed = files.map((text, index) => readFacts(text, `file-${index}.yaml`));
  const known = { services: ["shop"], items: items.map(({ id }) => id), today: undefined };
  const evidence = {
    facts: parsed.flatMap(({ facts }) => facts),
    coveredKinds: new Set(parsed.flatMap(({ coveredKinds }) => [...coveredKinds])),
    records: readRecords(
      records.map((record) => JSON.stringify({ service: "shop", ...record })).join("\n"),
      "r.jsonl",
      known,
    ),
  };
  const [shop] = checkServices(declared, evidence, parseTimestamp(day)!);
  return Object.fromEntries(shop!.findings.map(({ item, result, message }) => [item.id, `${result}: ${message}`]));
}

const restored = { item: "backup-restored", result: "passed", at: "2026-10-01", by: "Storage" };

describe("a sign-off", () => {
  it("is valid for the item's number of days, including the last", () => {
    expect(check([restored], { day: "2027-01-01" })["backup-restored"]).toBe("passed: Storage, 2026-10-01");
    expect(check([restored], { day: "2027-01-02" })["backup-restored"]).toMatch(/^expired: .* valid until 2027-01-01$/);
  });

  it("is ordered by time rather than line, and doesn't count before its date", () => {
    const failed = { ...restored, result: "failed", at: "2026-11-01" };
    expect(check([restored, failed])["backup-restored"]).toMatch(/^failed/);
    expect(check([failed, restored])["backup-restored"]).toMatch(/^failed/);
    expect(check([failed, restored], { day: "2026-10-31" })["backup-restored"]).toMatch(/^passed/);
    expect(check([failed, restored], { day: "2026-11-01" })["backup-restored"]).toMatch(/^failed/);
  });

  it("gives the same results in any line order", () => {
    const record = fc.record({
      item: fc.constantFrom("backup-restored", "alerts-raised"),
      result: fc.constantFrom("passed", "failed"),
      at: fc.integer({ min: 0, max: 300 }).map((day) => new Date(Date.UTC(2026, 0, 1) + day * msPerDay).toISOString()),
      by: fc.constant("Storage"),
    });
    const uniqueRecords = fc.uniqueArray(record, { selector: ({ at }) => at, maxLength: 8 });
    fc.assert(
      fc.property(uniqueRecords, (records) => {
        expect(check(records.toReversed())).toEqual(check(records));
      }),
      { seed: 7, numRuns: 50 },
    );
  });
});

describe("a waiver", () => {
  const waiver = { item: "backup-restored", waived: "new store", until: "2026-12-22", by: "Storage" };

  it("applies through its last day, and then shows as expired", () => {
    expect(check([waiver])["backup-restored"]).toBe("waived: new store; Storage, until 2026-12-22");
    expect(check([waiver], { day: "2026-12-23" })["backup-restored"]).toMatch(
      /^expired: the waiver expired on 2026-12-22/,
    );
  });

  it("doesn't hide a pass", () => {
    expect(check([waiver, restored])["backup-restored"]).toMatch(/^passed/);
  });
});

describe("files", () => {
  it("name one owner in any spelling, or report two with their lines", () => {
    const declaration = `${yaml}    owner: "@example/Team-Shop"\n`;
    expect(check([], { declaration, files: [buildCatalog("group:default/team-shop")] })["one-owner"]).toBe(
      "passed: team-shop owns it",
    );
    expect(check([], { declaration, files: [buildCatalog("team-web")] })["one-owner"]).toBe(
      "failed: it has 2 owners: team-shop (fieldbook.yaml:5) and team-web (file-0.yaml:6); name only one",
    );
  });

  it("must contain an alert for a sign-off to count", () => {
    const signOff = { item: "alerts-raised", result: "passed", at: "2026-12-01", by: "Web" };
    expect(check([signOff], { files: [buildRules("shop")] })["alerts-raised"]).toMatch(/^passed/);
    expect(check([], { files: [buildRules("other")] })["alerts-raised"]).toBe(
      "unknown: no alerting rule names this service; 1 doesn't match any listed service, such as Slow",
    );
    expect(check([signOff])["alerts-raised"]).toMatch(/^unknown: no file has an alerting rule; the sign-off doesn't/);
    const twoServices = `${yaml}  orders:\n`;
    expect(check([signOff], { files: [buildRules("orders")], declaration: twoServices })["alerts-raised"]).toBe(
      'failed: no alerting rule has this service in its "service" label',
    );
    expect(check([], { files: [buildRules("shop")] })["alerts-raised"]).toMatch(/^unknown/);
  });

  it.each([
    'errors{job=~"shop|orders"}',
    'errors{job="prod/shop"}',
    'errors{service_name="shop"}',
    'errors{destination_service_name="shop"}',
    'errors{destination_service="shop.prod.svc.cluster.local"}',
    'errors{exported_service="Shop"}',
    'errors{pod=~".+",app_kubernetes_io_name="shop"}',
    "sum by (service) (errors)",
  ])("match an alert by common labels: %s", (selector) => {
    const file = `groups: [{ rules: [{ alert: Slow, expr: '${selector} > 1' }] }]`;
    expect(check([], { files: [file] })["alerts-raised"]).toBe("unknown: no evidence is recorded; alerting rule Slow");
  });

  it("can contain Grafana alerts and recorded error ratios", () => {
    const grafana = `apiVersion: 1
groups: [{ rules: [{ title: Slow, data: [{ model: { expr: 'errors{service_name="shop"}' } }] }] }]`;
    expect(check([], { files: [grafana] })["alerts-raised"]).toContain("alerting rule Slow");
    const recorded = `groups: [{ rules: [
      { record: slow, expr: '1 - sum(rate(lat_bucket{le="1",job="shop"}[1h])) / sum(rate(lat_count{job="shop"}[1h]))' },
      { alert: Slow, expr: 'slow > 14.4 * 0.1' }] }]`;
    expect(check([], { files: [recorded] })["alerts-raised"]).toMatch(/^failed: alerting rule Slow can never fire/);
  });

  it("show whether an alert can fire, and its threshold", () => {
    const signOff = { item: "alerts-raised", result: "passed", at: "2026-12-01", by: "Web" };
    const buildBurnRateRules = (budget: number): string =>
      buildRules("shop").replace(
        'errors{service="shop"} > 1',
        `job:errors:ratio_rate1h{service="shop"} > 14.4 * ${budget}`,
      );
    expect(check([signOff], { files: [buildBurnRateRules(0.001)] })["alerts-raised"]).toBe(
      "passed: Web, 2026-12-01; alerting rule Slow fires above 14.4 errors per 1,000 requests over 1h (inferred from metric names)",
    );
    expect(check([signOff], { files: [buildBurnRateRules(0.1)] })["alerts-raised"]).toMatch(/^unknown/);
    expect(check([], { files: [buildBurnRateRules(0.1)] })["alerts-raised"]).toMatch(
      /^unknown: .*Slow may never fire: it requires more errors than there are requests, assuming that/,
    );
    const both = check([signOff], {
      files: [buildBurnRateRules(0.1).replace("Slow", "Dead"), buildBurnRateRules(0.001)],
    })["alerts-raised"];
    expect(both).toMatch(/^unknown: .* Dead may never fire: .*, assuming that/);
  });

  it.each([
    ['count(errors{service="shop"}) == 0', /^failed: .* can never fire: .*absent/],
    ['job:failed_operations:rate5m{service="shop"} > 5', /^passed: .* rule Gone$/],
    [
      'rate(http{service="shop",code="500"}[1h]) / ignoring (code) rate(http[1h]) > 0.01',
      /^passed: .* 10 errors .* over 1h$/,
    ],
    ['a:errors:ratio > 3 and rate(http{service="shop"}[1h]) / rate(http[1h]) > 2', /^failed: .* there are requests$/],
    ['pods{service="shop"} == 0', /^failed: .* can never fire/],
    ['count(errors{service="shop"}) == 0 # none\n or absent(errors)', /^passed/],
    ['job:errors:ratio_rate1h{service="shop"} > 1.44 # burn\n or absent(errors)', /^passed/],
  ])("show whether %j can fire", (expr, result) => {
    const signOff = { item: "alerts-raised", result: "passed", at: "2026-12-01", by: "Web" };
    const rules = [
      { record: "pods", expr: "count by (service) (up)" },
      { alert: "Gone", expr },
    ];
    expect(check([signOff], { files: [JSON.stringify({ groups: [{ rules }] })] })["alerts-raised"]).toMatch(result);
  });

  it("show the next expiration, using only the latest date for anything renewed", () => {
    const expiry = (what: string, expires: string) => ({ what, expires });
    const renewed = [expiry("domain", "2027-05-01"), expiry("key", "2027-01-05"), expiry("key", "2026-12-01")];
    expect(check(renewed)["ends-watched"]).toBe("passed: key expires on 2027-01-05");
    expect(check(renewed, { day: "2027-01-06" })["ends-watched"]).toBe("expired: key expired on 2027-01-05");
  });
});

describe("fieldbook.yaml", () => {
  it("reads the former key for a description", () => {
    const declaration = `${yaml}items:
  - { reword: one-owner, says: One team. }
  - { add: own-item, says: Ours., evidence: A day., validDays: 9 }
`;
    const read = (text: string) => readDeclaration(text, "fieldbook.yaml", items, handbook).items;
    expect(read(declaration)).toEqual(read(declaration.replaceAll("says:", "description:")));
  });

  it("drops, rewords, and adds items", () => {
    const declaration = `${yaml}items:
  - { drop: backup-restored, why: none }
  - { reword: one-owner, description: One team. }
  - { add: own-item, description: Ours., evidence: A day., validDays: 9 }
`;
    expect(Object.keys(check([], { declaration }))).toEqual(["one-owner", "alerts-raised", "ends-watched", "own-item"]);
    const declared = readDeclaration(declaration, "fieldbook.yaml", items, handbook);
    expect(declared.items[0]).toMatchObject({ description: "One team.", evidence: "The log." });
  });

  it("applies items by trait, or all of them if no traits are declared", () => {
    expect(Object.keys(check([], { declaration: "title: Ours\nservices:\n  shop: { has: [] }\n" }))).toHaveLength(2);
    expect(Object.keys(check([], { declaration: "title: Ours\nservices:\n  shop:\n" }))).toHaveLength(4);
  });

  it.each([
    ["", /fieldbook\.yaml:1: The file is empty/],
    ["title: Ours\nservices:\n  - shop\n", /:3: "services" is invalid: expected names, each followed by a colon/],
    ["title: Ours\nservices: {}\n", /:2: No services are declared/],
    [`${yaml}items:\n  - { drop: backup-restord, why: none }\n`, /:6: .* Did you mean "backup-restored"\?/],
    [`${yaml}items:\n  - { add: own-item, description: Ours., evidence: A day. }\n`, /:6: .* such as validDays/],
    [yaml.replace("[data", "[date"), /:4: .*one of data, money/],
  ])("reports the line and the fix: %s", (text, message) => {
    expect(() => readDeclaration(text, "fieldbook.yaml", items, handbook)).toThrow(message);
  });
});
