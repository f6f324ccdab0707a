import { runProgram, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import assert from "node:assert/strict";
import { quoteRunbook } from "../../tests/runbook.fixture.ts";
import { startAuthority, startUnbound } from "./service-discovery.servers.fixture.ts";
import type { Response, Server } from "./service-discovery.servers.fixture.ts";

const page = "dns-lookups-are-failing";
const healthy = "NOERROR with an address";
const goBack = "go back to your own name";
const alias = { type: "CNAME", target: "lb.example" } as const;
const externalAlias = { type: "CNAME", target: "lb.other" } as const;

const healthyZone: Readonly<Record<string, Response>> = {
  example: { type: "NS", target: "ns.example" },
  "ns.example": ["127.0.0.1"],
  "api.example": ["127.0.0.2"],
  "lb.example": ["127.0.0.3"],
  "www.other": ["127.0.0.4"],
  "lb.other": ["127.0.0.5"],
};

/** The zone is unsigned, so trusting a key for it fails validation, as a stale DS record does. */
const brokenDnssec = `server:
  module-config: "validator iterator"
  trust-anchor: "example. DS 1 8 2 ${"ab".repeat(32)}"`;

interface Fault {
  readonly records?: Readonly<Record<string, Response>>;
  /** Extra config for the failing machine's resolver. */
  readonly config?: string;
  readonly hasBrokenUpstream?: true;
  /** Set if that resolver looked up the name while it was missing. */
  readonly hasCachedAbsence?: true;
}

/** Runs one of the page's commands on a network, and returns its output. */
type Dig = (command: string, name?: string) => Promise<string>;

/** Stands in for `/etc/resolv.conf` and port 53, so that every query goes to one of the test's servers. */
function createDig(context: TrialContext, resolver: Server, authority: Server): Dig {
  const prelude = `dig() {
    case $1 in
      @127.0.0.1) command dig -r -p ${authority.port} "$@" ;;
      @*) return 1 ;;
      *) command dig -r -p ${resolver.port} @127.0.0.1 "$@" ;;
    esac
  }`;
  return async (command, name = "") => {
    const line = quoteRunbook(
      context,
      page,
    )(command)
      .replace(/[A-Z_]+$/u, name)
      .replace("SERVER_IP", "127.0.0.1");
    return (await runProgram("bash", ["-c", `${prelude}\n${line}`])).stdout.trim();
  };
}

function summarize(output: string): string {
  const status = /status: (\w+)/u.exec(output)?.[1];
  if (status === undefined) return output.includes("no servers could be reached") ? "timeout" : output;
  if (/\sIN\s+A\s+[\d.]+$/mu.test(output)) return `${status} with an address`;
  return status === "NOERROR" && output.includes("CNAME") ? "CNAME" : status;
}

/** Returns the first matching row from `NXDOMAIN` on, for a name whose record is fine. */
async function diagnoseLookup(here: Dig, elsewhere: Dig, name: string, result: string): Promise<string> {
  if (result === healthy) return "Steps 1 and 2 work";
  if (result === "NXDOMAIN") return "NXDOMAIN in step 1";
  if (result === "SERVFAIL" && summarize(await here("dig +cd NAME", name)) === healthy)
    return "SERVFAIL, unless you add +cd";
  const isHealthyElsewhere = summarize(await elsewhere("dig NAME", name)) === healthy;
  return isHealthyElsewhere ? "Only step 1 fails" : "Step 1 fails on another network too";
}

/** Follows the steps, and returns the table's rows that the reader uses, in order. */
async function diagnose(here: Dig, elsewhere: Dig, name: string): Promise<readonly string[]> {
  const first = summarize(await here("dig NAME", name));
  const unrelated = summarize(await here("dig OTHER_NAME", "www.other"));
  const lookUp = async (command: string, value: string) => (await here(command, value)) || elsewhere(command, value);
  const serverName = await lookUp("dig +short +cd NS DOMAIN", "example");
  assert.equal(await lookUp("dig +short +cd SERVER_NAME", serverName), "127.0.0.1");
  const direct = await here("dig @SERVER_IP NAME", name);
  if (unrelated !== healthy) return ["The unrelated name fails too"];
  if (summarize(direct) === "CNAME") {
    const targetRows = await diagnose(here, elsewhere, /\sCNAME\s+(\S+)/u.exec(direct)![1]!);
    if (targetRows.at(-1) !== "Steps 1 and 2 work") return ["Step 2 shows a CNAME", ...targetRows];
    return ["Step 2 shows a CNAME", goBack, await diagnoseLookup(here, elsewhere, name, first)];
  }
  if (summarize(direct) !== healthy) return ["Step 2 fails"];
  return [await diagnoseLookup(here, elsewhere, name, first)];
}

async function diagnoseFault(context: TrialContext, fault: Fault): Promise<readonly string[]> {
  let records = { ...healthyZone, ...fault.records };
  const authority = await startAuthority((name) => records[name] ?? "NXDOMAIN");
  const brokenUpstream = await startAuthority(() => "SERVFAIL");
  const servers = [authority, brokenUpstream];
  const startNetwork = async (upstream: Server, config = ""): Promise<Dig> => {
    const otherZone = `stub-zone:\n  name: "other."\n  stub-addr: 127.0.0.1@${upstream.port}\n`;
    const resolver = await startUnbound(context.dir, upstream, otherZone + config);
    servers.push(resolver);
    return createDig(context, resolver, authority);
  };
  try {
    const here = await startNetwork(fault.hasBrokenUpstream ? brokenUpstream : authority, fault.config);
    if (fault.hasCachedAbsence) {
      const restored = records;
      records = { ...restored, "api.example": "NXDOMAIN" };
      await here("dig NAME", "api.example");
      records = restored;
    }
    return await diagnose(here, await startNetwork(authority), "api.example");
  } finally {
    await Promise.all(servers.map(async (server) => server.stop()));
  }
}

const cases: readonly (readonly [name: string, fault: Fault, ...rows: string[]])[] = [
  ["DNS is healthy", {}, "Steps 1 and 2 work"],
  ["The record is deleted", { records: { "api.example": "NXDOMAIN" } }, "Step 2 fails"],
  ["The record is restored, but the resolver cached its absence", { hasCachedAbsence: true }, "NXDOMAIN in step 1"],
  ["The name server is failing", { records: { "api.example": "SERVFAIL" } }, "Step 2 fails"],
  ["DNSSEC validation fails", { config: brokenDnssec }, "SERVFAIL, unless you add +cd"],
  [
    "The resolver drops the name's queries",
    { config: 'server:\n  local-zone: "api.example." deny' },
    "Only step 1 fails",
  ],
  ["The resolver's upstream is failing", { hasBrokenUpstream: true }, "The unrelated name fails too"],
  [
    "The name is a healthy CNAME",
    { records: { "api.example": alias } },
    "Step 2 shows a CNAME",
    goBack,
    "Steps 1 and 2 work",
  ],
  [
    "A CNAME's target is deleted",
    { records: { "api.example": alias, "lb.example": "NXDOMAIN" } },
    "Step 2 shows a CNAME",
    "Step 2 fails",
  ],
  [
    "A CNAME's target gets no response",
    { records: { "api.example": alias, "lb.example": "silence" } },
    "Step 2 shows a CNAME",
    "Step 2 fails",
  ],
  [
    "DNSSEC validation fails for a CNAME whose target is healthy",
    { records: { "api.example": externalAlias }, config: brokenDnssec },
    "Step 2 shows a CNAME",
    goBack,
    "SERVFAIL, unless you add +cd",
  ],
  [
    "A CNAME is restored, but the resolver cached its absence",
    { records: { "api.example": externalAlias }, hasCachedAbsence: true },
    "Step 2 shows a CNAME",
    goBack,
    "NXDOMAIN in step 1",
  ],
];

export default trial({
  tools: ["dig", "unbound"],
  async run(context) {
    for (const [name, fault, ...rows] of cases) {
      await context.testCase(name, async () => {
        assert.deepEqual(await diagnoseFault(context, fault), rows.map(quoteRunbook(context, page)));
        return `the steps lead to "${rows.join('", and then "')}"`;
      });
    }
  },
});
