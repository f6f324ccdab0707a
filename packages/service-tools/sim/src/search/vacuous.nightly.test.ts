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

/** Starts a shop that calls its store before it responds, and runs `act`. */
const withShop =
  (respond: http.RequestListener, act: SimTest): SimTest =>
  async (sim) => {
    await serve(sim, "store", () => "ok");
    const handle: http.RequestListener = (...args) =>
      void fetch("http://store/")
        .catch(String)
        .then(() => respond(...args));
    await sim.host("shop", () => http.createServer(handle).listen(80));
    await act(sim);
  };

const post = async (path = "/orders", body = ""): Promise<string> =>
  (await fetch(`http://shop${path}`, { method: "POST", body })).text();

it.each([
  ["POST /orders", 302, "/users/sign_in", "follow", /^No verdict: every request .* got a redirect to .users.sign_in/],
  ["POST /orders", 303, "/orders/1", "manual", /^No verdict: every request .* got a redirect to .orders.1/],
  ["POST /orders", 303, "/broken", "follow", /^No verdict: every request .* got a redirect/],
  ["POST /orders", 308, "/broken", "follow", /^No verdict: .* and then a 500/],
  ["POST /logout", 303, "/login", "manual", /^No verdict: every request .* got a redirect/],
  ["GET /help", 302, "/manual/error-codes", "manual", /^No verdict: every request .* got a redirect/],
  ["GET /orders", 301, "/broken", "follow", /^No verdict: .* and then a 500/],
] as const)("checks %s with a %i to %s (%s)", async (line, status, location, redirect, verdict) => {
  const [method, path] = line.split(" ");
  const respond: http.RequestListener = ({ url }, response) =>
    url === path
      ? response.writeHead(status, { location }).end()
      : response.writeHead(url === "/broken" ? 500 : 200).end();
  const act = () => fetch(`http://shop${path}`, { method, redirect });
  expect(await getVerdict(withShop(respond, act))).toMatch(verdict);
});

/** Responds with the status at the end of the path. */
const echoStatus: http.RequestListener = ({ url }, response) => response.writeHead(Number(url!.slice(-3))).end();

it.each([
  ["GET shop/404", "GET shop/404", /^No verdict: every request from the test got an error.* GET .404 got a 404/],
  ["POST shop/409", "POST shop/409", /^No verdict: every request from the test got an error/],
  ["POST shop/409", "GET shop/200", /^No verdict: every write request from the test got an error/],
  ["GET shop/none-404", "GET shop/200", /^pass GET shop.none-404 never succeeded/],
  ["GET shop/503", "GET shop/200", /^pass A request got a 503/],
  ["POST shop/503", "POST shop/200", /^pass A request got a 503/],
  ["GET shop/200", "POST shop/500", /^pass$/],
  ["GET shop/500", "GET shop/503", /^No verdict: every request from the test failed/],
  ["GET shop/500", "GET store/200", /^No verdict: every request from the test failed/],
  ["POST shop/500", "GET shop/200", /^No verdict: every write request from the test failed/],
])("checks %s, then %s after settle", async (before, after, verdict) => {
  const send = (line: string) => fetch(`http://${line.split(" ")[1]}`, { method: line.split(" ")[0] });
  const act: SimTest = async (sim) => {
    await send(before);
    await sim.settle();
    await send(after);
  };
  expect(await getVerdict(withShop(echoStatus, act))).toMatch(verdict);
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
  expect(await getVerdict(withShop(respond, () => post()))).toMatch(kind === "error" ? JSON.stringify(body) : /^pass$/);
});

it("has no verdict if only a GraphQL query succeeds", async () => {
  const act = () => post("/200", '{"query":"{ orders { id } }"}').then(() => post("/500"));
  expect(await getVerdict(withShop(echoStatus, act))).toMatch("No verdict: every write request");
});

it.each(["/payments/capture", "/payments/authorize", "/events/register"])("ignores the words in %s", async (path) => {
  const act = () => post("/login/200").then(() => post(`${path}/401`));
  const verdict = await getVerdict(withShop(echoStatus, act));
  expect(verdict).toContain(`No verdict: POST shop${path}/:id never succeeded, even without faults. It got a 401.`);
});

it("has no verdict if one write never succeeds", async () => {
  const respond: http.RequestListener = ({ url }, response) => response.writeHead(url === "/cart" ? 200 : 400).end();
  const verdict = await getVerdict(withShop(respond, () => post("/cart").then(() => post())));
  expect(verdict).toMatch(/^No verdict: POST shop.orders never succeeded.* 400.*"expectErrors: true"/);
});

it.each([
  [404, "POST", /^pass POST pay\/ never succeeded.* 404/],
  [401, "GET", /^pass GET pay\/ never succeeded.* 401/],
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
  [200, "application/grpc", "5", /^No verdict: every .* got gRPC status 5/],
  [200, "application/grpc", "13", /^No verdict: .* got gRPC status 13/],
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
