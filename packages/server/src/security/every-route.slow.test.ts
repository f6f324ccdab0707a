import { Hono } from "hono";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createApiToken } from "../accounts/api-tokens.ts";
import { tokenScopes } from "../accounts/actor.ts";
import type { Role } from "../accounts/actor.ts";
import { createUserPerRole } from "../accounts/users.fixture.ts";
import { createTeam } from "../accounts/team.ts";
import type { Team } from "../accounts/team.ts";
import { createApp } from "../app.ts";
import { createApiRoutes } from "../api/routes.ts";
import type { Store } from "../data/store.ts";
import type { Route } from "../api/route.ts";
import { createDiscussion } from "../discussion.ts";
import type { ServicesFeature } from "../discussion.ts";
import { openFieldbookStore } from "../open-fieldbook-store.ts";
import { openServices } from "../services/open-services.ts";
import { createServicesFeature } from "../services/services-feature.ts";
import { makeServiceDirs } from "../services/services.fixture.ts";
import { PostRenderer } from "../threads/render-post.ts";
import { createTestSettings } from "../accounts/team-settings.fixture.ts";

const origin = "http://localhost:4321";
const settings = createTestSettings(origin, 1);
const roles = ["reader", "contributor", "editor", "owner"] as const;
type Caller = Role | "anonymous";
const order = ["anonymous", ...roles] as const;

/** The minimum role for each page, form, and feed. API routes declare their own. */
const pageRules: Readonly<Record<string, Caller>> = {
  "GET /sign-in/": "anonymous",
  "POST /sign-in/": "anonymous",
  "POST /sign-out/": "reader",
  "GET /invitation/": "anonymous",
  "POST /invitation/": "anonymous",
  "GET /invitation/link.js": "anonymous",
  "GET /forgotten-password/": "anonymous",
  "POST /forgotten-password/": "anonymous",
  "GET /new-password/": "anonymous",
  "POST /new-password/": "anonymous",
  "GET /account/": "reader",
  "POST /account/password": "reader",
  "POST /account/mail": "reader",
  "POST /account/tokens": "reader",
  "POST /account/tokens/:id/revoke": "reader",
  "POST /account/sessions/:id/revoke": "reader",
  "GET /account/data.json": "reader",
  "GET /account/work": "reader",
  "PATCH /account/work": "reader",
  "POST /account/numbers": "reader",
  "GET /tracks/table.css": "reader",
  // A role makes no difference to who sees a learner. See tracks/sharing.slow.test.ts.
  "GET /account/tracks/:id/": "reader",
  "GET /account/tracks/:id/sharing": "reader",
  "POST /account/tracks/:id/sharing": "reader",
  "POST /account/shares/stop": "reader",
  "POST /people/:id/confirmation": "owner",
  "GET /people/": "owner",
  "GET /people/:id/": "owner",
  "POST /people/:id/": "owner",
  "GET /people/:id/data.json": "owner",
  "POST /people/:id/removal": "owner",
  "GET /operations/": "owner",
  "GET /metrics": "owner",
  "POST /operations/test-mail": "owner",
  "POST /people/invitations": "owner",
  "POST /people/invitations/:id/revoke": "owner",
  "POST /people/:id": "owner",
  "GET /healthz": "anonymous",
  "GET /readyz": "anonymous",
  "GET /threads/style.css": "anonymous",
  "GET /threads/resubmit.js": "anonymous",
  "GET /threads": "reader",
  "GET /threads/": "reader",
  "POST /threads/": "contributor",
  "GET /threads/news/": "reader",
  "POST /threads/news/": "reader",
  "GET /threads/new": "contributor",
  "GET /threads/in/:part/:chapter/": "reader",
  "POST /threads/in/:part/:chapter/following": "reader",
  "GET /threads/in/pages/:path{.+}": "reader",
  "POST /threads/in/pages/:path{.+}": "reader",
  "GET /threads/unsubscribe": "anonymous",
  "POST /threads/unsubscribe": "anonymous",
  "GET /feeds/threads.atom": "reader",
  "GET /feeds/in/:part/:file{[a-z0-9-]+\\.atom}": "reader",
  "GET /feeds/in/pages/:file{.+\\.atom}": "reader",
  "GET /feeds/threads/:file{[0-9a-f-]{36}\\.atom}": "reader",
  "GET /services": "reader",
  "GET /services/": "reader",
  "GET /services/style.css": "reader",
  "GET /services/copy.js": "reader",
  "GET /services/reviews.jsonl": "reader",
  "GET /services/:service/": "reader",
  "GET /services/:service/review/": "contributor",
  "POST /services/:service/review/": "contributor",
  "GET /services/:service/reviews/:id/": "reader",
  "POST /services/:service/following": "reader",
  "GET /services/unsubscribe": "anonymous",
  "POST /services/unsubscribe": "anonymous",
  "GET /feeds/services.atom": "reader",
  "GET /feeds/services/:file{.+\\.atom}": "reader",
  "GET /api/v1/openapi.json": "anonymous",
  "GET *": "reader",
};

