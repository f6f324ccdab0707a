import { runProgram, trial } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";

/** The code under test: fetches a site's settings and falls back to the last known ones. */
const client = `export const lastKnown = { channel: 6 };
export async function getSettings(site, server) {
  try {
    const response = await fetch(\`\${server}/sites/\${site}\`, { signal: AbortSignal.timeout(1500) });
    if (!response.ok) throw new Error("The server returned " + response.status);
    return await response.json();
  } catch {
    return lastKnown;
  }
}
`;

const headerTimeout = "try { const abort = new AbortController(), timer = setTimeout(() => abort.abort(), 1500);";

export default trial({
  tools: ["node"],
  async run({ dir, testCase, control }) {
    const expectPass = async (text: string): Promise<string> => {
      writeFileSync(join(dir, "settings.mjs"), text);
      const args = ["--test", "--test-force-exit", "--test-reporter=tap", "settings.test.mjs"];
      const { exitCode, stdout } = await runProgram(process.execPath, args, { cwd: dir, timeout: 60 });
      const failed = [...stdout.matchAll(/^not ok \d+ - the last known settings are used when (.*)$/gmu)];
      assert.equal(exitCode, 0, `it fails when ${failed.map(([, fault = ""]) => fault).join(", and when ")}`);
      assert.match(stdout, /^# pass 6$/mu);
      return "it passes all six tests";
    };
    await testCase("a client that handles its errors", () => expectPass(client));
    await control("a client that parses the JSON but ignores the status", () =>
      expectPass(client.replace("!response.ok", "false")),
    );
    await control("a client whose timeout doesn't cover the body", () =>
      expectPass(
        client
          .replace("AbortSignal.timeout(1500)", "abort.signal")
          .replace("try {", headerTimeout)
          .replace("if (", "clearTimeout(timer); if ("),
      ),
    );
    await control("a client that never calls the server", () => expectPass(client.replace("try {", "try { throw 1;")));
    await control("a client that stores an error as its last known settings", () =>
      expectPass(
        client
          .replace("const lastKnown", "let lastKnown")
          .replace("!response.ok", "false")
          .replace("return await", "return lastKnown = await"),
      ),
    );
    await control("a client that returns its last known settings but then erases them", () =>
      expectPass(
        client.replace("return lastKnown;", "const copy = { ...lastKnown }; delete lastKnown.channel; return copy;"),
      ),
    );
    await control("a client with no last known settings", () =>
      expectPass(client.replace("{ channel: 6 }", "undefined")),
    );
    await control("a client whose last known settings are empty", () =>
      expectPass(client.replace("{ channel: 6 }", "{}")),
    );
    await control("a client that retries forever", () =>
      expectPass(
        client.replace(
          "return lastKnown;",
          "await new Promise((r) => setTimeout(r, 200)); return getSettings(site, server);",
        ),
      ),
    );
    await control("a client with no timeout", () =>
      expectPass(client.replace("AbortSignal.timeout(1500)", "undefined")),
    );
    await control("a client that checks neither the status nor the body", () =>
      expectPass(client.replace("!response.ok", "false").replace("await response.json()", "await response.text()")),
    );
  },
});
