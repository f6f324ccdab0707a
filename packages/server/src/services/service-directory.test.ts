import { rmSync } from "node:fs";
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

  it("isn't ready while a line can't be read", async () => {
    const drops = ["backup-restored", "release-undone", "alerts-raised"].map((id) => `{ drop: ${id}, why: none }`);
    dirs.put("fieldbook.yaml", `title: Ours\nservices:\n  shop: { owner: a }\nitems: [${drops.join()}]`);
    expect((await readShop()).standing).toBe("ready");
    dirs.put("records.jsonl", '{"service":"shop","result":"failed"');
    expect((await readShop()).standing).toBe("unknown");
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
