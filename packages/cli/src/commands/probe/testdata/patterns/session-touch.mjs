// Each request extends its session. Two overlapping sign-outs both succeed, as a single-use code mustn't.
import { serve, sql } from "./service.mjs";

async function authenticate({ url, headers }) {
  if (url === "/login") return undefined;
  const extend = "update sessions set ends_at = now() + interval '7 days' where token = $1 and ends_at > now() returning 1";
  return (await sql(extend, headers.authorization)) ? undefined : [401];
}

serve(
  {
    "POST /login": async () => [200, await sql("insert into sessions (ends_at) values (now() + interval '7 days') returning token")],
    "POST /orders": async ({ item }) => [201, await sql("insert into orders (item) values ($1) returning *", item)],
    "POST /logout": async (_body, headers) => [204, await sql("delete from sessions where token = $1", headers.authorization)],
  },
  authenticate,
);
