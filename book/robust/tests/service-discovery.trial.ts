import { runProgram, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import type { Resolver } from "node:dns/promises";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { createResolver, startAuthority, startUnbound, waitUntil } from "./service-discovery.servers.fixture.ts";
import type { Response, Server } from "./service-discovery.servers.fixture.ts";

interface Watcher {
  readonly addresses: readonly string[];
  readonly error: Error | undefined;
  stop(): void;
}

type Watch = (resolver: Resolver, name: string, intervalMs: number) => Promise<Watcher>;

const oldAddresses = ["127.0.0.2", "127.0.0.3"];
const newAddresses = ["127.0.0.4"];
const name = "api.example";

/** Runs `test` against a new authoritative server, with a function that changes its response. */
async function withAuthority(
  test: (server: Server, setResponse: (next: Response) => void) => Promise<string>,
): Promise<string> {
  let response: Response = oldAddresses;
  const server = await startAuthority(() => response);
  try {
    return await test(server, (next) => (response = next));
  } finally {
    await server.stop();
  }
}

const loadWatcher = async ({ dir }: TrialContext): Promise<Watch> =>
  ((await import(pathToFileURL(join(dir, "watch-backends.mjs")).href)) as { watchBackends: Watch }).watchBackends;

async function testWatcher(context: TrialContext): Promise<void> {
  const watchBackends = await loadWatcher(context);
  const failures: Readonly<Record<string, Response>> = {
    "The watcher’s record is deleted": "NXDOMAIN",
    "The watcher’s record has no addresses": [],
    "The watcher’s record becomes an alias with no addresses": "dangling CNAME",
    "The watcher’s DNS server stops responding": "silence",
  };
  for (const [title, failure] of Object.entries(failures)) {
    await context.testCase(title, async () =>
      withAuthority(async (server, setResponse) => {
        const watcher = await watchBackends(createResolver(server, 1_000), name, 50);
        try {
          setResponse(failure);
          await waitUntil(() => watcher.error !== undefined);
          assert.deepEqual(watcher.addresses, oldAddresses);
          setResponse(newAddresses);
          await waitUntil(() => watcher.error === undefined);
          assert.deepEqual(watcher.addresses, newAddresses);
          return "it keeps both addresses, then follows the repaired record";
        } finally {
          watcher.stop();
        }
      }),
    );
  }
  await context.testCase("The watcher’s interval is NaN, zero, or too long for a timer", async () =>
    withAuthority(async (server) => {
      for (const intervalMs of [Number.NaN, 0, Number.POSITIVE_INFINITY])
        await assert.rejects(watchBackends(createResolver(server), name, intervalMs), /Pass an interval/u);
      return "it throws instead of flooding the resolver";
    }),
  );
  await context.testCase("The watcher starts while the record is missing", async () =>
    withAuthority(async (server, setResponse) => {
      setResponse("NXDOMAIN");
      await assert.rejects(watchBackends(createResolver(server), name, 50), { code: "ENOTFOUND" });
      return "it throws instead of starting with no backends";
    }),
  );
}

const probe = async (context: TrialContext, { port }: Server): ReturnType<typeof runProgram> =>
  runProgram("sh", ["check-dns.sh", name, "127.0.0.1"], { cwd: context.dir, env: { DNS_PORT: String(port) } });

async function testUnbound(context: TrialContext): Promise<void> {
  const config = context.blocks["serve-stale.conf"]!;
  /** Caches the record, changes the authority's response, and looks the record up again after it has expired. */
  const expectLookup =
    (snippet: string, next: Response, expected: readonly string[] | string, description: string) => async () =>
      withAuthority(async (authority, setResponse) => {
        const unbound = await startUnbound(context.dir, authority, snippet);
        try {
          const lookUp = async (): Promise<string> =>
            createResolver(unbound)
              .resolve4(name)
              .then(
                (addresses) => String(addresses.toSorted()),
                (error: NodeJS.ErrnoException) => String(error.code),
              );
          // Not assertions, which a control would count as its expected failure.
          if ((await lookUp()) !== String(oldAddresses)) throw new Error("Unbound didn’t resolve the healthy record");
          if ((await probe(context, unbound)).exitCode !== 1)
            throw new Error("check-dns.sh accepted a caching resolver");
          setResponse(next);
          await sleep(2_500); // Any query before the TTL expires would change what's being tested.
          const result = await lookUp();
          assert.equal(result, String(expected), `the lookup returns ${result}`);
          if (next === "NXDOMAIN") {
            const { stdout } = await runProgram("dig", ["@127.0.0.1", "-p", String(unbound.port), name]);
            assert.ok(Number(/(\d+)\s+IN\s+SOA/u.exec(stdout)?.[1]) <= 30, `the negative TTL is over 30 s: ${stdout}`);
          }
          return description;
        } finally {
          await unbound.stop();
        }
      });
  const servesStale = "it serves the expired addresses";
  await context.testCase(
    "Unbound’s upstream stops responding",
    expectLookup(config, "silence", oldAddresses, servesStale),
  );
  await context.testCase(
    "Unbound’s upstream returns SERVFAIL",
    expectLookup(config, "SERVFAIL", oldAddresses, servesStale),
  );
  await context.testCase(
    "The address changes",
    expectLookup(config, newAddresses, newAddresses, "Unbound returns the new address"),
  );
  await context.testCase(
    "The record is deleted from a zone with a negative TTL of 900 s",
    expectLookup(config, "NXDOMAIN", "ENOTFOUND", "Unbound returns NXDOMAIN, with a TTL of at most 30 s"),
  );
  await context.control("SERVFAIL without serve-expired", expectLookup("", "SERVFAIL", oldAddresses, servesStale));
  await context.control(
    "An address change with a client timeout of 0",
    expectLookup(config.replace("timeout: 1800", "timeout: 0"), newAddresses, newAddresses, "the new address"),
  );
}

async function testWildcard(context: TrialContext): Promise<void> {
  const records = ["example. 60 SOA ns.example. admin.example. 1 60 60 60 60", "*.example. 60 A 127.0.0.9"];
  writeFileSync(join(context.dir, "wildcard.zone"), `${records.join("\n")}\n`);
  await context.testCase("The record is deleted from a zone with a wildcard", async () =>
    withAuthority(async (authority) => {
      const server = await startUnbound(
        context.dir,
        authority,
        "auth-zone:\n  name: example.\n  zonefile: wildcard.zone\n",
      );
      try {
        const watcher = await (await loadWatcher(context))(createResolver(server), name, 60_000);
        watcher.stop();
        assert.deepEqual(watcher.addresses, ["127.0.0.9"]);
        assert.equal((await probe(context, server)).exitCode, 0);
        return "neither snippet notices: the watcher uses the wildcard’s address, and the script passes";
      } finally {
        await server.stop();
      }
    }),
  );
}

async function testProbe(context: TrialContext): Promise<void> {
  const cases: readonly (readonly [string, Response, number])[] = [
    ["a healthy server", oldAddresses, 0],
    ["a deleted record", "NXDOMAIN", 1],
    ["an empty response", [], 1],
    ["an alias with no addresses", "dangling CNAME", 1],
    ["a server that doesn’t respond", "silence", 1],
  ];
  for (const [title, response, expected] of cases) {
    await context.testCase(`The script checks ${title}`, async () =>
      withAuthority(async (server, setResponse) => {
        setResponse(response);
        const { exitCode, stderr } = await probe(context, server);
        assert.equal(exitCode, expected, stderr);
        return expected === 0 ? "it passes" : `it fails with “${stderr.trim()}”`;
      }),
    );
  }
  await context.testCase("The script checks a healthy server, and the user’s .digrc has +short", async () =>
    withAuthority(async ({ port }) => {
      writeFileSync(join(context.dir, ".digrc"), "+short\n");
      const options = { cwd: context.dir, env: { DNS_PORT: String(port), HOME: context.dir } };
      const { exitCode, stderr } = await runProgram("sh", ["check-dns.sh", name, "127.0.0.1"], options);
      assert.equal(exitCode, 0, stderr);
      return "it ignores the file and passes";
    }),
  );
  await context.testCase("The script’s second server comes from an unset variable", async () => {
    // A mock dig, so that a regression can't send a query to the system resolver.
    writeFileSync(join(context.dir, "dig"), "#!/bin/sh\necho ';; flags: qr aa;'\necho 'api. 1 IN A 127.0.0.2'\n", {
      mode: 0o755,
    });
    const env = { PATH: `${context.dir}:${process.env["PATH"]}` };
    const { exitCode, stderr } = await runProgram("sh", ["check-dns.sh", name, "127.0.0.1", ""], {
      cwd: context.dir,
      env,
    });
    assert.equal(exitCode, 1);
    assert.match(stderr, /server: is empty/u);
    return "it fails and names the empty argument";
  });
}

export default trial({
  tools: ["node", "unbound", "dig"],
  async run(context) {
    await testWatcher(context);
    await testUnbound(context);
    await testWildcard(context);
    await testProbe(context);
  },
});
