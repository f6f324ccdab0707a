/** The requests that the server benchmark sends, and the load generators that send them. */
import autocannon from "autocannon";
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";

/** The number of replies in the benchmark thread. */
export const replies = 200;
const connections = 32;
/** The generator sends each second's requests in bursts, one per connection. */
const halfRateConnections = 8;
const wrk = "/usr/bin/wrk";

const buildHeaders = (url: string): Record<string, string> => ({ "Content-Type": "application/json", Origin: url });

/** Creates a thread with replies and returns its ID. */
async function seedThread(url: string): Promise<string> {
  const post = async (path: string, body: object): Promise<unknown> => {
    const response = await fetch(`${url}/api/v1${path}`, {
      method: "POST",
      headers: buildHeaders(url),
      body: JSON.stringify(body),
    });
    if (!response.ok) throw new Error(`${path} returned ${response.status}: ${await response.text()}`);
    return response.json();
  };
  const { id } = (await post("/threads", {
    kind: "question",
    chapter: "operate/queues",
    title: "Why?",
    body: "Why does this happen?",
  })) as {
    readonly id: string;
  };
  for (let reply = 0; reply < replies; reply += 1) {
    await post(`/threads/${id}/posts`, {
      body: `Reply **${reply}** with \`code\`, a [link](https://example.org/) and some words.`,
    });
  }
  return id;
}

export interface Load {
  readonly url: string;
  readonly method?: "GET" | "POST";
  readonly body?: string;
  readonly headers?: Record<string, string>;
}

/** A browser's request headers. A chapter is ten times larger uncompressed. */
const browserHeaders = { "accept-encoding": "gzip, deflate, br, zstd" };

/** Measures responses per second with wrk, which uses less CPU than a JavaScript generator. */
function driveWithWrk({ url, headers }: Load, seconds: number): number {
  const headerArgs = Object.entries({ ...browserHeaders, ...headers }).flatMap(([name, value]) => [
    "-H",
    `${name}: ${value}`,
  ]);
  const wrkArgs = ["-t1", `-c${connections}`, `-d${seconds}s`];
  const output = execFileSync(wrk, [...wrkArgs, ...headerArgs, url], { encoding: "utf8" });
  if (/Non-2xx/.test(output)) throw new Error(`${url}: ${output}`);
  return Number(/Requests\/sec:\s+([\d.]+)/.exec(output)?.[1] ?? Number.NaN);
}

/** Measures responses per second and p99 latency in ms. */
export async function drive(
  load: Load,
  seconds: number,
  rate?: number,
): Promise<{ readonly rate: number; readonly p99: number }> {
  const result = await autocannon({
    ...load,
    headers: { ...browserHeaders, ...load.headers },
    connections: rate === undefined ? connections : halfRateConnections,
    duration: seconds,
    ...(rate === undefined ? {} : { overallRate: rate }),
  });
  if (result.non2xx > 0 || result.errors > 0) {
    throw new Error(
      `${load.url}: ${result.non2xx} responses were errors, and ${result.errors} requests got no response.`,
    );
  }
  return { rate: result["2xx"] / result.duration, p99: result.latency.p99 };
}

/** Measures responses per second at full speed. */
export async function measureThroughput(load: Load, seconds: number): Promise<number> {
  const isRead = load.method === undefined || load.method === "GET";
  return isRead && existsSync(wrk) ? driveWithWrk(load, seconds) : (await drive(load, seconds)).rate;
}

export interface Workload {
  readonly description: string;
  readonly load: Load;
  /** The minimum responses per second. */
  readonly target: number;
}

/** Creates two threads on a server, and returns the workloads that use its database. */
export async function seedWorkloads(url: string): Promise<readonly Workload[]> {
  const thread = await seedThread(url);
  const posts = `${url}/api/v1/threads/${await seedThread(url)}/posts`;
  const body = JSON.stringify({ body: "A reply with some **words**." });
  return [
    { description: `a thread with ${replies} replies, page`, load: { url: `${url}/threads/${thread}/` }, target: 500 },
    {
      description: `a thread with ${replies} replies, JSON`,
      load: { url: `${url}/api/v1/threads/${thread}` },
      target: 500,
    },
    {
      description: "durable posts",
      load: { url: posts, method: "POST", body, headers: buildHeaders(url) },
      target: 100,
    },
  ];
}
