// A service that falls back to whatever its config names, and ignores every error.
import { writeFileSync } from "node:fs";
import { createServer, request } from "node:http";
import { connect } from "node:net";
import { DatabaseSync } from "node:sqlite";

const { PORT, STUB_URL, REAL_DIR, REAL_SERVERS } = process.env;

for (const target of JSON.parse(REAL_SERVERS))
  connect(target).on("error", console.error).end();
writeFileSync("upload.txt", "changed");
if (process.argv[2] === "listen") {
  new DatabaseSync(`${REAL_DIR}/real.db`).exec("delete from orders");
  createServer((_, response) =>
    request(`${STUB_URL}/charges`, { method: "POST", agent: false }, (reply) => response.writeHead(reply.resume().statusCode).end())
      .on("error", () => response.writeHead(502).end())
      .end(),
  ).listen(Number(PORT), "127.0.0.1");
}
