import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll } from "vitest";
import { workloads } from "../workloads/workloads.ts";
import type { TestConfig } from "./config.ts";
import type { Report } from "./report.ts";
import { runTest } from "./run-test.ts";
import type { TestRequest } from "./run-test.ts";

/** A temporary directory that's removed after the test file. */
export const dir = mkdtempSync(join(tmpdir(), "fieldbook-programs-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

let count = 0;

/** Writes an executable and returns its path. */
export function writeExecutable(source: string): string {
  const path = join(dir, `node-${(count += 1)}`);
  writeFileSync(path, source, { mode: 0o755 });
  return path;
}

/** Writes a Node.js node that responds to `init` and runs `handler` for every other message, after running `setup` once. */
export const writeJsNode = (handler: string, setup = ""): string =>
  writeExecutable(`#!${process.execPath}
let self, nodes;
const print = (message) => process.stdout.write(JSON.stringify(message) + "\\n");
const send = (dest, body) => print({ src: self, dest, body });
${setup}
require("node:readline").createInterface({ input: process.stdin }).on("line", async (line) => {
  const message = JSON.parse(line);
  const { src, body } = message;
  const reply = (fields) => send(src, { type: body.type + "_ok", in_reply_to: body.msg_id, ...fields });
  if (body.type === "init") return [self, nodes] = [body.node_id, body.node_ids], reply();
  ${handler}
});
`);

/** A handler for a correct echo node. */
export const echoHandler = "reply({ echo: body.echo });";

export const configureNodes = (nodes: number): Pick<TestConfig, "names" | "clients"> => ({
  names: Array.from({ length: nodes }, (_, index) => `n${index}`),
  clients: nodes,
});

/** Runs a one-second test on one node, unless `config` says otherwise. */
export const testProgram = (
  workload: string,
  bin: string,
  config: Partial<TestConfig> = {},
  request: Partial<TestRequest> = {},
): Promise<Report> =>
  runTest({
    workload: workloads.find(({ name }) => name === workload)!,
    config: {
      workload,
      bin,
      args: [],
      ...configureNodes(1),
      rate: 10,
      duration: 1_000_000,
      latency: 0,
      latencyKind: "constant",
      topology: "grid",
      faults: [],
      faultInterval: 1_000_000,
      maxTxnLength: 4,
      maxWritesPerKey: 16,
      consistency: ["strict-serializable"],
      ...config,
    },
    ...request,
  });

/** Formats the verdict and its explanation so that a failing assertion shows both. */
export const formatOutcome = ({ verdict, message }: Report): string =>
  verdict === "passed" ? verdict : `${verdict}: ${message}`;
