// A key's lease outlasts the probe's own retries, so only Retry-After gets the client through.
import { callProvider, serve, sql, transact } from "./service.mjs";

const claim = `insert into claims as old values ($1, $2, now() + interval '30 minutes')
  on conflict (key) do update set leased_until = excluded.leased_until
  where old.item = $2 and old.response is null and old.leased_until < now() returning key`;

async function replay(key, item) {
  const earlier = await sql("select * from claims where key = $1", key);
  if (earlier.item !== item) return [422];
  return earlier.response ? [201, earlier.response] : [409, {}, { "retry-after": "1800" }];
}

const logRequest = ({ url }) => sql("insert into requests (url) values ($1)", url);

serve({
  async "POST /orders"({ item }, { "idempotency-key": key }) {
    if (!(await sql(claim, key, item))) return replay(key, item);
    await callProvider({ item }, key);
    return transact(async (run) => {
      const order = await run("insert into orders (item) values ($1) returning *", item);
      await run("update claims set response = $2 where key = $1", key, order);
      return [201, order];
    });
  },
}, logRequest);
