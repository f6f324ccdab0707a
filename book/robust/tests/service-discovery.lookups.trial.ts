import { runProgram, trial } from "@fieldbook/trials";
import type { TrialContext } from "@fieldbook/trials";
import assert from "node:assert/strict";
import { quoteRunbook } from "../../tests/runbook.fixture.ts";
import { startAuthority, startUnbound } from "./service-discovery.servers.fixture.ts";
import type { Response, Server } from "./service-discovery.servers.fixture.ts";

const address = "127.0.0.2";
const healthy = `NOERROR ${address}`;
const commands = { resolver: "dig NAME", authority: "dig @SERVER NAME", unchecked: "dig +cd NAME" };

/** The zone is unsigned, so trusting a key for it fails validation, as a stale DS record does. */
const brokenDnssec = `server:
  module-config: "validator iterator"
  trust-anchor: "example. DS 1 8 2 ${"ab".repeat(32)}"`;

interface Scene {
  /** Runs one of the page's commands, and returns its status and address, or "timeout". */
  readonly dig: (command: keyof typeof commands) => Promise<string>;
  readonly setResponse: (response: Response) => void;
}

/** Stands in for `/etc/resolv.conf` and port 53, so that every query goes to one of the test's servers. */
const redirectDig = (resolver: Server, authority: Server): string => `dig() {
  case $1 in
    @127.0.0.1) command dig -r -p ${authority.port} "$@" ;;
    *) command dig -r -p ${resolver.port} @127.0.0.1 "$@" ;;
  esac
}`;

async function withServers(context: TrialContext, config: string, test: (scene: Scene) => Promise<string>) {
  const quote = quoteRunbook(context, "dns-lookups-are-failing");
  let response: Response = [address];
  const authority = await startAuthority(() => response);
  let resolver: Server | undefined;
  try {
    resolver = await startUnbound(context.dir, authority, config);
    const prelude = redirectDig(resolver, authority);
    const dig: Scene["dig"] = async (command) => {
      const line = quote(commands[command]).replace("SERVER", "127.0.0.1").replace("NAME", "api.example");
      const { stdout } = await runProgram("bash", ["-c", `${prelude}\n${line}`]);
      const status = /status: (\w+)/u.exec(stdout)?.[1];
      if (status === undefined) return /no servers could be reached/u.test(stdout) ? "timeout" : stdout;
      return [status, ...(/\sIN\s+A\s+([\d.]+)$/mu.exec(stdout)?.slice(1) ?? [])].join(" ");
    };
    return await test({ dig, setResponse: (next) => (response = next) });
  } finally {
    await resolver?.stop();
    await authority.stop();
  }
}

async function expectSteps({ dig }: Scene, first: string, second: string): Promise<string> {
  assert.deepEqual([await dig("resolver"), await dig("authority")], [first, second]);
  return `step 1: ${first}; step 2: ${second}`;
}

export default trial({
  tools: ["dig", "unbound"],
  async run(context) {
    const testCase = async (name: string, test: (scene: Scene) => Promise<string>, config = ""): Promise<void> =>
      context.testCase(name, async () => withServers(context, config, test));

    await testCase("DNS is healthy", async (scene) => expectSteps(scene, healthy, healthy));
    await testCase("The record is deleted", async (scene) => {
      scene.setResponse("NXDOMAIN");
      return expectSteps(scene, "NXDOMAIN", "NXDOMAIN");
    });
    await testCase("The record is restored, but the resolver cached its absence", async (scene) => {
      scene.setResponse("NXDOMAIN");
      await scene.dig("resolver");
      scene.setResponse([address]);
      return expectSteps(scene, "NXDOMAIN", healthy);
    });
    await testCase("The name server is failing", async (scene) => {
      scene.setResponse("SERVFAIL");
      assert.equal(await scene.dig("unchecked"), "SERVFAIL");
      return expectSteps(scene, "SERVFAIL", "SERVFAIL");
    });
    await testCase(
      "DNSSEC validation fails",
      async (scene) => {
        const steps = await expectSteps(scene, "SERVFAIL", healthy);
        assert.equal(await scene.dig("unchecked"), healthy);
        return `${steps}; with +cd: ${healthy}`;
      },
      brokenDnssec,
    );
    await testCase(
      "The resolver drops queries",
      async (scene) => expectSteps(scene, "timeout", healthy),
      'server:\n  local-zone: "api.example." deny',
    );
  },
});
