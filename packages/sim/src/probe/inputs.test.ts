import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { buildReport, formatJunit, inferProject, parseAccepted, parseRequests } from "./index.ts";

it("reads .http requests and pasted curl commands from one file", () => {
  const text = String.raw`@base = https://shop.example
# @name login
# @setup
POST {{base}}/login HTTP/1.1

{"user":"ann"}
###
curl -sX PUT '{{base}}/orders/17?a=1' \
  -H "Authorization: Bearer {{login.response.body.$.token}}" --json $'{"note":\n"it\'s"}'
curl localhost:3000/orders | jq`;
  expect(parseRequests(text, "r.http")).toMatchObject([
    { route: "POST /login", role: "setup", name: "login", body: '{"user":"ann"}' },
    { route: "PUT /orders/:id", role: "write", path: "/orders/17?a=1", body: '{"note":\n"it\'s"}' },
    { route: "GET /orders", role: "read" },
  ]);
});

it("builds a multipart form", async () => {
  const { body, headers } = parseRequests("curl -F name=Ann -F note=a=b /a", "r.http")[0]!;
  const form = await new Response(body, { headers: Object.fromEntries(headers) }).formData();
  expect(Object.fromEntries(form)).toEqual({ name: "Ann", note: "a=b" });
});

it.each([
  ["\nPOTS /a", "r.http:2: Expected a request"],
  ["POST /a\n\nPOST /b", "Put a ### line"],
  ["POST /{{id}}", "{{id}} has no value"],
  ["POST /{{a.response.body.id}}", 'No earlier request is named "a"'],
  ["curl -T a /a", "-T isn't supported"],
  ["curl -F a=@b /a", "-F takes NAME=TEXT"],
  ["curl '/a", "unclosed quote"],
  ["# @setup\nPOST /a", "no request to probe"],
])("rejects %j", (text, message) => {
  expect(() => parseRequests(text, "r.http")).toThrow(message);
});

it("infers the entry file and settings, and takes no value from .env", () => {
  const cwd = mkdtempSync(join(tmpdir(), "fieldbook-probe-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const scripts = { start: "npm run serve", serve: "tsc && MODE=live node --trace-warnings app --quiet" };
  const files = {
    "package.json": JSON.stringify({ scripts }),
    "app.js": "",
    ".env.example": "PROD_DB_HOSTNAME=localhost\nREDIS_URL=rediss://:pw@cache.example/2\nJWT_SECRET=",
    ".env": "STRIPE_KEY=live\nMAIN=postgres://me@db.example/real",
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const { project } = inferProject({ cwd, args: [] });
  expect(project).toMatchObject({ entry: "app.js", args: ["--quiet"] });
  expect(project.env).toEqual({
    PORT: "3000",
    MODE: "live",
    PROD_DB_HOSTNAME: "db",
    REDIS_URL: "redis://redis:6379/2",
    JWT_SECRET: expect.stringMatching(/^\w{64}$/) as string,
    MAIN: "postgres://app:app@db:5432/app",
  });
});

it.each([
  ["nodemon", "app.js"],
  ["nodemon --watch other -e js,json", "app.js"],
  ["nodemon --exec babel-node other.js", "other.js"],
  ["tsx watch other.js", "other.js"],
  ["node --watch -r ./app.js other.js", "other.js"],
  ["nodemon unbuilt.js", undefined],
  ["nodemon --exec 'node other.js'", "other.js"],
  ["dotenv -e .env -- cross-env A=1 node other | pino-pretty", "other.js"],
  ["pm2-runtime start other.js", "other.js"],
  ["sh run.sh", "other.js"],
  ["./serve", "serve"],
  ["npm start", undefined],
  ["node unbuilt.js other.js", undefined],
  ["cd server && node app.js", undefined],
])("follows the start script %j, or rejects it", (start, entry) => {
  const cwd = mkdtempSync(join(tmpdir(), "fieldbook-probe-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const files = {
    "package.json": JSON.stringify({ main: "app.js", scripts: { start } }),
    "app.js": "",
    "other.js": "",
    "run.sh": '# Don\'t edit.\nexport A=1\nexec node other.js "$@"',
    serve: "#!/usr/bin/env node",
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const infer = () => inferProject({ cwd, args: [] }).project;
  if (entry === undefined) expect(infer).toThrow("name the entry file");
  else expect(infer()).toMatchObject({ entry, args: [] });
});

it("fails only on new findings, and never passes with a case left out", () => {
  const causes = [{ case: "1.1", when: "<x>" }];
  const finding = {
    key: "hang GET /a",
    check: "hang",
    route: "GET /a",
    summary: "",
    states: [],
    diagram: "",
    causes,
  } as const;
  const build = (accepted: string, unknown: string[]) => {
    const coverage = [{ route: "GET /a", tables: [], tried: 1, total: 2, unknown }];
    return buildReport({ findings: [finding], coverage, unknown: [], notes: [] }, parseAccepted(accepted, "a.txt"), []);
  };
  const reports = [build("hang GET /b", []), build("hang GET /a # Known.", []), build("hang GET /a", ["budget"])];
  expect(reports.map(({ verdict }) => verdict)).toEqual(["failed", "passed", "unknown"]);
  expect(formatJunit(reports[0]!)).toMatch(/failures="1".*&lt;x&gt;/s);
  expect(formatJunit(reports[2]!)).toContain('failures="0" errors="1" skipped="1"');
  expect(() => parseAccepted("\nGET /a", "a.txt")).toThrow("a.txt:2");
});
