import pg from "pg";

/** Connects to a PostgreSQL server. Call `end()` when you're done. */
export async function connect(url: string): Promise<pg.Client> {
  const client = new pg.Client(url);
  // Stopping the server drops its connections, which shouldn't fail the test.
  client.on("error", () => {});
  await client.connect();
  return client;
}
