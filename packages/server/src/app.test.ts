import type { Hono } from "hono";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { createApp } from "./app.ts";
import { SiteFiles } from "./site-files.ts";

const chapter = `<!doctype html><title>Chapter</title>${"<p>the same line of text</p>".repeat(200)}`;

let scratch = "";
let app: Hono;

beforeAll(() => {
  scratch = mkdtempSync(join(tmpdir(), "fieldbook-server-"));
  const site = join(scratch, "site");
  mkdirSync(join(site, "operate/ducks"), { recursive: true });
  mkdirSync(join(site, "_astro"));
  writeFileSync(join(scratch, "secret.txt"), "secret");
  writeFileSync(join(site, ".built-from"), "secret");
  mkdirSync(join(site, ".results"));
  writeFileSync(join(site, ".results/pages"), "secret");
  writeFileSync(join(site, "index.html"), "<!doctype html><title>Home</title>");
  writeFileSync(join(site, "404.html"), "<!doctype html><title>Not here</title>");
  writeFileSync(join(site, "operate/ducks/index.html"), chapter);
  mkdirSync(join(site, "c/ducks"), { recursive: true });
  writeFileSync(join(site, "c/ducks/index.html"), chapter);
  writeFileSync(join(site, "_astro/page.a1b2c3.js"), "export {};");
  writeFileSync(join(site, "index.pf_meta"), Buffer.alloc(4_096));
  writeFileSync(join(site, "demo.webm"), "0123456789");
  app = createApp(site);
});

afterAll(() => {
  rmSync(scratch, { recursive: true });
});

const get = async (path: string, headers: Record<string, string> = {}): Promise<Response> =>
  app.request(path, { headers });

const readBytes = async (response: Response): Promise<Buffer> => Buffer.from(await response.arrayBuffer());

describe("a video", () => {
  test("is allowed by the policy that it's sent with", async () => {
    const response = await get("/demo.webm");
    expect([response.status, response.headers.get("Content-Type")]).toEqual([200, "video/webm"]);
    expect(response.headers.get("Content-Security-Policy")).toContain("media-src 'self'");
    expect(await response.text()).toBe("0123456789");
  });

  test.each([
    ["bytes=0-1", 206, "bytes 0-1/10", "01"],
    ["bytes=-3", 206, "bytes 7-9/10", "789"],
    ["bytes=10-", 416, "bytes */10", ""],
  ])("responds to the range %s", async (range, ...expected) => {
    const response = await get("/demo.webm", { Range: range });
    expect([response.status, response.headers.get("Content-Range"), await response.text()]).toEqual(expected);
  });
});

describe("a page", () => {
  test("is served at its directory's URL", async () => {
    const response = await get("/operate/ducks/");
    expect(response.status).toBe(200);
    expect(response.headers.get("Content-Type")).toBe("text/html; charset=utf-8");
    expect(await response.text()).toBe(chapter);
  });

  test("redirects to add a trailing slash, preserving the query", async () => {
    const response = await get("/operate/ducks?lens=manager");
    expect(response.status).toBe(308);
    expect(response.headers.get("Location")).toBe("/operate/ducks/?lens=manager");
  });

  test("responds to HEAD with headers only", async () => {
    const response = await app.request("/", { method: "HEAD" });
    expect(response.status).toBe(200);
    expect(await response.text()).toBe("");
  });

  test("that doesn't exist gets the 404 page", async () => {
    for (const path of ["/nowhere/", "/nowhere", "/operate/", "/_astro/gone.js"]) {
      const response = await get(path);
      expect(response.status).toBe(404);
      expect(await response.text()).toContain("Not here");
      expect(response.headers.get("Cache-Control")).toBe("no-store");
    }
  });

  test("is read-only", async () => {
    const response = await app.request("/", { method: "POST" });
    expect(response.status).toBe(405);
    expect(response.headers.get("Allow")).toBe("GET, HEAD");
  });
});

describe("path traversal", () => {
  const paths = [
    "/../secret.txt",
    "/%2e%2e/secret.txt",
    "/..%2fsecret.txt",
    "/operate/..%2f..%2fsecret.txt",
    "/operate/ducks/%2e%2e/%2e%2e/%2e%2e/secret.txt",
    "/..%5csecret.txt",
    "//secret.txt",
    "/.built-from",
    "/%2ebuilt-from",
    "/.results/pages",
    "/index.html%00.js",
    "/%E0%A4%A",
  ];

  test.each(paths)("%s", async (path) => {
    const response = await app.request(new Request(`http://localhost${path}`));
    expect(response.status).toBe(404);
    expect(await response.text()).not.toContain("secret");
  });

  test("never redirects to another host", async () => {
    const response = await app.request(new Request("http://localhost//example.org/operate/ducks"));
    expect(response.status).toBe(404);
  });
});

