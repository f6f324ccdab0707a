import { programFaults, topologies, workloads } from "@fieldbook/host";
import type { Command } from "commander";

const collect = (text: string, previous: readonly string[] = []): readonly string[] => [...previous, text];

/** Adds the options of `maelstrom test`, with the same defaults. */
export function addMaelstromOptions(command: Command): Command {
  return command
    .requiredOption("--bin <file>", "the executable that runs one node")
    .option("-w, --workload <name>", "a built-in workload (see below), or a file that exports a custom one", "lin-kv")
    .option("--node-count <number>", "number of nodes, named n0, n1, and so on (overrides --nodes)")
    .option("-n, --node <name>", "a node name (repeatable)", collect)
    .option("--nodes <names>", "comma-separated node names (default: n1,n2,n3,n4,n5)")
    .option("--nodes-file <file>", "a file with one node name per line")
    .option("--time-limit <seconds>", "how long clients send requests", "60")
    .option("--rate <number>", "requests per second across all clients", "5")
    .option("--concurrency <number>", "number of clients; 2n means two per node", "1n")
    .option("--nemesis <faults>", "comma-separated faults to inject: partition, kill, pause")
    .option("--nemesis-interval <seconds>", "mean length of each fault and of the gap after it", "10")
    .option("--latency <ms>", "mean latency between nodes", "0")
    .option("--latency-dist <kind>", "latency distribution: constant, uniform, or exponential", "constant")
    .option("--topology <kind>", `the topology sent to broadcast nodes: ${topologies.join(", ")}`, "grid")
    .option("--availability <fraction>", "fraction of requests that must succeed (0 to 1, or total)")
    .option("--consistency-models <names>", "comma-separated isolation levels to check", "strict-serializable")
    .option("--key-count <number>", "number of keys in use at a time")
    .option("--max-txn-length <number>", "maximum operations per transaction", "4")
    .option("--max-writes-per-key <number>", "mean number of writes before a key is retired", "16")
    .option("--test-count <number>", "Maelstrom's name for --runs", "1")
    .option("--log-stderr", "print the nodes' stderr")
    .option("--log-net-send", "print each message sent")
    .option("--log-net-recv", "print each message received");
}

/** Adds the Jepsen options that `maelstrom test` accepts but that have no effect on local programs. */
export function addIgnoredOptions(command: Command): Command {
  for (const flag of ["--leave-db-running", "--logging-json", "--no-ssh", "--strict-host-key-checking"]) {
    command.addOption(command.createOption(flag).hideHelp());
  }
  for (const flag of ["--username <name>", "--password <text>", "--ssh-private-key <file>"]) {
    command.addOption(command.createOption(flag).hideHelp());
  }
  return command;
}

/** Adds the options that Maelstrom doesn't have. */
export function addFieldbookOptions(command: Command): Command {
  const workloadList = workloads.map(({ name, description }) => `  ${name.padEnd(16)} ${description}`).join("\n");
  return command
    .option("-s, --seed <number>", "random seed for requests and faults", "1")
    .option("-r, --runs <number>", "number of seeds to test, stopping at the first that doesn't pass")
    .option("--clock <kind>", "virtual, real, or auto (virtual if the machine and program support it)", "auto")
    .option("--timeout <seconds>", "wall-clock limit for a run in virtual time (default: 120 with --clock auto)")
    .option(
      "--faults <kinds>",
      `more faults to inject (${programFaults.join(", ")}), or a JSON file of scripted faults`,
    )
    .option("--save <file>", "save the run, minimized if it failed, for replay, shrink, and export")
    .option("--html <file>", "write an HTML report with a diagram and each node's log")
    .option("--force", "overwrite existing files")
    .option("--json", "print the result as JSON")
    .addHelpText(
      "after",
      `
Arguments after -- are passed to the program.

Workloads:
${workloadList}
`,
    );
}
