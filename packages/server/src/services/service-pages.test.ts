import type { Hono } from "hono";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { localUser } from "../accounts/actor.ts";
import type { Store } from "../data/store.ts";
import { createDiscussion } from "../discussion.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { openServices } from "./open-services.ts";
import { createServicesFeature } from "./services-feature.ts";
import { makeServiceDirs, formatRecord } from "./services.fixture.ts";
import type { ServiceDirs } from "./services.fixture.ts";

const origin = "http://localhost:4321";
let dirs: ServiceDirs;
let store: Store;
let app: Hono;

beforeEach(async () => {
  dirs = makeServiceDirs();
  store = await openFieldbookStore({ dataDir: join(dirs.root, "data") });
  app = createDiscussion({
    store,
    identify: async () => localUser,
    localOnly: true,
    services: createServicesFeature(openServices(dirs.dir, dirs.site, store), store),
  });
});

afterEach(async () => {
  await store.close();
  rmSync(dirs.root, { recursive: true });
});

const get = async (path: string): Promise<string> => (await app.request(origin + path)).text();
const post = async (path: string, form: Record<string, string>): Promise<Response> =>
  app.request(origin + path, { method: "POST", body: new URLSearchParams(form), headers: { Origin: origin } });

describe("the service pages", () => {
  it("list services and show each through three lenses, without a percentage", async () => {
    const list = await get("/services/");
    expect(list).toMatch(/Ours[^]*shop[^]*unknown[^]*3 unknown · team-shop[^]*Restore a backup\./);
    const page = await get("/services/shop/?lens=executive");
    expect(page).toContain('data-shown="executive"');
    expect(page).toContain('<a href="/operate/ducks/#claim-some-claim">');
    expect(page).toMatch(/- \[ \] shop: Restore a backup\. \(team-shop, at the next review\) Evidence: the log\./);
    expect(page).toMatch(/Ask<\/span> <strong>When\?/);
    expect(list + page).not.toContain("%");
    expect((await app.request(`${origin}/services/none/`)).status).toBe(404);
  });

  it("escape user text and link only to web URLs", async () => {
    const evil = "<img src=x onerror=alert(1)>";
    dirs.put("fieldbook.yaml", `title: "${evil}"\nservices:\n  shop: { owner: "${evil}" }\n`);
    dirs.put(
      "records.jsonl",
      formatRecord("backup-restored", { note: evil, result: "failed", link: "javascript:alert(1)" }),
    );
    const pages = (await get("/services/")) + (await get("/services/shop/")) + (await get("/services/shop/review/"));
    expect(pages).not.toContain("<img");
    expect(pages).not.toContain('href="javascript');
    expect(pages).toContain("&lt;img src=x onerror=alert(1)&gt;");
  });

  it("list skipped files without revealing the directory", async () => {
    dirs.put("<b>records.tsv", "service\titem\n");
    for (const path of ["/services/", "/services/shop/"]) {
      const page = await get(path);
      expect(page).toMatch(/1 warning about skipped files[^]*<li>&lt;b&gt;records\.tsv \w+/);
      expect(page).not.toContain(dirs.root);
    }
  });

  it("strip invalid XML characters from the feed", async () => {
    const at = new Date(Date.now() - 80 * 86_400_000).toISOString();
    dirs.put("records.jsonl", formatRecord("backup-restored", { at, note: "4 tables\ufffe\uffff" }));
    expect(await get("/feeds/services.atom")).toContain(": 4 tables; Ada, ");
  });

  it("return the draft review after a sign-out", async () => {
    const services = createServicesFeature(openServices(dirs.dir, dirs.site, store), store);
    const signedOut = createDiscussion({ store, identify: async () => undefined, localOnly: false, services });
    const body = new URLSearchParams({ "result.backup-restored": "passed", "note.backup-restored": "9 minutes" });
    const response = await signedOut.request(`${origin}/services/shop/review/`, { method: "POST", body });
    expect(response.status).toBe(401);
    expect(await response.text()).toMatch(/name="note\.backup-restored" value="9 minutes"[^]*Resubmit/);
  });

  it("don't sign a review that another user filled in", async () => {
    expect(await get("/services/shop/review/")).toContain('name="author" value="local"');
    const form = { author: "ada", name: "Ada", "result.alerts-raised": "passed" };
    expect((await post("/services/shop/review/", form)).status).toBe(403);
    expect(await get("/services/reviews.jsonl")).toBe("");
  });

  it("show a review's note as it was typed", async () => {
    const form = { name: "Ada", "result.release-undone": "failed", "note.release-undone": "kubectl rollout undo hung" };
    await post("/services/shop/review/", form);
    for (const path of ["/services/shop/", "/services/shop/review/"])
      expect(await get(path)).toContain("kubectl rollout undo hung; Ada");
  });

  it("preserve a review's input after an error, and produce a record to commit", async () => {
    const form = {
      key: "a",
      name: "Ada",
      "result.backup-restored": "waived",
      "note.backup-restored": 'a "new" store',
      "result.alerts-raised": "passed",
    };
    const rejected = await post("/services/shop/review/", form);
    expect(rejected.status).toBe(400);
    const errorPage = await rejected.text();
    expect(errorPage).toContain("1 item needs fixing");
    expect(errorPage).toContain("Enter the last day");
    expect(errorPage).toContain('value="a &quot;new&quot; store"');
    expect(errorPage).toMatch(/name="result\.alerts-raised" value="passed" checked/);

    const signed = await post("/services/shop/review/", { ...form, "until.backup-restored": "2099-01-31" });
    expect(signed.status).toBe(303);
    const reviewPage = await get(signed.headers.get("Location") ?? "");
    expect(reviewPage).toContain("waived until 2099-01-31");
    expect((await get("/services/shop/")).match(/reviews\/[0-9a-f-]{36}\//g)).toHaveLength(1);
    const lines = await get("/services/reviews.jsonl");
    expect(lines.trim().split("\n")).toHaveLength(2);
    const before = await get("/api/v1/services");
    dirs.put("reviews.jsonl", lines);
    expect(await get("/api/v1/services")).toBe(before);
  });
});
