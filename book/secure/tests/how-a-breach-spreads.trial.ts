import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { runProgram, trial } from "@fieldbook/test-servers";

/** Returns the status for a request's token, or 0 to drop the connection. */
type Api = (token: string, count: number) => number;

const accepting =
  (...tokens: readonly string[]): Api =>
  (token) =>
    tokens.includes(token) ? 200 : 401;

interface Rotation {
  readonly before?: Api;
  readonly after: Api;
  /** What the old token's file holds for the second check. */
  readonly oldToken?: string;
  /** Another path to check before the rotation, after the main one. */
  readonly otherRegion?: string;
  /** Default: "http://". */
  readonly scheme?: string;
  readonly env?: Readonly<Record<string, string>>;
}

/** Runs both checks against a local API, and returns the exit code and output of each. */
async function rotate(script: string, dir: string, rotation: Rotation): Promise<readonly [string, string]> {
  const cwd = mkdtempSync(join(dir, "rotation-"));
  let api = rotation.before ?? accepting("old");
  let count = 0;
  const server = createServer((request, response) => {
    const status = api(request.headers.authorization?.replace(/^Bearer ?/u, "") ?? "", (count += 1));
    if (status === 0) request.socket.destroy();
    else response.writeHead(status).end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `${rotation.scheme ?? "http://"}127.0.0.1:${(server.address() as AddressInfo).port}/status`;
  const check = async (...args: readonly string[]): Promise<string> => {
    const env = { no_proxy: "127.0.0.1", ...rotation.env };
    const { exitCode, stdout } = await runProgram("sh", ["check.sh", ...args], { cwd, env });
    return `${exitCode} ${stdout.trim()}`;
  };
  try {
    for (const [file, text] of Object.entries({ "check.sh": script, old: "old\n", new: "new\n" })) {
      writeFileSync(join(cwd, file), text);
    }
    const before = await check("before", url, "old");
    if (rotation.otherRegion !== undefined) await check("before", url + rotation.otherRegion, "old");
    api = rotation.after;
    if (rotation.oldToken !== undefined) writeFileSync(join(cwd, "old"), rotation.oldToken);
    return [before, await check("after", url, "old", "new")];
  } finally {
    server.close();
  }
}

const mistyped: Rotation = { after: accepting("old", "new"), oldToken: "odl" };
const forbidding: Api = (token) => (token === "new" ? 200 : 403);
const oneStaleServer: Api = (token, count) => (count % 5 === 0 ? 200 : accepting("new")(token, count));

const cases: readonly (readonly [name: string, rotation: Rotation, expected: RegExp])[] = [
  ["the rotation worked", { after: accepting("new") }, /^0 PASSED/u],
  ["a second region was checked too", { after: accepting("new"), otherRegion: "/eu" }, /^0 PASSED/u],
  ["a different key was rotated", { after: accepting("old", "new") }, /^1 FAILED/u],
  ["one server in five still accepts the old token", { after: oneStaleServer, env: { ATTEMPTS: "5" } }, /^1 FAILED/u],
  ["the old token is mistyped", mistyped, /^2 UNKNOWN.*never seen working/u],
  ["the API drops connections", { after: () => 0 }, /^2 UNKNOWN.*000/u],
  ["the API rejects every token", { after: accepting() }, /^2 UNKNOWN.*new token got 401/u],
  ["the old token is rate limited", { after: (token) => (token === "new" ? 200 : 429) }, /^2 UNKNOWN.*429/u],
  ["the old token gets 403", { after: forbidding }, /^2 UNKNOWN.*403/u],
  ["the API is declared to reject with 403", { after: forbidding, env: { REJECTED: "403" } }, /^0 PASSED/u],
];

export default trial({
  tools: ["curl"],
  async run({ blocks, dir, testCase, control }) {
    const script = blocks["check-old-key.sh"]!;
    for (const [name, rotation, expected] of cases) {
      await testCase(name, async () => {
        const [before, after] = await rotate(script, dir, rotation);
        assert.match(before, /^0 READY/u);
        assert.match(after, expected);
        return after.slice(2);
      });
    }
    await testCase("the URL doesn't need a token", async () => {
      const [before] = await rotate(script, dir, { before: () => 200, after: () => 200 });
      assert.match(before, /^2 UNKNOWN.*needs no token/u);
      return before.slice(2);
    });
    for (const [name, settings, expected] of [
      ["the URL has no scheme", { scheme: "" }, /^2 UNKNOWN.*https/u],
      ["ATTEMPTS is 0", { env: { ATTEMPTS: "0" } }, /^2 UNKNOWN.*ATTEMPTS/u],
    ] as const) {
      await testCase(name, async () => {
        let requests = 0;
        const counting: Api = () => {
          requests += 1;
          return 200;
        };
        const [, after] = await rotate(script, dir, { before: counting, after: counting, ...settings });
        assert.match(after, expected);
        assert.equal(requests, 0);
        return `${after.slice(2)}, and no token was sent`;
      });
    }
    await control("without the check from before the rotation, a mistyped token passes", async () => {
      const trusting = script.replace("grep -qsxF", "true");
      const [, after] = await rotate(trusting, dir, mistyped);
      assert.doesNotMatch(after, /PASSED/u);
    });
  },
});
