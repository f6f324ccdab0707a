import pg from "pg";

/** Opens a PostgreSQL connection pool. Call `end()` when you're done. */
export function openPool(url: string): pg.Pool {
  const pool = new pg.Pool({ connectionString: url });
  // Stopping the server drops its connections, which shouldn't fail the test.
  pool.on("error", () => {});
  return pool;
}
