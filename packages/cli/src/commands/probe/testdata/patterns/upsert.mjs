// Two writes without a transaction, each of which is safe to repeat.
import { serve, sql } from "./service.mjs";

serve({
  async "PUT /labels"({ name }) {
    const { id } = await sql("insert into labels (name) values ($1) on conflict (name) do update set name = $1 returning id", name);
    await sql("insert into page_labels values ($1) on conflict do nothing", id);
    return [200, { name }];
  },
});
