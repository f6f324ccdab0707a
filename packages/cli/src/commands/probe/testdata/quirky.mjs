// Does what real services and their dependencies do at startup, and has no database.
import { exec, execSync } from "node:child_process";
import channels from "node:diagnostics_channel";
import { appendFileSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { connect } from "node:net";
import { promisify } from "node:util";

const expectMissing = (error) => {
  if (error.code !== "ENOENT") throw error;
};
execSync("( cat /var/lib/dbus/machine-id /etc/machine-id 2> /dev/null || hostname ) | head -n 1 || :");
await promisify(exec)("git rev-parse HEAD");
await (async () => execSync("git log -1"))().catch(expectMissing);
await promisify(exec)(process.env.COMMAND ?? "git describe").catch(expectMissing);
await new Promise((_resolve, reject) => connect(".pm2/interactor.sock").on("error", reject)).catch(expectMissing);
if (process.env.BINARY) connect(7000, "cache.example").on("error", console.error).write("\u0001\u0002");
// Like jsdom 19.
for (let left = process.env.CALIBRATE ? 4_100_000 : 0; left > 0; left--) Date.now();
// Like source-map-support.
const { emit } = process;
process.emit = (...args) => (args[0] === "uncaughtException" ? process.exit(1) : emit.apply(process, args));
// Like Sentry.
if (process.env.TRACE)
  channels.subscribe("http.server.request.start", () => fetch("http://sentry.example/api/1/envelope/", { method: "POST" }).catch(console.error));

const send = (url, options) => fetch(url, { method: "POST", ...options }).then((response) => (response.ok ? response : Promise.reject(new Error("503"))));
const post = (url, body) => send(url, { body, headers: { "idempotency-key": "1" } });
appendFileSync("starts", ".");
const routes = {
  "/first": () => post("http://ledger.example/", String(statSync("starts").size === 1)),
  "/starts": () => post("http://ledger.example/", String(statSync("starts").size)),
  "/login": (response) => response.writeHead(403).write('{"next":"terms"}'),
  "/mail": () => void connect(587, "mail.example").on("error", console.error).resume().write("RCPT TO:<a@b>\r\nDATA\r\nSubject: Hi\r\n.\r\n"),
  "/terms": () => {},
  "/crash": () => void post("http://mail.example/").catch((error) => process.nextTick(() => { throw error; })),
  // Like a queue that redelivers a stalled job.
  "/late": () => void post("http://mail.example/").catch(() => setTimeout(routes["/late"], 90_000)),
  // Like a job with a long backoff.
  "/again": () => void send("http://sms.example/").catch(() => setTimeout(routes["/again"], 90_000)),
  async "/customer"(response) {
    response.write(await (await fetch("http://pay.example/", { method: "POST" })).text());
  },
  // If the lookup fails, it bills the wrong customer.
  async "/bill"(_response, [wrong, right]) {
    await post("http://ledger.example/", await fetch("http://crm.example/").then(() => right, () => wrong));
  },
  async "/pay"() {
    const charge = () => send("http://pay.example/").then((response) => response.json());
    const { id } = await charge().catch(charge);
    await post("http://ledger.example/", id);
  },
};

createServer(async (request, response) => {
  try {
    const [path, ...ids] = request.url.split(/[?&]/);
    await routes[path](response, ids);
  } catch {
    response.statusCode = 500;
  }
  response.end();
}).listen(Number(process.env.PORT), "127.0.0.1");
