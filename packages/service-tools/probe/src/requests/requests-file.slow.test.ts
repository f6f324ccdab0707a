import { UserError } from "@fieldbook/kernel";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parseRequests } from "./requests-file.ts";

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
  ["\nPOTS /a", 'r.http:2: Expected a request, such as "POST /orders", or a curl command; got "POTS /a"'],
  ["POST /a\n\nPOST /b", "r.http:3: This request is inside the previous one's body. Put a ### line"],
  ["POST /{{id}}", "{{id}} has no value"],
  ["curl /a --data-urlencode 'a={{id}}'", "{{id}} has no value"],
  ["POST /{{a.response.body.id}}", 'No earlier request is named "a"'],
  ["# @setup\nPOST /a", "no request to probe"],
  ['POST /a\n\n{}\n\n> {% client.global.set("a", 1); %}', /r.http:5: .* is a response handler script/],
  ["GET /a\n> ./check.js", "is a response handler script"],
  ["curl /a\n> {%\n%}", "is a response handler script"],
  ["< {% request.variables.set() %}\nPOST /a", "is a script"],
  ["POST /a\n\n{}\n{{\n  exports.a = {};\n}}", "is a script"],
  ["POST /a\n\n{}\n\n>> out.json", "is a file for the response"],
  ["POST /a\n\n{}\n<> 2024-01-01.200.json", "is a file for the response"],
  ["POST /a\n\n{}\n?? status == 200", "is an assertion"],
  ['POST /a\n\n{"a":1}\n\nHTTP/1.1 200 OK', /r.http:5: .* follows the JSON body/],
  ['POST /a\n\n{"a":"}"} /* why */', "follows the JSON body"],
  ["POST /a\nContent-Type: application/x-www-form-urlencoded\n\na=1\nb=2", "r.http:5: This line would become part"],
  ["POST /a\nX-Request-Type: GraphQL\n\n{ a }\n\n{ b }", "r.http:6: These GraphQL variables aren't valid JSON"],
  ["POST /a\nAuthorization: Digest ann secret", "Digest authentication isn't supported"],
  ["POST /a\n\n< ./absent.json", /r.http:3: Can't read .*absent.json: ENOENT/],
  ["POST /a\n\n< .", "isn't a regular file"],
  ["POST /{{$aadToken new}}", '"{{$aadToken new}}" isn\'t supported'],
  ["POST /{{$randomInt 5 5}}", "$randomInt MIN MAX"],
  ["POST /{{$timestamp 1 week}}", "isn't a valid time"],
  ["POST /{{$processEnv FIELDBOOK_UNSET}}", '"FIELDBOOK_UNSET" isn\'t set'],
  ["# @prompt otp\nPOST /{{otp}}", "doesn't prompt"],
  ["# @disabled\nPOST /a", "@disabled isn't supported"],
  ["@a = {{b}}\n@b = {{a}}\nPOST /{{a}}", "r.http:1: @a depends on itself"],
  ["@a = x\\ny\nPOST /a\nNote: {{a}}", "The note header has a line break"],
  ["# @name a\nGET /a\n###\nPOST /{{a.response.body.//reply[1]/@id}}", "without XPath"],
  ['# @name a\nGET /a\n###\nPOST /{{a.response.body.$[?(@.b == "c")]}}', "without XPath, filters"],
  ["WEBSOCKET /a\n\none\n===\ntwo", "The === separator"],
  ["Invoke-WebRequest -Uri a", "is PowerShell or JavaScript"],
  ['curl ^"http://localhost/a^" ^\n  -H ^"a: b^"', "Copy as cURL (bash)"],
  ['curl.exe "http://localhost/a" `\n  -X POST', "Copy as cURL (bash)"],
  ['curl /a -H "Authorization: Bearer $SHOP_TOKEN"', /"\$SHOP_TOKEN" isn't supported.*\{\{\$processEnv SHOP_TOKEN\}\}/],
  ["curl ${BASE}/a", 'The shell variable "${BASE}"'],
  ['curl /a -d "$(cat a)"', 'would expand "$(cat a)"'],
  ["curl /a -d `date`", 'would expand "`date`"'],
  ['curl /a -d {"a":1,"b":2}', "would expand"],
  ["curl /a -d @- <<EOF\n{}\nEOF", "Input from << isn't supported"],
  ["curl /a -d @-", "Standard input"],
  ["curl /a && curl /b", "several commands"],
  ["curl /a | curl /b", "several commands"],
  ["curl /a|jq", "could be a pipe"],
  ["curl '/a/[1-3]'", 'a request for each value in "[1-3]"'],
  ["curl -T a /a", "-T isn't supported"],
  ["curl /a -H", '"-H" has no value'],
  ["curl /a -u ann", "prompt for a password"],
  ["curl /a -d a -F b=c", "can't combine"],
  ["curl /a -F 'a=b;encoder=base64'", '";encoder=base64" isn\'t supported in -F'],
  ["curl '/a", "unclosed quote"],
])("rejects %j", (text, message) => {
  expect(() => parseRequests(text, "r.http")).toThrow(message);
});

