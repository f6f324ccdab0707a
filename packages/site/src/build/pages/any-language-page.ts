import { bookDir } from "@fieldbook/book/dir";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { escapeHtml } from "../html.ts";
import type { Page } from "./page.ts";

interface Challenge {
  /** The name of its example programs. */
  readonly id: string;
  readonly title: string;
  readonly task: string;
  /** Why the first attempt fails. */
  readonly failure: string;
  readonly solution: string;
}

const challenges: readonly Challenge[] = [
  {
    id: "echo",
    title: "Echo",
    task: "A node echoes each request, so you can see what messages look like.",
    failure:
      "The first attempt prints a debug line. But stdout is the network here, so the line arrives as a malformed message. Print to stderr instead. A failed test shows the last lines of stderr.",
    solution:
      "The library handles the first message, <code>init</code>, and tags each reply with its request’s ID. You only write the reply’s body.",
  },
  {
    id: "unique-ids",
    title: "Unique IDs",
    task: "Each node generates IDs, which must be unique even during a partition.",
    failure: "A counter is only unique on one node. The second node also starts at 1.",
    solution:
      "Prefixing the node’s name makes the ID unique without a single message. A timestamp alone isn’t enough, because two nodes may read the same millisecond from their clocks.",
  },
  {
    id: "broadcast",
    title: "Broadcast",
    task: "Clients send messages to any node, and every node must eventually receive all of them.",
    failure:
      "The first attempt forwards each message once. That's enough to pass every fault-free test. During a partition, the message is lost and never resent.",
    solution:
      "A node retries until it gets an acknowledgment: <em>at-least-once delivery</em>. If only the acknowledgment was lost, the message arrives twice. That’s harmless, because the node checks whether it already has the message, which makes the handler <em>idempotent</em>.",
  },
  {
    id: "counter",
    title: "Counter",
    task: "Clients add to a number on any node. Eventually, every node has to return the sum. The nodes share a store, <code>seq-kv</code>.",
    failure:
      "To add, the first attempt reads the total and writes the new one. If two nodes read the same total, the second write erases the first: a <em>lost update</em>.",
    solution:
      "<em>Compare-and-set</em> writes only if the total is still the one that was read; otherwise, the node retries. Reads need care too, because the store is only <em>sequentially consistent</em> and may return a stale value. A node that has just written sees at least what was there before its write.",
  },
  {
    id: "kafka",
    title: "Kafka-style log",
    task: "Clients append messages to logs, and each message gets an offset. Reading a log returns all of its messages, in offset order.",
    failure:
      "The first attempt works on one node. With two, both assign offset 0, and a consumer sees different messages at the same offset.",
    solution:
      "Offsets have to be assigned in one place. Here each log is one value in the linearizable store <code>lin-kv</code>, and compare-and-set appends to it. That's simple, but slow for long logs. Real systems give each log a leader.",
  },
  {
    id: "transactions",
    title: "Available transactions",
    task: "A transaction reads and writes several keys. Every node has to respond even if it can’t reach the others, and no transaction may see another's uncommitted writes. This isolation level is called <em>read committed</em>.",
    failure:
      "The store <code>lin-kv</code> is linearizable, but only for one key at a time. Between two steps of a transaction, other transactions can read its partial writes.",
    solution:
      "Each node executes a transaction atomically on its local data and then sends all of its writes in one message. Two nodes may write the same key at the same time. In that case, a logical clock (<em>Lamport timestamp</em>) orders the writes, and the last write wins on every node.",
  },
];

const languages = [
  { name: "Python", file: (id: string) => `python/${id.replaceAll("-", "_")}.py` },
  { name: "JavaScript", file: (id: string) => `javascript/${id}.mjs` },
  { name: "Go", file: (id: string) => `go/${id}/main.go` },
  { name: "Rust", file: (id: string) => `rust/src/bin/${id}.rs` },
] as const;

const docsDir = join(bookDir, "..", "docs");
const examplesDir = join(docsDir, "examples", "any-language");

const renderCodeBlock = (text: string, label: string): string =>
  `<pre tabindex="0" role="region" aria-label="${escapeHtml(label)}"><code>${escapeHtml(text.trimEnd())}</code></pre>`;

const renderProgram = (file: string, label: string): string =>
  renderCodeBlock(readFileSync(join(examplesDir, file), "utf8"), label);

function renderSection({ id, title, task, failure, solution }: Challenge): string {
  const [python, ...others] = languages;
  const timeline = readFileSync(join(examplesDir, "stories", `${id}.txt`), "utf8");
  const otherSolutions = others.map(
    ({ name, file }) =>
      `<details><summary>The solution in ${name}</summary>${renderProgram(file(id), `${title} in ${name}`)}</details>`,
  );
  return `<h2 id="${id}">${title}</h2>
<p>${task}</p>
<h3 id="${id}-first-try">First attempt</h3>
${renderProgram(python.file(`${id}-first-try`), `${title}: first attempt`)}
<p>${failure}</p>
${renderCodeBlock(timeline, `${title}: test output`)}
<h3 id="${id}-solution">The solution</h3>
${renderProgram(python.file(id), `${title} in Python`)}
<p>${solution}</p>
${otherSolutions.join("\n")}`;
}

/** Returns the first example node in the manual. */
const readFirstNodeExample = (): string =>
  /```py\n(.*?)```/s.exec(readFileSync(join(docsDir, "guides/test.md"), "utf8"))![1]!;

/** Explains how readers can test their own programs the way the lab tests protocols. */
export function buildAnyLanguagePage(): Page {
  return {
    id: "lab/any-language",
    title: "Your own nodes, in any language",
    description: "Write nodes in Python, JavaScript, Go, or Rust, and test them like the lab’s protocols.",
    html: `<p>The lab’s protocols run in this page. You can test your own programs the same way on your machine: the CLI runs them as a cluster, partitions the network, and checks what their clients observe. A node reads messages from standard input and prints its own, one JSON object per line. Here’s a complete node:</p>
${renderCodeBlock(readFirstNodeExample(), "A node in Python")}
<p>Save it as <code>node.py</code>, make it executable, and test it:</p>
${renderCodeBlock("fieldbook test -w echo --bin ./node.py --node-count 1 --time-limit 10", "The command")}
<p>These are the six <a href="https://fly.io/dist-sys/">Gossip Glomers</a> challenges. Each begins with a first attempt that looks right. Read it and look for the bug before you read the test output. The programs use a small library, <code>node</code>, which is in the same directory of the repository, <code>docs/examples/any-language</code>.</p>
${challenges.map(renderSection).join("\n")}
<h2 id="further">Next steps</h2>
<p><a href="/docs/reference/test/">The manual</a> lists every workload and option, and explains how to write your own workload.</p>`,
    headings: challenges.map(({ id, title }) => ({ depth: 2, slug: id, text: title })),
    hasToc: true,
  };
}
