import { runProgram } from "@fieldbook/test-servers";
import { once } from "node:events";
import { createServer } from "node:http";
import type { IncomingHttpHeaders } from "node:http";
import type { AddressInfo } from "node:net";

/** An HTTP status, or no response at all. */
export type Behavior = number | "hang";

export interface MockServer {
  readonly port: number;
  /** The method and `Host` header of each request so far. */
  readonly requests: readonly string[];
  stop(): Promise<void>;
}

/** Starts an HTTP server on a loopback address. */
export async function startMockServer(
  behave: (headers: IncomingHttpHeaders) => Behavior,
  host = "127.0.0.1",
  port = 0,
): Promise<MockServer> {
  const requests: string[] = [];
  const server = createServer((request, response) => {
    requests.push(`${request.method} ${request.headers.host}`);
    const behavior = behave(request.headers);
    if (behavior !== "hang") response.writeHead(behavior).end();
  });
  await once(server.listen(port, host), "listening");
  return {
    port: (server.address() as AddressInfo).port,
    requests,
    stop: async () => {
      server.closeAllConnections();
      await new Promise((resolve) => void server.close(resolve));
    },
  };
}

/** Runs a curl command, and returns the status or the error that it printed. It ignores any proxy and `.curlrc`. */
export async function runCurl(command: string): Promise<string> {
  const script = `curl() { command curl --disable --noproxy '*' "$@"; }\n${command}`;
  const { stdout, stderr } = await runProgram("bash", ["-c", script]);
  return /^HTTP\/1\.1 (\d+)/u.exec(stdout)?.[1] ?? /curl: \(\d+\) (.*)/u.exec(stderr)?.[1] ?? stdout + stderr;
}
