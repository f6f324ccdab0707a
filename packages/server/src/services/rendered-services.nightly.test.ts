import { describeMissingTool } from "@fieldbook/test-servers";
import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { readPublishedChecklist } from "./published-checklist.ts";
import { ServiceDirectory } from "./service-directory.ts";
import { makeServiceDirs } from "./services.fixture.ts";

const missing = describeMissingTool(["helm", "kustomize"]);
const manifest = (count: string): string =>
  `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: shop }\nspec: { replicas: ${count}, selector: {} }`;

describe.skipIf(missing !== undefined)(`a services directory ${missing ?? ""}`, () => {
  it.each([
    ["kustomization.yaml", "patch.yaml", manifest("1"), "failed"],
    ["Chart.yaml", "values.yaml", "count: 1 # fewer", "unknown"],
    ["Chart.yaml", "values-production.yaml", "count: 1", "failed"],
  ])("that lists %s picks up a change to %s", async (listed, file, text, result) => {
    const dirs = makeServiceDirs();
    onTestFinished(() => rmSync(dirs.root, { recursive: true }));
    const item = "{ add: replicas, description: Two replicas., evidence: A manifest., shownBy: copies }";
    mkdirSync(join(dirs.dir, "a/b/templates"), { recursive: true });
    dirs.put("fieldbook.yaml", `title: Ours\nservices:\n  shop:\nfiles: [a/b/${listed}]\nitems: [${item}]`);
    dirs.put("a/b/kustomization.yaml", "resources: [shop.yaml]\npatches: [{ path: patch.yaml }]");
    dirs.put("a/b/shop.yaml", manifest("1"));
    dirs.put("a/b/patch.yaml", manifest("2"));
    dirs.put("a/b/Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0");
    dirs.put("a/b/values.yaml", "count: 2");
    dirs.put("a/b/templates/shop.yaml", manifest("{{ .Values.count }}"));
    const services = new ServiceDirectory(dirs.dir, readPublishedChecklist(dirs.site), () => 0);
    const read = () => services.read({ fingerprint: "", read: async () => "" });
    const first = await read();
    expect(first.services[0]!.findings.at(-1)!.result).toBe("passed");
    // The first poll doesn't know the listed files yet, so the second one rereads them anyway.
    await expect.poll(async () => (await read()) === first, { timeout: 60_000 }).toBe(false);
    dirs.put(`a/b/${file}`, text);
    await expect
      .poll(async () => (await read()).services[0]!.findings.at(-1)!.result, { timeout: 60_000 })
      .toBe(result);
  });
});
