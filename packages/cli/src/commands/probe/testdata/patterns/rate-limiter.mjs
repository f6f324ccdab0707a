// An hourly limit, which counts failed requests too.
import { serve, sql } from "./service.mjs";

async function limit() {
  const { used } = await sql(`insert into quotas as old values ('ann', 1, now()) on conflict (client) do update set
    used = case when old.started_at > now() - interval '1 hour' then old.used + 1 else 1 end,
    started_at = case when old.started_at > now() - interval '1 hour' then old.started_at else now() end returning used`);
  return used > 100 ? [429] : undefined;
}

serve({ "POST /orders": async ({ item }) => [201, await sql("insert into orders (item) values ($1) returning *", item)] }, limit);
