// An atomic increment, and a separate read for display. As a ticket number, it would be a bug.
import { serve, sql } from "./service.mjs";

serve({
  async "POST /views"() {
    await sql("update pages set views = views + 1");
    return [200, await sql("select views from pages")];
  },
});
