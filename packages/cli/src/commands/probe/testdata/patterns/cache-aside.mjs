// A read may be a minute stale.
import { cache, serve, sql } from "./service.mjs";

serve({
  async "GET /page"() {
    const cached = await cache("GET", "page:1");
    if (cached) return [200, { text: cached }];
    const { text } = await sql("select text from pages");
    await cache("SET", "page:1", text, "EX", "60");
    return [200, { text }];
  },
  async "PUT /page"({ text }) {
    await sql("update pages set text = $1", text);
    await cache("DEL", "page:1");
    return [204];
  },
});
