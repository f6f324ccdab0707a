import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import type { Trial } from "../experiments/trial.ts";
import { explainControlFailure } from "../experiments/trial.ts";
import { request } from "../records.fixture.ts";
import { Client } from "./client.ts";

const get = (path: string) => ({ name: `GET ${path}`, method: "GET", path });

/** Logs in to a service where /rotate replaces the session, and /down clears its cookie. */
async function logIn(): Promise<Client> {
  let oldestValid = 0;
  let latest = 0;
  const server = createServer(({ url, headers }, response) => {
    const isValid = Number(headers.cookie?.slice("sid=".length)) >= oldestValid;
    if (url === "/rotate") oldestValid = latest + 1;
    if (url === "/login" || url === "/rotate") response.setHeader("set-cookie", `sid=${(latest += 1)}`);
    if (url === "/down") response.setHeader("set-cookie", "sid=gone; Expires=Thu, 01 Jan 1970 00:00:00 GMT");
    response.writeHead(url === "/login" || (isValid && url !== "/down") ? 200 : 403).end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const client = new Client(
    () => ({ host: "127.0.0.1", port: (server.address() as AddressInfo).port }),
    [get("/login")],
  );
  await client.logIn(60_000);
  return client;
}

it("keeps a rotated cookie", async () => {
  const client = await logIn();
  await client.send(get("/rotate"), 60_000);
  expect((await client.send(get("/"), 60_000)).outcome).toBe(200);
});

it.each([true, false])("only reports a lost login if there was one (%s)", async (isOneUser) => {
  const client = await logIn();
  await client.send(get("/down"), 60_000, { isOneUser });
  expect(await client.replaceLostLogin(get("/"), 60_000)).toBe(isOneUser);
  expect((await client.send(get("/"), 60_000)).outcome).toBe(200);
});

it.each([
  [429, true],
  [401, false],
  [403, false],
])("a control that gets a %i is a rate limit, and isn't rerun: %s", (status, isRateLimit) => {
  const { hint, isTransient } = explainControlFailure("", [request(status)], { baseline: 5 } as Trial);
  expect([hint.includes("rate limit"), isTransient]).toEqual([isRateLimit, !isRateLimit]);
});
