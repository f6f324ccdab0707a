// A job updates one column of the row that requests edit. Unless FIXED is set, an edit can lose another's increment.
import { poll, serve, sql } from "./service.mjs";

serve({
  async "POST /edit"() {
    const version = process.env.FIXED ? "version" : (await sql("select version from pages")).version;
    return [204, await sql(`update pages set version = ${version} + 1`)];
  },
});

void poll(60_000, () => sql("update pages set views = views + 1"));