const dir = mkdtempSync(join(tmpdir(), "fieldbook-routes-"));
writeFileSync(join(dir, "index.html"), "<!doctype html><title>Home</title>");
const dirs = makeServiceDirs();
let store: Store;
let services: ServicesFeature;
let routes: Hono;
let app: Hono;
const cookies = new Map<Caller, string>();
const tokens = new Map<string, string>();

beforeAll(async () => {
  store = await openFieldbookStore({ dataDir: join(dir, "data") });
  const team = createTeam({ store, settings, deliver: async () => {} });
  const { identify } = team;
  routes = new Hono();
  routes.route("/", team.createRoutes());
  services = createServicesFeature(openServices(dirs.dir, dirs.site, store), store);
  routes.route("/", createDiscussion({ store, identify, team, localOnly: false, publicUrl: origin, services }));
  app = createApp(dir, routes);
  const owner = await createUserPerRole(team.accounts, roles.slice(0, 3), cookies);
  for (const scope of tokenScopes) {
    tokens.set(scope, await createApiToken(store, owner, { name: scope, scope }));
  }
}, 60_000);

afterAll(async () => {
  await store.close();
  rmSync(dir, { recursive: true });
  rmSync(dirs.root, { recursive: true });
});

/** Lists the method and path of every route, excluding middleware. */
const listRoutes = (): readonly string[] => [
  ...new Set(
    app.routes
      .filter(({ method, path }) => method !== "ALL" && !(path.endsWith("/*") && path !== "/*"))
      .map(({ method, path }) => `${method} ${path === "/*" ? "*" : path}`),
  ),
];

const noSubjects = { resolver: undefined, counterexamples: undefined };
// Only the rules are read, so the team is never used.
const apiRouteList = createApiRoutes(new PostRenderer(), noSubjects, {} as unknown as Team);
const findRoute = (route: string): Route | undefined =>
  [...apiRouteList, ...services.routes].find(({ method, path }) => `${method} /api/v1${path}` === route);

const findApiRule = (route: string): Caller | undefined => {
  const needs = findRoute(route)?.needs;
  return needs === "anybody" ? "anonymous" : needs;
};

/** Routes with a parameter pattern belong to a thread, and their role depends on the action. */
const findThreadRule = (route: string): Caller | undefined => {
  const [method, path = ""] = route.split(" ");
  if (!path.startsWith("/threads/:thread{")) return undefined;
  if (path.endsWith("/subscription")) return "reader";
  if (/^\/threads\/:thread\{[^/]*\}\/(?:delete|accept)$/.test(path)) return "editor";
  return method === "GET" && !/\/(?:edit|history)$/.test(path) ? "reader" : "contributor";
};

const findRule = (route: string): Caller | undefined => findApiRule(route) ?? pageRules[route] ?? findThreadRule(route);

const sampleId = "01920000-0000-7000-8000-000000000000";

const values: Readonly<Record<string, string>> = {
  part: "operate",
  chapter: "queues",
  file: `${sampleId}.atom`,
  system: "raft",
  service: "shop",
};

const toUrl = (path: string): string =>
  (path === "*" ? "/operate/queues/" : path)
    // Patterns can contain nested braces.
    .replaceAll(/:(\w+)(\{(?:[^{}]|\{[^{}]*\})*\})?/g, (_, name: string) => values[name] ?? sampleId);

let requestCount = 0;

async function send(route: string, headers: Record<string, string>, body?: string): Promise<Response> {
  const [method = "GET", path = ""] = route.split(" ");
  const isApi = path.startsWith("/api/");
  requestCount += 1;
  return app.request(origin + toUrl(path), {
    method,
    headers: {
      Accept: "text/html",
      "Sec-Fetch-Site": "same-origin",
      Origin: origin,
      // Use a new IP address each time to avoid the rate limits.
      "X-Forwarded-For": `198.51.100.${requestCount % 250}, 10.0.${requestCount >> 8}.${requestCount & 255}`,
      ...(isApi ? { "Content-Type": "application/json", "If-Match": '"1"' } : {}),
      ...headers,
    },
    body: method === "GET" ? undefined : (body ?? (isApi ? "{}" : new URLSearchParams())),
  });
}

const isDenied = (response: Response): boolean =>
  response.status === 401 ||
  response.status === 403 ||
  response.headers.get("Location")?.startsWith("/sign-in/") === true;

