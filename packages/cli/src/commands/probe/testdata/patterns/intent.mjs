// Whether these routes are right depends on what they're for, except for the last one.
import { callProvider, serve, sql, transact } from "./service.mjs";

async function announce(id) {
  const order = await sql("select item from orders where id = $1", id);
  if (order) await callProvider(order, String(id));
}

serve({
  async "POST /close"() {
    if ((await sql("select is_closed from pages")).is_closed) return [409];
    return [204, await sql("update pages set is_closed = true")];
  },
  async "POST /notify"() {
    await callProvider({}).catch(console.error);
    return [204];
  },
  async "POST /count"() {
    await sql("update pages set views = views + 1");
    return [201, await sql("insert into orders (item) values ('tea')")];
  },
  // The job starts before the commit, so it may not find its order.
  async "POST /early-job"() {
    // This write could be a lock, so a rival that retries is tried too.
    await sql("update pages set is_closed = true");
    return transact(async (run) => {
      const { id } = await run("insert into orders (item) values ('tea') returning id");
      setTimeout(() => announce(id).catch(console.error), 200);
      return [201];
    });
  },
});
