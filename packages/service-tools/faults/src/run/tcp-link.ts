import type { ProxyConnection } from "@fieldbook/processes";
import { TcpProxy } from "@fieldbook/processes";
import { CommitDetector } from "@fieldbook/processes/traffic";
import type { Address } from "../config/config.ts";
import type { CallRecord } from "../records.ts";
import type { Link } from "./link.ts";
import { endCall, passThrough } from "./link.ts";

/** Freezes a connection at a write, and records the signs that the service gave up on it. */
function hang(connection: ProxyConnection, call: CallRecord, chunk: Buffer): void {
  connection.holdAndWatch(
    (next) => {
      if (next.equals(chunk)) (call.resentAt ??= []).push(performance.now());
    },
    () => (call.closedAt ??= performance.now()),
  );
}

/** Starts a link that only knows how a COMMIT looks. A write is a call, and the next bytes back are its response. */
export async function startTcpLink({ host, port }: Address): Promise<Link> {
  const states = new WeakMap<
    ProxyConnection,
    { readonly id: number; readonly open: CallRecord[]; readonly detector: CommitDetector }
  >();
  const commits: number[] = [];
  let connections = 0;
  const proxy = await TcpProxy.start({
    target: { host: host || "127.0.0.1", port },
    onConnection(connection) {
      const open: CallRecord[] = [];
      states.set(connection, { id: (connections += 1), open, detector: new CommitDetector() });
      void connection.closed.then(() => open.forEach((call) => endCall(call, "abandoned")));
    },
    onData(connection, direction, chunk) {
      const { id, open, detector } = states.get(connection)!;
      if (direction === "response") {
        const isLost = detector.recordReply(chunk) && commits.push(performance.now()) - 1 === link.lostCommit;
        for (const call of open.splice(0)) endCall(call, isLost ? "injected" : "served");
        return isLost ? connection.reset() : undefined;
      }
      detector.recordRequest(chunk);
      const agent = chunk.toString("latin1", 0, 12) === "PRI * HTTP/2" ? "h2" : undefined;
      const { clientPort } = connection;
      const call: CallRecord = {
        name: "",
        agent,
        connection: id,
        clientPort,
        start: performance.now(),
        outcome: "open",
      };
      link.calls.push(call);
      open.push(call);
      const action = link.fault(call);
      if (action === "hang") hang(connection, call, chunk);
      return typeof action === "object" && "after" in action ? action.after : undefined;
    },
  });
  const link: Link = {
    port: proxy.port,
    calls: [],
    commits,
    problems: new Set(),
    fault: passThrough,
    silence() {
      for (const connection of proxy.connections) connection.hold();
      return proxy.connections.length;
    },
    release: () => proxy.release(),
    close: () => proxy.close(),
    listen: () => proxy.listen(),
  };
  return link;
}