it("reads # @idempotent, and keeps a URL that comes from an earlier response", () => {
  const text = "# @name a\n# @idempotent\nPOST /a\n###\nDELETE {{a.response.headers.location}}";
  expect(parseRequests(text, "a.http")).toMatchObject([
    { isIdempotent: true },
    { isIdempotent: false, path: "{{a.response.headers.location}}", route: "DELETE /:id" },
  ]);
});

// Each of these takes minutes if some step is quadratic.
it.each([
  ["comments", "# a\n".repeat(100_000) + "POST /a", 1],
  ["requests", "# @name a\nGET /\n###\n" + "GET /{{a.response.body.id}}\n###\n".repeat(5000), 5001],
  ["definitions", "@a = 1\n".repeat(50_000) + "POST /{{a}}", 1],
  ["a quoted body", `curl /a -d '${"line\n".repeat(50_000)}'`, 1],
  ["spaces", `POST /a${" ".repeat(300_000)}b\nA: a${" ".repeat(300_000)}b\n\n<a${" ".repeat(300_000)}b`, 1],
  ["open placeholders", `POST /${"{{a.response.".repeat(30_000)}`, 1],
])("reads a large file: %s", (_name, text, count) => {
  expect(parseRequests(text, "r.http")).toHaveLength(count);
});

it("limits variables that grow exponentially", () => {
  const doubled = Array.from({ length: 60 }, (_item, index) => `@v${index + 1} = {{v${index}}}{{v${index}}}`);
  expect(() => parseRequests(`@v0 = ${"x".repeat(1000)}\n${doubled.join("\n")}\nPOST /{{v60}}`, "r.http")).toThrow(
    "more than 50 MB",
  );
});

it("reads any text as requests or rejects it with a location", () => {
  const pieces = [
    "curl /a ",
    "POST /a",
    "\n",
    "\n\n",
    " ",
    "'",
    '"',
    "\\",
    "$",
    "{{",
    "}}",
    "a",
    "#",
    "-d ",
    "-F a=",
    ";",
    "&",
    "|",
    "(",
    "@a=",
    "%",
    "é",
    "?",
    ":",
  ];
  const read = (parts: string[]): void => {
    try {
      parseRequests(parts.join(""), "r.http");
    } catch (error) {
      expect(error).toBeInstanceOf(UserError);
      expect((error as Error).message).toMatch(/^r\.http/);
    }
  };
  const text = fc.tuple(
    fc.constantFrom("curl /a ", "POST /a"),
    fc.array(fc.constantFrom(...pieces), { maxLength: 12 }),
  );
  fc.assert(
    fc.property(text, (parts) => read(parts.flat())),
    { seed: 1, numRuns: 1000 },
  );
});
