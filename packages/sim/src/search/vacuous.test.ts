import { once } from "node:events";
import http from "node:http";
import http2 from "node:http2";
import { gzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { check, get, serve } from "../hosts.fixture.ts";
import type { SimTest } from "../index.ts";

/** Returns "pass" and any warnings, or the reason for no verdict. */
const getVerdict = (test: SimTest): Promise<string> =>
  check(test, { faults: ["partition"] }).then(
    ({ warnings }) => ["pass", ...warnings].join(" "),
    (error: Error) => error.message.split("\n")[0]!,
  );

/** Starts a shop that sends `method` to its store before it responds, and runs `act`. */
const withShop =
  (respond: http.RequestListener, act: () => unknown, method = "GET"): SimTest =>
  async (sim) => {
    await serve(sim, "store", () => "ok");
    const handle: http.RequestListener = (...args) =>
      void fetch("http://store/", { method })
        .catch(String)
        .then(() => respond(...args));
    await sim.host("shop", () => http.createServer(handle).listen(80));
    await act();
  };

const post = async (path = "/orders", body = ""): Promise<string> =>
  (await fetch(`http://shop${path}`, { method: "POST", body })).text();

it.each([
  ["POST /orders", 302, "/users/sign_in", "follow", "PUT", "got a redirect to /users/sign_in"],
  ["POST /orders", 307, "/login", "follow", "PUT", "got a redirect to /login"],
  ["POST /orders", 303, "/cart?error=stock", "manual", "PUT", "got a redirect"],
  ["POST /orders", 302, "/", "follow", "GET", "wrote nothing"],
  ["POST /orders", 308, "/missing", "follow", "GET", "and then a 404"],
  ["POST /orders", 308, "/v2/orders", "manual", "PUT", "got a redirect"],
  ["POST /login", 302, "/login", "manual", "PUT", "got a redirect"],
  ["GET /orders", 302, "/anmelden?weiter=%2Forders", "follow", "GET", "got a redirect"],
  ["GET /orders", 301, "https://shop/orders", "manual", "GET", "got a redirect"],
  ["POST /orders", 302, "/", "follow", "PUT", /^pass$/],
  ["POST /orders", 303, "/orders/1", "manual", "GET", /^pass$/],
  ["POST /orders", 308, "/orders/", "follow", "GET", /^pass$/],
  ["POST /signup", 303, "/login", "follow", "PUT", /^pass$/],
  ["GET /short", 301, "https://example.com/long", "manual", "GET", /^pass$/],
] as const)("checks %s with a %i to %s (%s) after a %s", async (line, status, location, redirect, call, verdict) => {
  const [method, path] = line.split(" ");
  const respond: http.RequestListener = ({ url }, response) =>
    url === path
      ? response.writeHead(status, { location }).end()
      : response.writeHead(url === "/missing" ? 404 : 200).end();
  const act = () => fetch(`http://shop${path}`, { method, redirect });
  expect(await getVerdict(withShop(respond, act, call))).toMatch(verdict);
});

it.each([
  [{ data: { order: null }, errors: [{ message: "denied" }] }, "error"],
  [{ data: { order: { userErrors: [{ message: "sold out" }] } } }, "error"],
  [{ data: { order: false }, errors: [{ message: "denied" }] }, "error"],
  [[{ jsonrpc: "2.0", id: 1, error: { code: -32601 } }], "error"],
  [{ errors: [{ message: "no avatar" }], data: { order: { id: 1 } } }, "success"],
  [[{ error: { code: 1 } }, { error: null, result: 1 }], "success"],
])("reads %j in late, compressed chunks as %s", async (body, kind) => {
  const bytes = gzipSync(JSON.stringify(body));
  const respond: http.RequestListener = (_request, response) => {
    response.setHeader("Content-Encoding", "gzip").write(bytes.subarray(0, 20));
    setTimeout(() => response.end(bytes.subarray(20)), 5);
  };
  expect(await getVerdict(withShop(respond, post))).toMatch(kind === "error" ? JSON.stringify(body) : /^pass$/);
});

it.each([
  ["/login", ""],
  ["/graphql", '{"query":"{ orders { id } }"}'],
])("has no verdict if only POST %s %s succeeds", async (path, body) => {
  const respond: http.RequestListener = ({ url }, response) => response.writeHead(url === path ? 200 : 403).end();
  expect(await getVerdict(withShop(respond, () => post(path, body).then(() => post())))).toMatch("/orders got a 403");
});

it("warns about a step that never succeeds", async () => {
  const respond: http.RequestListener = ({ url }, response) => response.writeHead(url === "/cart" ? 200 : 400).end();
  const verdict = await getVerdict(withShop(respond, () => post("/cart").then(() => post())));
  expect(verdict).toBe("pass POST shop/orders never succeeded, even without faults. It got a 400.");
});

it.each([
  [404, "POST", "every request to pay failed"],
  [401, "GET", "every request to pay failed"],
  [404, "GET", /^pass GET pay\/ never succeeded.* 404/],
  [503, "POST", /^pass POST pay\/ never succeeded.* 503/],
])("checks a dependency that always returns %i to a %s", async (status, method, verdict) => {
  const test: SimTest = async (sim) => {
    await sim.host("pay", () => http.createServer((_request, response) => response.writeHead(status).end()).listen(80));
    await serve(sim, "shop", () => fetch("http://pay/", { method }).catch(String));
    await post();
  };
  expect(await getVerdict(test)).toMatch(verdict);
});

it.each([
  [200, "application/grpc", "16", "got gRPC status 16"],
  [200, "application/grpc", "0", /^pass$/],
  [401, "text/plain", "0", "got a 401"],
  [200, "application/json", "0", 'got {"ok":false}'],
])("checks an HTTP/2 %i of type %s with the trailer %s", async (status, type, trailer, verdict) => {
  const respond = async (response: http2.Http2ServerResponse): Promise<void> => {
    await get("http://store/").catch(String);
    response.addTrailers({ "grpc-status": trailer });
    response.writeHead(status, { "content-type": type }).end('{"ok":false}');
  };
  const test: SimTest = async (sim) => {
    await serve(sim, "store", () => "ok");
    await sim.host("shop", () => http2.createServer((_request, response) => void respond(response)).listen(80));
    await once(http2.connect("http://shop").request({ ":method": "POST" }).end().resume(), "close");
  };
  expect(await getVerdict(test)).toMatch(verdict);
});
