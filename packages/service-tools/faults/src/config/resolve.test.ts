import { expect, it } from "vitest";
import { matchesRoute } from "./config.ts";
import { resolveConfig } from "./resolve.ts";
import { parseAddress, parseRoute, formatProxyAddress } from "./values.ts";

const base = "start: ./shop\nrequests: [GET /]\ndependencies: { API_URL: stub }\n";
const read = (text: string, flags = {}) => resolveConfig({ path: "shop/faults.yaml", text }, flags);

it("has defaults, including a wait above the common 30 s timeout", () => {
  expect(read(base)).toMatchObject({ service: "shop", wait: 35_000, stopSignal: "SIGTERM", complete: false });
});

it("reads the same config with CRLF line endings", () => {
  const text = "start: a\nrequests:\n  - send: POST /\n    json:\n      n: 5\ndependencies:\n  A:\n";
  expect(read(text.replaceAll("\n", "\r\n"))).toEqual(read(text));
});

it("keeps the types in JSON bodies, including aliased ones", () => {
  const { requests, dependencies } = read(`start: a
requests:
  - send: POST /a?token=secret
    json: &order
      amount: 5
      code: "5"
      tags: [true, null]
  - { send: POST /a, json: *order }
dependencies:
  A_URL:
    stub:
      - a: 1
`);
  const json = { amount: 5, code: "5", tags: [true, null] };
  expect(requests).toMatchObject([
    { name: "POST /a", json },
    { name: "POST /a #2", json },
  ]);
  expect(dependencies[0]!.stubs[0]!.body).toBe('[{"a":1}]');
});

it("keeps whitespace in files, bodies, and variables", () => {
  const config = read(`start: a
env: { PREFIX: " a ", VERSION: 1.10 }
files:
  a.cfg: &text |
    global
  b.cfg: *text
requests: { send: POST /_bulk, body: "{}\\n" }
dependencies: { A_URL: { stubs: { /status: { body: "up \\n" } } } }
`);
  expect(config.files).toEqual({ "a.cfg": "global\n", "b.cfg": "global\n" });
  expect(config.env).toEqual({ PREFIX: " a ", VERSION: "1.10" });
  expect([config.requests[0]!.body, config.dependencies[0]!.stubs[0]!.body]).toEqual(["{}\n", "up \n"]);
});

it("accepts a quoted string as a whole JSON value", () => {
  expect(read(base.replace("stub", '{ stub: "5" }')).dependencies[0]!.stubs[0]!.body).toBe('"5"');
});

it("accepts one setup command or a list", () => {
  expect(["migrate", "[migrate, seed]"].map((setup) => read(`${base}setup: ${setup}`).setup)).toEqual([
    "migrate",
    "migrate\nseed",
  ]);
});

it("adds flags to the file's lists and overrides its values", () => {
  const config = read(`${base}wait: 9 s`, { request: ["get /b"], dependency: ["API_ADDR=6379"], wait: "40s" });
  expect(config.requests.map(({ name }) => name)).toEqual(["GET /", "GET /b"]);
  expect(config.dependencies.map(({ name, protocol }) => `${name} ${protocol}`)).toEqual([
    "API_URL http",
    "API_ADDR tcp",
  ]);
  expect(config.wait).toBe(40_000);
});

it.each([
  ["livenes: /up", /faults.yaml:4:1: .*liveness/],
  ["wait: 30", /faults.yaml:4:7: wait: "30" isn't a duration/],
  ["stopSignal: KILL", /isn't a stop signal/],
  ["files: { ../a: b }", /isn't a relative file name/],
  ["login: { send: GET /, capture: { a: abc } }", /exactly one group/],
  ["login: { send: GET /, capture: { a: ( } }", /Fix the pattern/],
  ["login: { send: POST /, json: 1, body: a }", /json and body can't be combined/],
  ['login: { send: GET /, headers: { A: "a\\r\\nb" } }', /one line of ASCII/],
  ["accept: [{ check: timeout, until: 2027-01-01 }]", /is missing the key "reason"/],
  ["accept: [{ check: timeout, reason: a, until: 2027-02-30 }]", /isn't a date/],
  ["accept: [{ check: timeouts, reason: a, until: 2027-02-03 }]", /no check "timeouts"/],
  ["handbook: javascript:alert(1)", /isn't a URL/],
  ["deadline: 40 s", /Increase --wait/],
])("rejects %s", (line, message) => {
  expect(() => read(base + line)).toThrow(message);
});

it("rejects a start command that would leave a shell in front of the service", () => {
  expect(() => read(base.replace("./shop", "migrate && ./shop"))).toThrow("Move the earlier ones to setup");
  expect(read(base.replace("./shop", "./shop 'a;b' 2>&1")).start).toBe("./shop 'a;b' 2>&1");
});

it.each([
  ["postgres://app:p%40ss@localhost/db?sslmode=disable", 5432, "postgres://app:p%40ss@127.0.0.1:9/db?sslmode=disable"],
  ["jdbc:postgresql://127.0.0.1:5433/db", 5433, "jdbc:postgresql://127.0.0.1:9/db"],
  ["root:pw@tcp(127.0.0.1:3306)/db", 3306, "root:pw@tcp(127.0.0.1:9)/db"],
  ["http://[::1]:8080/api", 8080, "http://127.0.0.1:9/api"],
  ["localhost:6379", 6379, "127.0.0.1:9"],
  ["6379", 6379, "9"],
])("replaces the host and port in %s", (text, port, proxied) => {
  const address = parseAddress(text, []);
  expect([address.port, formatProxyAddress(address, 9)]).toEqual([port, proxied]);
});

it.each(["db.example:5432", "postgres://localhost:secret@db.example/app", "http://127.0.0.1@db.example"])(
  "only accepts %s if its host is allowed, and doesn't print a password",
  (text) => {
    expect(() => parseAddress(text, [])).toThrow(/^(?!.*secret).*--allow-host db\.example/);
    expect(parseAddress(text, ["db.example"]).host).toBe("db.example");
  },
);

it.each([
  "127.0.0.1.example:80",
  "rediss://localhost:6380",
  "localhost",
  "localhost:70000",
  "mongodb://localhost:1,b:2",
])("rejects the address %s", (text) => {
  expect(() => parseAddress(text, [])).toThrow(/loopback|TLS|with a port/);
});

it("matches routes by method and wildcard", () => {
  const matches = (route: string, path: string) => matchesRoute(parseRoute(route), "GET", path);
  expect([matches("/a/*", "/a/b/c"), matches("POST /a", "/a"), matches("/a.b", "/axb")]).toEqual([true, false, false]);
});