describe("every route", { timeout: 120_000 }, () => {
  it("has a rule, and every rule has a route", () => {
    expect(listRoutes().filter((route) => findRule(route) === undefined)).toEqual([]);
    expect(Object.keys(pageRules).filter((route) => !listRoutes().includes(route))).toEqual([]);
    expect(listRoutes().length).toBeGreaterThan(50);
  });

  it("allows its minimum role and above, and denies lower roles and anonymous users", async () => {
    const failures: string[] = [];
    for (const route of listRoutes()) {
      if (route === "POST /sign-in/" || route === "POST /sign-out/") continue;
      const min = findRule(route)!;
      for (const caller of order) {
        const response = await send(route, { Cookie: cookies.get(caller) ?? "" });
        const allowed = order.indexOf(caller) >= order.indexOf(min);
        if (response.status >= 500 || isDenied(response) === allowed) {
          failures.push(`${route} as ${caller}: ${response.status}, but the minimum role is ${min}`);
        }
      }
    }
    expect(failures).toEqual([]);
  });

  it("never responds to a malformed body with a server error", async () => {
    const multipart = { "Content-Type": "multipart/form-data; boundary=x" };
    const nested = `{"kind":"question","body":"x","run":${"[".repeat(20_000)}${"]".repeat(20_000)}}`;
    const statuses = new Map<string, number>();
    for (const route of listRoutes().filter((item) => !item.startsWith("GET"))) {
      for (const caller of ["anonymous", "owner"] as const) {
        const Cookie = cookies.get(caller) ?? "";
        const request = route.includes(" /api/")
          ? send(route, { Cookie }, nested)
          : send(route, { Cookie, ...multipart }, "broken");
        statuses.set(`${route} as ${caller}`, (await request).status);
      }
    }
    expect([...statuses].filter(([, status]) => status >= 500)).toEqual([]);
    const expected = ["POST /sign-in/ as anonymous", "POST /threads/ as owner", "POST /api/v1/threads as owner"];
    expect(expected.map((key) => statuses.get(key))).toEqual([400, 400, 400]);
  });

  it("enforces token scopes and rejects tokens on account pages and for Accept", async () => {
    const failures: string[] = [];
    for (const route of listRoutes()) {
      const [method, path = ""] = route.split(" ");
      const min = findRule(route)!;
      if (min === "anonymous" || path.startsWith("/sign-out")) continue;
      for (const scope of tokenScopes) {
        const response = await send(route, { Authorization: `Bearer ${tokens.get(scope) ?? ""}` });
        const needsSession = /^\/(account|people)\/|\/accept$/.test(path);
        // A read token gets the reader role for writes.
        const passesWriteCheck = scope !== "read" || method === "GET" || min === "reader";
        const isManaged = findRoute(route)?.needsManageScope === true || route === "GET /operations/";
        const passesManageCheck = scope === "manage" || !isManaged;
        const isAllowed = !needsSession && passesWriteCheck && passesManageCheck;
        if (isDenied(response) === isAllowed) {
          failures.push(`${route} with a ${scope} token: ${response.status}`);
        }
      }
    }
    expect(failures).toEqual([]);
  });

  it("accepts a token through Basic authentication only for feeds", async () => {
    const failures: string[] = [];
    for (const route of listRoutes().filter((item) => findRule(item) !== "anonymous" && item !== "POST /sign-out/")) {
      for (const token of [...tokens.values(), "none"]) {
        const basic = Buffer.from(`reader:${token}`).toString("base64");
        const isFeed = route.startsWith("GET /feeds/");
        // Only feeds read these credentials, so only there do they take the place of a session.
        const cookie = isFeed ? (cookies.get("owner") ?? "") : "";
        const response = await send(route, { Authorization: `Basic ${basic}`, Cookie: cookie });
        const offersBasicAuth = response.headers.get("WWW-Authenticate")?.startsWith("Basic ") === true;
        const isAllowed = isFeed && token !== "none";
        if (isDenied(response) === isAllowed || offersBasicAuth !== (isFeed && !isAllowed)) {
          failures.push(`${route}: ${response.status}`);
        }
      }
    }
    expect(failures).toEqual([]);
  });

  it("rejects cross-site writes", async () => {
    const failures: string[] = [];
    for (const route of listRoutes().filter((item) => !item.startsWith("GET"))) {
      const crossSite = {
        Cookie: cookies.get("owner") ?? "",
        "Sec-Fetch-Site": "cross-site",
        Origin: "https://evil.example",
      };
      const response = await send(route, crossSite);
      // Unsubscribe links are opened from other sites and can do nothing else.
      if (response.status !== 403 && !route.endsWith("/unsubscribe")) failures.push(`${route}: ${response.status}`);
    }
    expect(failures).toEqual([]);
  });
});
