import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, expect, it } from "vitest";
import { parseRequests } from "../requests/requests-file.ts";
import { Client } from "./client.ts";

// Signing in changes the session and its tokens, and each form has its own token.
let session = 0;
const form = (action: string): string =>
  `<form action="${action}"><input value='${action}+&amp;${session}' name=user[check]></form>`;
const server = createServer((request, response) => {
  const { method, url, headers } = request;
  if (url === "/hang") return;
  void text(request).then((body) => {
    if (method === "GET" && url === "/enter") return response.setHeader("set-cookie", "guest=1").end(form("/enter"));
    if (url !== "/enter" && headers.cookie !== `app.id=${session}%3D`) return response.writeHead(403).end();
    if (method === "GET")
      return response.end(`<!-- ${form("/notes").replace("+", "")} -->${form("/leave")}${form("/notes")}`);
    const hasToken =
      new URLSearchParams(body).get("check") === `${url}+&${session}` || headers["x-check"] === `${session}=`;
    if (!hasToken) return response.writeHead(419).end();
    if (url === "/enter") response.setHeader("set-cookie", [`app.id=${++session}%3D; Path=/`, "guest=; Max-Age=0"]);
    return response.writeHead(302, { location: "home" }).end();
  });
});
beforeAll(() => once(server.listen(0, "127.0.0.1"), "listening"));
afterAll(() => void server.close());

async function signIn(command: string) {
  const steps = parseRequests(
    `# @name page
curl localhost/enter
# @name home
curl localhost/enter -d 'check={{page.response.form.user[check]}}'
${command}`,
    "requests.http",
  );
  const client = new Client({ port: (server.address() as AddressInfo).port });
  for (const step of steps.slice(0, 2)) expect((await client.sendEarlier(step, steps)).isAccepted).toBe(true);
  return { client, step: steps[2]! };
}

it.each([
  "-d 'check={{home.response.form.user[check]}}'",
  "--data-urlencode 'check={{home.response.form.user[check]}}'",
  "-X POST -H 'X-Check: {{home.response.cookies.app.id}}'",
])("sends and renews a CSRF token: %s", async (options) => {
  const { client, step } = await signIn(`curl localhost/notes ${options}`);
  const [restore, saved] = [client.save(), session];
  expect((await client.send(step)).status).toBe(302);
  session++;
  expect((await client.send(step)).status).toBe(403);
  await client.signIn(step);
  expect((await client.send(step)).status).toBe(302);
  session = saved;
  restore();
  expect((await client.send(step)).status).toBe(302);
});

it("lists a page's fields when one is missing", async () => {
  const { client, step } = await signIn("curl localhost/notes -d '{{home.response.form.typo}}'");
  expect(() => client.send(step)).toThrow("has these names: user[check]");
});

it("counts an aborted request as hung", async () => {
  const { client, step } = await signIn("curl localhost/hang");
  expect((await client.send(step, { signal: AbortSignal.timeout(5) })).status).toBe("hung");
});

it("lists a request's first response, because a repeated sign-in gets rolled back", () => {
  const [client, [step]] = [new Client({ port: 0 }), parseRequests("POST /enter", "a.http")];
  for (const id of [1, 2]) client.remember(step!, { status: 200, body: { id } });
  expect(client.listResponses([step!])).toEqual([{ status: 200, body: { id: 1 } }]);
});
