import { execFile, spawnSync } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { promisify } from "node:util";
import { expect, it, onTestFinished, vi } from "vitest";
import { createStep } from "../checks/runs.fixture.ts";
import { Client } from "../client/client.ts";
import { toRawBytes } from "../requests/bytes.ts";
import { parseRequests } from "../requests/requests-file.ts";
import { createContext } from "../search/context.ts";
import { formatCommands } from "./curl.ts";

const hasPrograms = ["curl", "jq"].every((name) => spawnSync(name, ["--version"]).status === 0);
const hostile = "@a'\"; $(echo b) `echo c` !! \\n %s\r\n\u001B[0mé😀\n";
const requests = `
# @name page
curl localhost/page
# @name login
curl localhost/login -u 'ann:{{$processEnv PROBE_TOKEN}}' -d 'csrf={{page.response.form.user[csrf]}}&t={{%$processEnv PROBE_TOKEN}}'

PUT {{login.response.headers.location}}?a[0]=é
Authorization: Bearer {{login.response.body.$.items[0].token}}
X-Csrf: {{page.response.cookies.sid}}

{"key": "{{$processEnv PROBE_TOKEN}}", "deep": "{{login.response.body.$..token}}"}`;

it.skipIf(!hasPrograms).each([0, 0.1])(
  "sends what the probe sent, with a head start of %s s (needs curl and jq)",
  async (headStartSeconds) => {
    const received: unknown[] = [];
    const server = createServer((request, response) => {
      void buffer(request).then((body) => {
        const { authorization, cookie, "x-csrf": csrf, "content-type": type } = request.headers;
        received.push([request.method, request.url, authorization, cookie, csrf, type, body.toString("latin1")]);
        // Without a path, the first PUT would set a second cookie, which curl sends if that response beats the other PUT.
        response.writeHead(200, {
          "set-cookie": "sid=a%3Db; Path=/",
          location: `http://${request.headers.host}/orders/1`,
        });
        return response.end(
          request.url === "/page" ? '<input value="x+/="\n name="user[csrf]">' : '{"items":[{"token":"t $(1)"}]}',
        );
      });
    }).listen(0, "127.0.0.1");
    onTestFinished(() => void (server.close(), vi.unstubAllEnvs()));
    await once(server, "listening");
    const { port } = server.address() as AddressInfo;
    const token = "hunter2 &$x";
    vi.stubEnv("PROBE_TOKEN", token);
    const steps = parseRequests(requests, "a.http");
    const bytes = toRawBytes(Buffer.from(Array.from({ length: 256 }, (_item, byte) => byte)));
    const after = [hostile, "@a'b $(echo c)", bytes].map((body) => createStep("POST /'$(a)", { body }));
    const [client, last] = [new Client({ port }), steps.at(-1)!];
    for (const step of [...steps, last, ...after]) await client.sendEarlier(step, steps);
    const expected = received.splice(0);
    const { earlier, secrets } = createContext({ steps }, steps.slice(0, -1), new Set());
    const script = formatCommands({ before: earlier, pair: [last, last], after, headStartSeconds }, secrets).join("\n");
    expect(script).not.toMatch(/hunter|YW5uO|[^\n -~]/);
    const run = (env: object) =>
      promisify(execFile)("bash", ["--norc", "-c", script], {
        env: { PATH: process.env["PATH"], SERVICE: `http://127.0.0.1:${port}`, ...env },
      });
    await expect(run({})).rejects.toThrow("PROBE_TOKEN: parameter");
    expect(await run({ PROBE_TOKEN: token })).toMatchObject({ stderr: "" });
    expect(received).toEqual(expected);
  },
);
