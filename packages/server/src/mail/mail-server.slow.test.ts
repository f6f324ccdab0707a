import { once } from "node:events";
import { createServer } from "node:net";
import type { AddressInfo, Server } from "node:net";
import { SMTPServer } from "smtp-server";
import { expect, it } from "vitest";
import { explainFailure } from "./mail-error.ts";
import { openMailServer } from "./mail-server.ts";

const mail = { to: "ada@example.org", subject: "Test", text: "Does it work?" };

/** Returns the error from sending to this server. */
async function sendAndCatch(url: string): Promise<string> {
  const server = openMailServer({ url, from: "f@example.org" }, { greetingTimeout: 300 });
  const result = await server.deliver(mail).then(
    () => "delivered",
    (error: unknown) => String(error),
  );
  await server.close();
  return result;
}

/** Listens for the duration of `use`, which receives the port. */
async function withListener(server: Server | SMTPServer, use: (port: number) => Promise<void>): Promise<void> {
  server.listen(0, "127.0.0.1");
  const socket = server instanceof SMTPServer ? server.server : server;
  // A client that rejects the certificate disconnects.
  if (server instanceof SMTPServer) server.on("error", () => {});
  await once(socket, "listening");
  await use((socket.address() as AddressInfo).port);
  await new Promise<void>((resolve) => void server.close(() => resolve()));
}

it("distinguishes the causes of failed deliveries without naming the recipient", async () => {
  const errors: string[] = [];
  const attempt = async (url: string): Promise<void> => void errors.push(await sendAndCatch(url));
  await withListener(createServer(), (port) => attempt(`smtp://127.0.0.1:${port}`));
  const rejecting = {
    onAuth: (_: unknown, __: unknown, done: (error: Error) => void) =>
      done(new Error("5.7.139 SMTP AUTH is disabled, even for hush")),
  };
  await withListener(
    new SMTPServer({ ...rejecting, allowInsecureAuth: true, disabledCommands: ["STARTTLS"] }),
    (port) => attempt(`smtp://me:hush@127.0.0.1:${port}`),
  );
  // This server's certificate is self-signed.
  await withListener(new SMTPServer({ secure: true }), async (port) => {
    await attempt(`smtps://127.0.0.1:${port}`);
  });
  const [silent, password, certificate] = errors;
  expect(silent).toContain("isn't responding");
  expect(password).toMatch(/rejected the username or password.*535 5\.7\.139 SMTP AUTH is disabled/);
  expect(certificate).toContain("certificate");
  const refused = { code: "ESOCKET", originalCode: "ECONNREFUSED" };
  expect(explainFailure(refused, { host: "mail:25" }).message).toContain(
    "The mail server mail:25 refused the connection",
  );
  expect(errors.join()).not.toMatch(/ada@|hush/);
});

it("doesn't delay shutdown while the mail server hangs", async () => {
  await withListener(createServer(), async (port) => {
    const server = openMailServer({ url: `smtp://127.0.0.1:${port}`, from: "f@example.org" });
    const delivering = server.deliver(mail).catch(String);
    await server.close(delivering);
    expect(await delivering).toContain("is shutting down");
  });
});

it.for([
  ["", "handbook.example.org"],
  ["?name=relay.example.org", "relay.example.org"],
])("with the URL suffix %j, greets the server as %s", async ([suffix, expected]) => {
  const names: string[] = [];
  const smtp = new SMTPServer({
    authOptional: true,
    disabledCommands: ["STARTTLS"],
    disableReverseLookup: true,
    onMailFrom: (_address, session, done) => {
      names.push(session.hostNameAppearsAs);
      done();
    },
  });
  await withListener(smtp, async (port) => {
    const url = `smtp://127.0.0.1:${port}${suffix}`;
    const server = openMailServer({ url, from: "f@example.org", publicUrl: "https://handbook.example.org:8443" });
    await server.deliver(mail);
    await server.close();
  });
  expect(names).toEqual([expected]);
});
