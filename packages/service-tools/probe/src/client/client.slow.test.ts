// Runs each command in bash with the real curl, and sends it with the probe's client. Both go to a loopback server.
import { execFile, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parseRequests } from "../requests/requests-file.ts";
import { describeRejection } from "../responses.ts";
import { Client } from "./client.ts";

const dir = mkdtempSync(join(tmpdir(), "fieldbook-curl-"));
const received: string[] = [];

/** Removes differences that no service can depend on: the default user agent, a boundary, and equivalent encodings. */
const normalize = (text: string): string =>
  text
    .replace(/^user-agent: (curl\/.*|fieldbook-probe)$/m, "user-agent: default")
    .replaceAll(/boundary=(\S+)/.exec(text)?.[1] ?? /(?!)/g, "BOUNDARY")
    .replaceAll(/^Content-(Disposition|Type)/gm, (name) => name.toLowerCase())
    .replaceAll(/%[\da-f]{2}/g, (code) => code.toUpperCase())
    .replaceAll("%20", "+");

const server = createServer((request, response) => {
  const headers = Object.entries(request.headers)
    .filter(([name]) => !/^(host|connection|content-length)$/.test(name))
    .map(([name, value]) => `${name}: ${String(value)}`);
  void buffer(request).then((body) => {
    received.push(
      normalize([`${request.method} ${request.url}`, ...headers.toSorted(), "", body.toString("latin1")].join("\n")),
    );
    return response.writeHead(request.url === "/rejected" ? 400 : 200, { "set-cookie": "sid=1" }).end();
  });
});
let port = 0;

beforeAll(async () => {
  writeFileSync(join(dir, "data.txt"), "a=1\r\n&b={{é}}\n");
  writeFileSync(join(dir, "image.png"), Buffer.from([0x89, 0, 0xff, 13, 10]));
  writeFileSync(join(dir, "blob"), "blob");
  await once(server.listen(0, "127.0.0.1"), "listening");
  ({ port } = server.address() as AddressInfo);
});
afterAll(() => {
  server.close();
  rmSync(dir, { recursive: true });
});

const parse = (text: string) => parseRequests(text, join(dir, "requests.http"));

const commands = String.raw`curl HOST
curl -sSXPUT 'http://HOST/a?b=1&c=2#top' -o /dev/null # Ann's list
curl http://ann:p%40w@HOST/a
curl http://ann:pw@HOST/a -u bob:é
curl --url HOST/a/./b/../c --oauth2-bearer abc
curl --path-as-is HOST/a/../c
curl 'HOST/a?b\[c\]=1'
curl -g 'HOST/a?b=[1-3]'
curl -I HOST/a
curl -G 'HOST/a?b=1' -d c=2 --data-urlencode 'd=e f&g'
curl HOST/a --json '{"a":' --json '1}'
curl HOST/a --json '{}' -H 'Accept: text/plain' -H 'Content-Type: application/ld+json'
curl HOST/a -d a=1 --data b=2 --data-raw @c --data-ascii ''
curl HOST/a -X PATCH -d ''
curl HOST/a -d @data.txt
curl HOST/a --data-binary @image.png
curl HOST/a --json @data.txt
curl HOST/a --data-urlencode =a=b --data-urlencode é --data-urlencode c@image.png --data-urlencode @data.txt
curl HOST/a -H 'Accept:' -H 'X-Empty;' -H 'X-Two: a' -H 'X-Two: b' -H 'X-Name:  Zoë ✓'
curl HOST/a -H 'Content-Type:' -A '' -d a
curl HOST/a -H 'Transfer-Encoding: chunked' -d abc
curl HOST/a -A agent -e 'http://from/;auto' -b 'a=1; b=2'
curl HOST/a -F name=Ann -F 'note=x;type=text/plain' -F 'q="a;\"b\""' -F 'pad= a '
curl HOST/a -F a=@image.png -F 'b=@blob;filename=c.pdf' -F 'd=<data.txt' -F e=@blob -F 'f=@data.txt;type=a/b'
curl HOST/a --form-string 'a"b=@c;type=d' -H 'Content-Type: multipart/form-data'
curl HOST/a -d $'a\tb\\ \'c\' \xc3\xa9 \101 \q' | cat
curl HOST/a -d "a \$b \"c\" \d \\ $ e"'$f'\ g`.split("\n");

describe.skipIf(spawnSync("curl", ["--version"]).status !== 0)("the client (needs curl)", () => {
  it.each([...commands, "curl HOST/a \\\n  -d \"a\\\nb\n# c\n\n###\" \\\n  -d 'd\\\ne'"])(
    "sends what curl sends: %s",
    async (text) => {
      const command = text.replace("HOST", `127.0.0.1:${port}`);
      received.length = 0;
      // Without the user's environment, curl has no proxy or config file.
      await promisify(execFile)("bash", ["-c", command], {
        cwd: dir,
        env: { PATH: process.env["PATH"], CURL_HOME: dir, HOME: dir },
      });
      await new Client({ port }).send(parse(command)[0]!);
      expect(received).toHaveLength(2);
      expect(received[1]).toBe(received[0]);
    },
  );
});

it("prints a rejected request as it was sent", async () => {
  const [login, guest, order] = parse(
    "# @name a\nGET /\n###\n# @no-cookie-jar\nGET /\n###\nPOST /rejected\n\n{{a.response.status}}",
  );
  const client = new Client({ port });
  client.remember(guest!, await client.send(guest!));
  expect(client.hasCredentials(guest!)).toBe(false);
  client.remember(login!, await client.send(login!));
  const message = describeRejection(order!, await client.send(order!), "", "");
  expect(message).toMatch(/The request was:\n {2}POST \/rejected\n.*cookie: sid=1.*\n\n {2}200\nFix the request/s);
});
