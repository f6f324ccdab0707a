// The last write wins for each field, and the response is reloaded.
import { serve, sql } from "./service.mjs";

const show = async () => [200, await sql("select * from users")];

serve({
  "GET /user": show,
  async "PATCH /user"({ name, city }) {
    await sql("update users set name = coalesce($1, name), city = coalesce($2, city), edited_at = now()", name, city);
    return show();
  },
});
