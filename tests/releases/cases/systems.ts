import type { Cases } from "../case.ts";

const test = "test --bin ./node.mjs --node-count 2 --time-limit 1 --rate 20 --json";
const buggyRaft = "raft --mutant vote-not-durable";
const campaign = (options: string): string => `campaign ${options} --threads 1 --json`;
const saveCounterexample = `shrink ${buggyRaft} --budget 50 --save saved.json`;
const messages = [
  { type: "init", msg_id: 1, node_id: "n0", node_ids: ["n0", "n1", "n2"] },
  { type: "read", msg_id: 2, key: 1 },
].map((body) => `${JSON.stringify({ src: "c1", dest: "n0", body })}\n`);

export const systemCases: Cases = {
  version: { run: "--version" },
  list: { run: "list --json", opaque: ["parameters", "properties", "metrics"].map((key) => `$.experiments[].${key}`) },
  "list-extra-argument": { run: "list raft" },

  "test-echo": { inputs: "nodes", run: `${test} -w echo` },
  "test-duplicate-ids": { inputs: "nodes", run: `${test} -w unique-ids` },
  "test-unknown-workload": { inputs: "nodes", run: `${test} -w missing` },

  "check-linearizable": { inputs: "check", run: "check fresh-read.jsonl --model register --json" },
  "check-stale-read": { inputs: "check", run: "check stale-read.jsonl --model register --json" },
  "check-sequential": { inputs: "check", run: "check stale-read.jsonl -m register --consistency sequential --json" },
  "check-edn": { inputs: "check", run: "check cas.edn --model cas-register --json" },
  "check-write-skew": {
    inputs: "check",
    run: "check write-skew.edn -m list-append --consistency serializable --json",
  },
  "check-own-model": {
    inputs: "check",
    run: "check tickets.jsonl --model ./tickets.mjs --json",
  },
  "check-unknown-model": { inputs: "check", run: "check cas.edn --model regster --json" },
  "check-missing-file": { run: "check missing.edn --model register --json" },

  "database-sqlite": { run: "database sqlite --json", opaque: ["$.results[].history"] },
  "database-unknown-product": { run: "database missing --json" },

  "run-raft": { run: "run raft --runs 1 --json" },
  "run-unknown-experiment": { run: "run missing --json" },

  "campaign-correct": { run: campaign("raft --runs 5") },
  "campaign-mutant": { run: campaign(`${buggyRaft} --runs 300`) },
  "campaign-merge": {
    before: [`${campaign("raft --runs 5")} > a.json`],
    run: "campaign merge a.json --json",
  },
  "campaign-merge-missing-file": { run: "campaign merge a.json b.json --json" },

  "shrink-correct": { run: "shrink raft --runs 10 --json" },
  "shrink-mutant": { run: `shrink ${buggyRaft} --budget 50 --json` },
  "replay-violation": { before: [saveCounterexample], run: "replay saved.json --json" },
  "replay-passing-test": {
    inputs: "nodes",
    before: [`${test} -w echo --save saved.json`],
    run: "replay saved.json --json",
  },

  "mutants-caught": { run: "mutants hybrid-logical-clocks --json" },
  "mutants-unknown-system": { run: "mutants missing --json" },

  "export-otlp": { run: "export raft --format otlp --faults calm --operations 2" },
  "export-jepsen": { run: "export raft --format jepsen --faults calm", patterns: { keywords: /:[a-z]+/g } },
  "export-unknown-format": { run: "export raft --format missing" },

  "node-init": {
    run: "node raft",
    stdin: messages.join(""),
    patterns: { words: /"(src|dest|body|init_ok|in_reply_to|code)"/g },
  },
  "node-unknown-system": { run: "node missing" },
};