describe("caching", () => {
  test("caches hashed files forever and revalidates pages", async () => {
    expect((await get("/_astro/page.a1b2c3.js")).headers.get("Cache-Control")).toBe(
      "public, max-age=31536000, immutable",
    );
    expect((await get("/")).headers.get("Cache-Control")).toBe("no-cache");
  });

  test("doesn't resend an unchanged file", async () => {
    const entityTag = (await get("/")).headers.get("ETag") ?? "";
    expect(entityTag).toMatch(/^"[\w-]+"$/);
    for (const header of [entityTag, `W/${entityTag}`, `"other", ${entityTag}`, "*"]) {
      const response = await get("/", { "If-None-Match": header });
      expect(response.status).toBe(304);
      expect(await response.text()).toBe("");
    }
    expect((await get("/", { "If-None-Match": '"other"' })).status).toBe(200);
  });

  test("serves a changed file without a restart", async () => {
    const file = join(scratch, "site", "changing.txt");
    writeFileSync(file, "before");
    const before = await get("/changing.txt");
    expect(await before.text()).toBe("before");
    writeFileSync(file, "afterwards");
    const after = await get("/changing.txt", { "If-None-Match": before.headers.get("ETag") ?? "" });
    expect(await after.text()).toBe("afterwards");
  });
});

describe("compression", () => {
  const path = "/operate/ducks/";

  test("prefers Brotli to gzip, if the client accepts it", async () => {
    const brotli = await get(path, { "Accept-Encoding": "gzip, deflate, br" });
    expect(brotli.headers.get("Content-Encoding")).toBe("br");
    expect(brotli.headers.get("Vary")).toBe("Accept-Encoding");
    expect(brotliDecompressSync(await readBytes(brotli)).toString()).toBe(chapter);
    const gzip = await get(path, { "Accept-Encoding": "br;q=0, gzip" });
    expect(gzip.headers.get("Content-Encoding")).toBe("gzip");
    expect(gunzipSync(await readBytes(gzip)).toString()).toBe(chapter);
    expect((await get(path)).headers.get("Content-Encoding")).toBeNull();
  });

  test("gives each encoding a distinct ETag", async () => {
    const encodings = ["br", "gzip", "identity"];
    const responses = await Promise.all(encodings.map((encoding) => get(path, { "Accept-Encoding": encoding })));
    expect(new Set(responses.map((response) => response.headers.get("ETag"))).size).toBe(3);
  });

  test("runs once for concurrent requests", async () => {
    const files = new SiteFiles(join(scratch, "site"));
    const found = files.find(path);
    if (found === undefined || "dir" in found) throw new Error("Expected the chapter to be a file.");
    const [first, ...others] = await Promise.all(Array.from({ length: 5 }, () => files.read(found.file, "br")));
    for (const other of others) expect(other).toBe(first);
  });

  test("skips small and already compressed files", async () => {
    for (const skippedPath of ["/", "/index.pf_meta"]) {
      const response = await get(skippedPath, { "Accept-Encoding": "br" });
      expect(response.headers.get("Content-Encoding")).toBeNull();
      expect(response.headers.get("Vary")).toBeNull();
    }
    expect((await get("/index.pf_meta")).headers.get("Content-Type")).toBe("application/octet-stream");
  });
});

describe("embedding and canonical URLs", () => {
  const sites = ["https://wiki.example.org", "https://blog.example.org"];
  const options = { publicUrl: "https://handbook.example.org", framedBy: sites };
  const send = (path: string): Response | Promise<Response> =>
    createApp(join(scratch, "site"), undefined, undefined, undefined, options).request(path);

  test("a page's canonical URL omits the query", async () => {
    const link = '<https://handbook.example.org/operate/ducks/>; rel="canonical"';
    expect((await send("/operate/ducks/?lens=manager")).headers.get("Link")).toBe(link);
    expect((await send("/_astro/page.a1b2c3.js")).headers.get("Link")).toBeNull();
    expect((await get("/operate/ducks/")).headers.get("Link")).toBeNull();
  });

  test("only claims can be embedded, and only by allowlisted sites", async () => {
    const claim = (await send("/c/ducks/")).headers;
    expect(claim.get("Content-Security-Policy")).toContain(`frame-ancestors ${sites.join(" ")}`);
    expect(claim.get("Content-Security-Policy")).toContain("default-src 'none'");
    expect(claim.get("X-Frame-Options")).toBeNull();
    for (const { headers } of [await send("/operate/ducks/"), await send("/c/missing/"), await get("/c/ducks/")]) {
      expect(headers.get("Content-Security-Policy")).toContain("frame-ancestors 'none'");
      expect(headers.get("X-Frame-Options")).toBe("DENY");
    }
  });
});

test("every response forbids inline scripts, framing, and MIME sniffing", async () => {
  for (const path of ["/", "/operate/ducks", "/nowhere/", "/_astro/page.a1b2c3.js"]) {
    const { headers } = await get(path);
    const policy = headers.get("Content-Security-Policy") ?? "";
    expect(policy).toContain("default-src 'none'");
    expect(policy).toContain("frame-ancestors 'none'");
    expect(policy).toContain("worker-src 'self'");
    // The only inline script, which starts the exercise sandbox, is allowed by its hash.
    expect(policy).toMatch(/script-src 'self' 'wasm-unsafe-eval' 'sha256-[^ ]+'(;|$)/);
    expect(headers.get("X-Content-Type-Options")).toBe("nosniff");
    expect(headers.get("Referrer-Policy")).toBe("same-origin");
    expect(headers.get("Cross-Origin-Opener-Policy")).toBe("same-origin");
  }
});
