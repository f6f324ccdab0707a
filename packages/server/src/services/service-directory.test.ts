import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { readPublishedChecklist } from "./published-checklist.ts";
import { ServiceDirectory } from "./service-directory.ts";
import { makeServiceDirs, formatRecord } from "./services.fixture.ts";
import type { ServiceDirs } from "./services.fixture.ts";
import { listActionItems, summarizeService, describeReadiness } from "./service-summary.ts";
import type { ServiceSummary } from "./service-summary.ts";

const now = Date.UTC(2026, 11, 22, 9);
const noReviews = { fingerprint: "", read: async () => "" };
let dirs: ServiceDirs;
let services: ServiceDirectory;
let elapsedMs = 0;

beforeEach(() => {
  dirs = makeServiceDirs();
  services = new ServiceDirectory(dirs.dir, readPublishedChecklist(dirs.site), () => now);
  vi.spyOn(performance, "now").mockImplementation(() => elapsedMs);
});

afterEach(() => {
  vi.restoreAllMocks();
  rmSync(dirs.root, { recursive: true });
});

async function readShop(signed = noReviews): Promise<ServiceSummary> {
  elapsedMs += 1_000;
  const snapshot = await services.read(signed);
  return summarizeService(snapshot.services[0]!, snapshot);
}

const listMissing = ({ missing }: ServiceSummary): readonly string[] =>
  missing.map(({ item, result }) => `${item.id}: ${result}`);

describe("a services directory", () => {
  it("picks up a changed file without a restart", async () => {
    expect(listMissing(await readShop())).toHaveLength(3);
    dirs.put("records.jsonl", formatRecord("backup-restored", {}));
    expect(listMissing(await readShop())).toEqual(["release-undone: unknown", "alerts-raised: unknown"]);
  });

  it.each([
    ["kustomization.yaml", "patch.yaml", "kind: Deployment\nmetadata: { name: shop }\nspec: { replicas: 1 }"],
    ["Chart.yaml", "values.yaml", "count: 1 # fewer"],
    ["Chart.yaml", "values-production.yaml", "count: 1"],
  ])("that lists %s picks up a change to %s", async (listed, file, text) => {
    const manifest = (count: string): string =>
      `kind: Deployment\nmetadata: { name: shop }\nspec: { replicas: ${count}, selector: {}, template: { spec: { containers: [{ image: a }] } } }`;
    const item = "{ add: replicas, description: Two replicas., evidence: A manifest., shownBy: copies }";
    mkdirSync(join(dirs.dir, "a/b/templates"), { recursive: true });
    dirs.put("fieldbook.yaml", `title: Ours\nservices:\n  shop:\nfiles: [a/b/${listed}]\nitems: [${item}]`);
    dirs.put("a/b/kustomization.yaml", "resources: [shop.yaml]\npatches: [{ path: patch.yaml }]");
    dirs.put("a/b/shop.yaml", manifest("1"));
    dirs.put("a/b/patch.yaml", manifest("2"));
    dirs.put("a/b/Chart.yaml", "name: shop");
    dirs.put("a/b/values.yaml", "count: 2");
    dirs.put("a/b/templates/shop.yaml", manifest("{{ .Values.count }}"));
    // The first poll doesn't know the listed files yet, so the second one rereads them anyway.
    await readShop();
    expect(listMissing(await readShop()).join()).not.toContain("replicas");
    dirs.put(`a/b/${file}`, text);
    expect(listMissing(await readShop()).join()).toContain("replicas");
  });

  it("lists known gaps first, then orders by impact", async () => {
    const failure = { result: "failed", note: "broken" };
    dirs.put("records.jsonl", formatRecord("alerts-raised", failure) + formatRecord("release-undone", failure));
    const summary = await readShop();
    expect(listMissing(summary)).toEqual([
      "release-undone: failed",
      "alerts-raised: failed",
      "backup-restored: unknown",
    ]);
    expect(describeReadiness(summary)).toMatch(/^shop is not ready: it could go down and stay down/);
    expect(listActionItems(summary).map(({ action, assignee, due }) => [action, assignee, due])).toEqual([
      ["Undo a release.", "team-shop", "now"],
      ["Raise an alert.", "team-shop", "now"],
      ["Restore a backup.", "team-shop", "at the next review"],
    ]);
  });

  it("reports an invalid line and uses the rest of the file", async () => {
    dirs.put("records.jsonl", `{"service":\n${formatRecord("backup-restored", {})}`);
    expect(listMissing(await readShop())).not.toContain("backup-restored: unknown");
    expect((await services.read(noReviews)).problems).toEqual([
      expect.stringMatching(/^records\.jsonl:1: This line isn't valid JSON\. /),
    ]);
  });

  it("keeps the last valid fieldbook.yaml and reports the invalid line", async () => {
    dirs.put("records.jsonl", formatRecord("backup-restored", {}));
    const before = listMissing(await readShop());
    dirs.put("fieldbook.yaml", "title: Ours\nservices:\n  - shop\n");
    expect(listMissing(await readShop())).toEqual(before);
    expect((await services.read(noReviews)).problems).toEqual([expect.stringMatching(/^fieldbook\.yaml:3: /)]);
  });

  it("serves the previous result while reading a large directory", async () => {
    const before = await readShop();
    dirs.put("records.jsonl", `{"service":\n${formatRecord("backup-restored", { note: "a".repeat(40_000) })}`);
    const snapshot = readShop();
    expect(await Promise.race([snapshot, setImmediate("answered")])).toBe("answered");
    expect((await readShop()).findings).toBe(before.findings);
    expect(listMissing(await snapshot)).toEqual(["release-undone: unknown", "alerts-raised: unknown"]);
    expect((await services.read(noReviews)).problems).toEqual([expect.stringMatching(/^records\.jsonl:1: /)]);
  });

  it("applies signed reviews immediately, newest first, and ignores removed services", async () => {
    dirs.put("records.jsonl", formatRecord("backup-restored", { result: "failed" }));
    expect(listMissing(await readShop())).toContain("backup-restored: failed");
    const lines =
      formatRecord("backup-restored", { at: "2026-12-02T10:00:00Z" }) +
      formatRecord("backup-restored", { service: "gone" });
    const signed = { fingerprint: "1", read: async () => lines };
    const snapshot = await services.read(signed);
    expect(listMissing(summarizeService(snapshot.services[0]!, snapshot))).not.toContain("backup-restored: failed");
    expect(snapshot.problems).toEqual([]);
  });
});
