import assert from "node:assert/strict";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Supervisor } from "@fieldbook/processes";
import type { SupervisedProcess } from "@fieldbook/processes";
import { freePort, runProgram, trial } from "@fieldbook/test-servers";
import type { TrialContext } from "@fieldbook/test-servers";
import { quoteRunbook } from "../../tests/runbook.fixture.ts";

interface Member {
  readonly name: string;
  readonly peer: string;
  readonly client: string;
  process?: SupervisedProcess;
}

/** An etcd cluster on this machine. */
class Cluster {
  readonly #supervisor = new Supervisor("etcd");
  readonly #flags: readonly string[];
  readonly members: Member[] = [];

  constructor(...flags: readonly string[]) {
    this.#flags = flags;
  }

  async addMember(name: string): Promise<Member> {
    const member = { name, peer: await this.#newUrl(), client: await this.#newUrl() };
    this.members.push(member);
    return member;
  }

  async #newUrl(): Promise<string> {
    return `http://127.0.0.1:${await freePort()}`;
  }

  start(member: Member, state: "new" | "existing", members: readonly Member[] = this.members): void {
    const { name, peer, client } = member;
    const args = {
      "--name": name,
      "--data-dir": join(this.#supervisor.dir, name),
      "--listen-peer-urls": peer,
      "--initial-advertise-peer-urls": peer,
      "--listen-client-urls": client,
      "--advertise-client-urls": client,
      "--initial-cluster": members.map((node) => `${node.name}=${node.peer}`).join(","),
      "--initial-cluster-state": state,
      // Long timeouts, in case the machine is busy.
      "--heartbeat-interval": "250",
      "--election-timeout": "2500",
    };
    member.process = this.#supervisor.start("etcd", [...Object.entries(args).flat(), ...this.#flags]);
  }

  async kill(name: string): Promise<void> {
    await this.members.find((member) => member.name === name)!.process!.kill();
  }

  /** Points etcdctl at the named members. */
  environment(...names: readonly string[]): Readonly<Record<string, string>> {
    const selected = this.members.filter(({ name }) => names.includes(name));
    return { ETCDCTL_API: "3", ETCDCTL_ENDPOINTS: selected.map(({ client }) => client).join(",") };
  }

  /** Whether a write succeeds within two seconds. */
  async acceptsWrites(...names: readonly string[]): Promise<boolean> {
    const args = ["--command-timeout=2s", "put", "channel", "36"];
    return (await runProgram("etcdctl", args, { env: this.environment(...names) })).exitCode === 0;
  }

  async startThree(): Promise<void> {
    for (const name of ["a", "b", "c"]) await this.addMember(name);
    for (const member of this.members) this.start(member, "new");
    await eventually(() => this.acceptsWrites("a", "b", "c"), "the cluster didn't start");
  }

  stop(): Promise<void> {
    return this.#supervisor.close();
  }
}

async function eventually(condition: () => Promise<boolean>, message: string): Promise<void> {
  for (let k = 0; k < 40; k += 1) {
    if (await condition()) return;
    await sleep(250);
  }
  assert.fail(message);
}

type Shell = (command: string, placeholders?: Readonly<Record<string, string>>) => Promise<string>;

/** Runs a runbook's commands against one member, and retries them, as the page says to for membership changes. */
function follow(context: TrialContext, heading: string, env: Readonly<Record<string, string>>): Shell {
  const quote = quoteRunbook(context, heading);
  return async (command, placeholders = {}) => {
    const line = quote(command).replaceAll(/[A-Z_]+/gu, (word) => placeholders[word] ?? word);
    for (let attempt = 1; ; attempt += 1) {
      const { exitCode, stdout, stderr } = await runProgram("sh", ["-c", line], { env, cwd: context.dir });
      if (exitCode === 0) return stdout;
      if (attempt === 60 || !/unhealthy cluster|in sync with leader/u.test(stderr))
        throw new Error(`${line}: ${stderr}`);
      await sleep(500);
    }
  };
}

async function restart(cluster: Cluster, name: string): Promise<void> {
  await cluster.kill(name);
  const member = cluster.members.find((item) => item.name === name)!;
  cluster.start(member, "existing", [member]);
  await eventually(() => cluster.acceptsWrites(name), `${name} rejects writes after a restart`);
}

async function assertDataSurvived(cluster: Cluster, name: string): Promise<void> {
  const { stdout } = await runProgram("etcdctl", ["get", "bystander"], { env: cluster.environment(name) });
  assert.equal(stdout, "bystander\nunchanged\n");
}

/** Adds a member through b, which survives every test. */
async function addVoter(cluster: Cluster, context: TrialContext, name: string): Promise<void> {
  const run = follow(context, "replacing-an-etcd-member", cluster.environment("b"));
  const member = await cluster.addMember(name);
  const printed = await run("etcdctl member add NEW_NAME --learner --peer-urls=PEER_URL", {
    NEW_NAME: name,
    PEER_URL: member.peer,
  });
  assert.ok(await cluster.acceptsWrites("b"), "writes fail before the learner has started");
  cluster.start(
    member,
    "existing",
    cluster.members.filter(({ peer }) => printed.includes(peer)),
  );
  await eventually(
    async () => (await run("etcdctl member list")).includes(`, started, ${name},`),
    `${name} is unstarted`,
  );
  await run("etcdctl member promote NEW_ID", { NEW_ID: /Member +(\w+) added/u.exec(printed)![1]! });
  await eventually(() => cluster.acceptsWrites(name), `${name} didn't join`);
}

async function assertThreeVoters(run: Shell): Promise<void> {
  assert.match(await run("etcdctl member list"), /^(?:.*, started, .*, false\n){3}$/u);
  await run("etcdctl endpoint health --cluster");
}

async function testQuota(cluster: Cluster, context: TrialContext): Promise<void> {
  const env = cluster.environment("a");
  const run = follow(context, "running-out-of-space", env);
  await context.testCase("the database reaches its quota", async () => {
    const put = () => runProgram("etcdctl", ["put", "big"], { env, input: "x".repeat(200_000) });
    await eventually(
      async () => (await put()).stderr.includes("database space exceeded"),
      "the database never filled up",
    );
    const metrics = await (await fetch(`${cluster.members[0]!.client}/metrics`)).text();
    const metric = (series: string): number => Number(new RegExp(`^${series} (.+)$`, "mu").exec(metrics)?.[1]);
    assert.equal(metric("etcd_server_has_leader"), 1);
    assert.ok(metric('grpc_server_handled_total.grpc_code="ResourceExhausted",grpc_method="Put".*') > 0);
    assert.ok(metric("etcd_mvcc_db_total_size_in_bytes") / metric("etcd_server_quota_backend_bytes") > 0.8);
    return "etcd has a leader but rejects writes, and the metrics for both storage alerts show it";
  });
  assert.match(await run("etcdctl alarm list"), /NOSPACE/u);
  await run("etcdctl snapshot save before.db");
  assert.doesNotMatch(await run("etcdctl member list"), /true$/mu);
  const REVISION = /"Revision" : (\d+)/u.exec(await run("etcdctl get any-key --write-out fields"))![1]!;
  await run("etcdctl compact --physical --command-timeout 5m REVISION", { REVISION });
  for (const { client } of cluster.members) {
    await run("ETCDCTL_ENDPOINTS=CLIENT_URL etcdctl defrag --command-timeout 5m", { CLIENT_URL: client });
  }
  await context.control("without step 6, which disarms the alarm", async () => {
    assert.ok(await cluster.acceptsWrites("a"), "there's space again, but writes still fail");
  });
  await context.testCase("a full cluster is compacted, defragmented, and disarmed", async () => {
    await run("etcdctl alarm disarm");
    await run("etcdctl put space-check ok");
    await restart(cluster, "a");
    assert.equal(await run("etcdctl alarm list"), "");
    await run("etcdctl del space-check");
    await assertDataSurvived(cluster, "a");
    return "writes succeed again, including after a restart";
  });
}

async function testReplacement(cluster: Cluster, context: TrialContext): Promise<void> {
  const run = follow(context, "replacing-an-etcd-member", cluster.environment("b"));
  await context.testCase("one of three members is dead", async () => {
    await cluster.kill("c");
    await eventually(() => cluster.acceptsWrites("b"), "there's no new leader");
    await run("etcdctl snapshot save before.db");
    const DEAD_ID = /^(\w+), started, c,/mu.exec(await run("etcdctl member list"))![1]!;
    await run("etcdctl member remove DEAD_ID", { DEAD_ID });
    await addVoter(cluster, context, "d");
    await assertThreeVoters(run);
    await cluster.kill("a");
    await eventually(() => cluster.acceptsWrites("d"), "the new member has no vote");
    await assertDataSurvived(cluster, "d");
    return "its replacement has the data, and the cluster survives the next failure";
  });
}

export default trial({
  tools: ["etcd"],
  async run(context) {
    const { control } = context;
    const cluster = new Cluster("--quota-backend-bytes=2000000");
    const nonStrict = new Cluster("--strict-reconfig-check=false");
    try {
      await cluster.startThree();
      for (const name of ["a", "b", "c"]) await eventually(() => cluster.acceptsWrites(name), `${name} didn't join`);
      await runProgram("etcdctl", ["put", "bystander", "unchanged"], { env: cluster.environment("a") });
      await testQuota(cluster, context);
      await testReplacement(cluster, context);
      await control("with the new member added first, as a voter, and etcd's check disabled", async () => {
        await nonStrict.startThree();
        await nonStrict.kill("c");
        await eventually(() => nonStrict.acceptsWrites("a", "b"), "there's no new leader");
        // The new member is never started.
        const { peer } = await nonStrict.addMember("d");
        const args = ["member", "add", "d", `--peer-urls=${peer}`];
        await runProgram("etcdctl", args, { env: nonStrict.environment("a", "b") });
        assert.ok(await nonStrict.acceptsWrites("a", "b"), "all writes fail: only two of four members are up");
      });
    } finally {
      await cluster.stop();
      await nonStrict.stop();
    }
  },
});
