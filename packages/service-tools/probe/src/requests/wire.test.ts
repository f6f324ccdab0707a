import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { selectText } from "./references.ts";
import { parseRequests } from "./requests-file.ts";
import { formatRequest, toWire } from "./wire.ts";

const dir = mkdtempSync(join(tmpdir(), "fieldbook-requests-"));
afterAll(() => rmSync(dir, { recursive: true }));
writeFileSync(join(dir, "image.png"), Buffer.from([0x89, 0, 0xff, 10]));
writeFileSync(join(dir, "note.txt"), "é {{who}} {{a.response.body.id}}\n");
writeFileSync(join(dir, ".env"), "\uFEFFKEY=top secret\n");

const response = {
  headers: { location: "http://shop/notes/7#top" },
  body: { id: 7, name: "A & B", list: [{ id: 8 }] },
};
const lookUp = (_name: string, path: string): string => selectText(response, path)!;
const parse = (text: string) =>
  parseRequests(`# @name a\nPOST /a\n\n{"n":1}\n###\n${text}`, join(dir, "r.http"), Date.UTC(2024, 0, 31));
const send = (text: string) => toWire(parse(text).at(-1)!, { host: "app", cookies: "sid=1", lookUp });
const form = "POST /a\nContent-Type: application/x-www-form-urlencoded\n\n";

it.each([
  ["a comment after the body", 'POST /a\n\n{"a":1}\n\n# Next, cancel it.\n@b = 1\n###', '{"a":1}'],
  ["comments in JSON", 'POST /a\n\n// One\n{\n  // "b": 2,\n  "a": 1\n}', '{\n  "a": 1\n}'],
  ["a definition in JSON", 'POST /a\n\n{\n@b = 1\n"a": {{b}}}', '{\n\n"a": 1}'],
  ["XML after a comment", "POST /a\nContent-Type: text/xml\n\n# One\n<a/>", "<a/>"],
  ["Markdown", "POST /a\nContent-Type: text/markdown\n\n# Tea\n\n> Hot\n\n// Next", "# Tea\n\n> Hot"],
  ["a multiline form", `${form}item=tea\n# &size=1\n&count=2\n  &note=a b`, "item=tea&count=2&note=a b"],
  ["several JSON values", 'POST /a\n\n{"a":1}\n{"a":2}', '{"a":1}\n{"a":2}'],
  ["a file", "POST /a\n\n< ./note.txt", Buffer.from("é {{who}} {{a.response.body.id}}\n").toString("latin1")],
  ["a file with variables", "@who = Ann\nPOST /a\n\n<@ note.txt", "é Ann 7\n"],
  ["a file in Latin-1", "@who = Ann\nPOST /a\n\n<@latin1 note.txt", "Ã© Ann 7\n"],
  [
    "a binary upload",
    "POST /a\nContent-Type: multipart/form-data; boundary=b\n\n--b\nA: b\n\n< image.png\n--b--",
    "--b\r\nA: b\r\n\r\n\x89\0\xFF\n\r\n--b--\r\n",
  ],
  [
    "GraphQL",
    'POST /a\nX-REQUEST-TYPE: GraphQL\n\nquery Find($id: ID) {\n\n  a(b: "c") }\n\n{ "id": {{a.response.body.id}}, "q": "a b" }',
    '{"query":"query Find($id: ID) {\\n\\n  a(b: \\"c\\") }","operationName":"Find","variables":{"id":7,"q":"a b"}}',
  ],
  ["a variable that's defined later", "POST /a\n\n{{b.c}}\n###\n@b.c = x\\ty{{d}}\n@d = z", "x\tyz"],
  ["a redefined variable", "@b = 1\n@b = {{b}}2\nPOST /a\n\n{{b}}\n###\n@b = 3", "12"],
  ["percent-encoding", "@b = 1/{{a.response.body.name}}\nPOST /a\n\n{{%b}}", "1%2FA%20%26%20B"],
  ["an earlier request", "POST /a\n\n{{a.request.body.$.n}} {{a.request.headers.Content-Type}}", "1 application/json"],
  [
    "JSONPath",
    "POST /a\n\n{{a.response.body.$.list[*].id}} {{a.response.body.$['id']}} {{a.response.body.$..[0].id}}",
    "8 7 8",
  ],
  ["times", "POST /a\n\n{{$timestamp -1 d}} {{$datetime iso8601 1 M}}", "1706572800 2024-02-29T00:00:00.000Z"],
  [
    "date formats",
    'POST /a\n\n{{$datetime "D.MM.YYYY [at] HH"}} {{$datetime rfc1123}}',
    "31.01.2024 at 00 Wed, 31 Jan 2024 00:00:00 GMT",
  ],
  ["12-hour times and names", "POST /a\n\n{{$datetime 'dddd, MMMM D hh:mm A' 15 h}}", "Wednesday, January 31 03:00 PM"],
  ["a number and a setting", "POST /a\n\n{{$randomInt -3 -2}} {{$dotenv KEY}}", "-3 top secret"],
  [
    "a reference in curl",
    'curl /a --data-urlencode "b={{a.response.body.name}}" -d c={{a.response.body.list[0].id}}',
    "b=A%20%26%20B&c=8",
  ],
])("sends the body of %s", (_name, text, body) => {
  expect(send(text).body).toBe(body);
});

