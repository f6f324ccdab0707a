import { Hono } from "hono";
import { StoreError } from "../data/store-error.ts";
import type { Store } from "../data/store.ts";

const readyTimeoutMs = 2_000;

/**
 * `/healthz` is the liveness probe, and `/readyz` is the readiness probe. It checks a SQLite file, but not PostgreSQL,
 * because an outage would then remove every replica from rotation while they can still serve the pages.
 */
export function createHealthRoutes(store?: Pick<Store, "kind" | "ping">): Hono {
  const routes = new Hono();
  routes.get("/healthz", (context) => context.text("ok\n", 200, { "Cache-Control": "no-store" }));
  routes.get("/readyz", async (context) => {
    const problem = store?.kind === "sqlite" ? await findReadinessProblem(store) : undefined;
    context.header("Cache-Control", "no-store");
    return problem === undefined ? context.text("ready\n") : context.text(`${problem}\n`, 503);
  });
  return routes;
}

const noResponse = "The database isn't responding.";

/** Returns undefined if the database is intact and responds within two seconds. */
export function findReadinessProblem(store: Pick<Store, "ping">): Promise<string | undefined> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve(noResponse), readyTimeoutMs);
    store
      .ping()
      .then(
        () => resolve(undefined),
        (error: unknown) => resolve(error instanceof StoreError ? error.message : noResponse),
      )
      .finally(() => clearTimeout(timer));
  });
}
