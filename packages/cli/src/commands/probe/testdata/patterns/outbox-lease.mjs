// An outbox with a five-minute lease. With NO_KEY set, it has a bug: the provider can't recognize a redelivery.
import { callProvider, poll, serve, sql, transact } from "./service.mjs";

serve({
  "POST /orders": ({ item }) =>
    transact(async (run) => {
      await run("insert into outbox (item) values ($1)", item);
      return [201, await run("insert into orders (item) values ($1) returning *", item)];
    }),
});

void poll(5000, async () => {
  const event = await sql(`update outbox set attempts = attempts + 1, leased_until = now() + interval '5 minutes'
    where id = (select id from outbox where not is_sent and leased_until <= now() limit 1 for update skip locked) returning *`);
  if (!event) return;
  await callProvider({ item: event.item }, process.env.NO_KEY ? undefined : event.id);
  await sql("update outbox set is_sent = true where id = $1", event.id);
});