it.each([
  ["GET /a HTTP/1.1\n  ?page=2\n  # &b=1\n  &size=é", "GET /a?page=2&size=%C3%A9"],
  ["propfind http://shop/a/../b#top", "PROPFIND /b"],
  ["DELETE {{a.response.headers.Location}}", "DELETE /notes/7"],
  ["curl localhost/a?b=1&c[d]=2 # Ann's list", "GET /a?b=1&c[d]=2"],
  ["curl localhost/Users(1)", "GET /Users(1)"],
  ["$ curl localhost/a\n  -X PUT > out.json 2>&1", "PUT /a"],
])("sends the request line of %j", (text, line) => {
  const { method, path } = send(text);
  expect(`${method} ${path}`).toBe(line);
});

it.each([
  ["GET /a\nAuthorization: Basic ann:pw", "authorization", `Basic ${btoa("ann:pw")}`],
  ["GET /a\nAuthorization: Basic ann pw", "authorization", `Basic ${btoa("ann:pw")}`],
  ["GET /a\nAuthorization: Basic YTpi", "authorization", "Basic YTpi"],
  ["curl /a -u 'ann:{{a.response.body.id}}'", "authorization", `Basic ${btoa("ann:7")}`],
  ["GET /a\nAccept: a/b\nAccept: c/d", "accept", "a/b,c/d"],
  ["GET /a", "cookie", "sid=1"],
  ["# @no-cookie-jar\nGET /a", "cookie", undefined],
  ["POST /a\nX-Request-Type: GraphQL\n\n{ a }", "x-request-type", undefined],
])("sends the header of %j", (text, name, value) => {
  expect(send(text).headers[name]).toBe(value);
});

it("gives each request its own UUID, which is the same in every run", () => {
  const text = `@id = {{$guid}}\n${"POST /a\n\n{{id}} {{id}}\n###\n".repeat(2)}`;
  const [, one, other] = parse(text);
  expect(one!.body).toMatch(/^([\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}) \1$/);
  expect(other!.body).not.toBe(one!.body);
  expect(parse(text)[1]).toEqual(one);
});

it("prints a request without values from the environment or control characters", () => {
  const text = "POST /a?k={{$dotenv KEY}}\nAuthorization: Basic ann:{{$dotenv KEY}}\n\n\u001B{{$dotenv KEY}}\né";
  expect(formatRequest(send(text), parse(text)[1]!).split("\n")).toEqual([
    "  POST /a?k={{$dotenv KEY}}",
    "  host: app",
    "  user-agent: fieldbook-probe",
    "  accept: */*",
    "  cookie: sid=1",
    "  authorization: Basic (hidden)",
    "  content-length: 14",
    "",
    "   {{$dotenv KEY}}",
    "  é",
  ]);
});
