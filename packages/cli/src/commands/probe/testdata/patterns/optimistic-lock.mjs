// An edit names the version that it's based on.
import { serve, transact } from "./service.mjs";

serve({
  "PUT /page": ({ text, version }) =>
    transact(async (sql) => {
      const page = await sql("update pages set text = $1, version = $2 + 1 where version = $2 returning *", text, version);
      if (!page) return [409];
      await sql("insert into revisions values ($1, $2)", page.version, text);
      return [200, page];
    }),
});
