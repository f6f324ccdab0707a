import { runProgram, trial } from "@fieldbook/test-servers";
import assert from "node:assert/strict";

/** Runs every case at once, each on its own loopback connection, and prints each client's result within 45 s. */
const program = `import ctypes, errno, json, socket, struct, time
from concurrent.futures import ThreadPoolExecutor
from dead_peer import detect_dead_peer

SO_ATTACH_FILTER = 26
# A one-instruction socket filter that drops every packet, like a crashed host. It needs no privileges.
drop_all = ctypes.create_string_buffer(struct.pack("HBBI", 6, 0, 0, 0))

def run_case(vanishes, sends, disabled=None):
    with socket.create_server(("127.0.0.1", 0)) as server:
        with socket.create_connection(server.getsockname()) as client, server.accept()[0] as peer:
            detect_dead_peer(client)
            if disabled:
                client.setsockopt(*disabled, 0)
            if vanishes:
                peer.setsockopt(socket.SOL_SOCKET, SO_ATTACH_FILTER, struct.pack("HP", 1, ctypes.addressof(drop_all)))
            if sends:
                client.sendall(b"query")
            client.settimeout(45)
            started = time.monotonic()
            try:
                client.recv(1)
                raise RuntimeError("The peer never sends anything.")
            except (TimeoutError, socket.timeout) as error:
                return {"closed": error.errno == errno.ETIMEDOUT, "seconds": round(time.monotonic() - started)}

cases = {
    "writing": (True, True),
    "reading": (True, False),
    "idle": (False, False),
    "hung": (False, True),
    "noUserTimeout": (True, True, (socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT)),
    "noKeepalive": (True, False, (socket.SOL_SOCKET, socket.SO_KEEPALIVE)),
}
with ThreadPoolExecutor(len(cases)) as threads:
    print(json.dumps(dict(zip(cases, threads.map(lambda case: run_case(*case), cases.values())))))
`;

type Case = "writing" | "reading" | "idle" | "hung" | "noUserTimeout" | "noKeepalive";

export default trial({
  tools: ["python3"],
  async run(context) {
    const { exitCode, stdout, stderr } = await runProgram("python3", ["-c", program], {
      cwd: context.dir,
      timeout: 120,
    });
    assert.equal(exitCode, 0, stderr);
    const results = JSON.parse(stdout) as Record<Case, { closed: boolean; seconds: number }>;
    const expectClosed = (name: Case) => (): string => {
      const { closed, seconds } = results[name];
      assert.ok(closed, `still waiting after ${seconds} s`);
      return `the read fails with ETIMEDOUT after ${seconds} s`;
    };
    const expectOpen = (name: Case, description: string) => (): string => {
      assert.ok(!results[name].closed, "the connection was closed");
      return description;
    };
    await context.testCase("The peer vanishes, then the client sends a query", expectClosed("writing"));
    await context.testCase("The peer vanishes while the client is waiting to read", expectClosed("reading"));
    await context.testCase(
      "The peer is healthy but idle",
      expectOpen("idle", "the connection is still open after 45 s"),
    );
    await context.testCase(
      "The peer’s process hangs, but its kernel still sends ACKs",
      expectOpen("hung", "not detected after 45 s, so you still need a request timeout"),
    );
    await context.control("Sending a query without TCP_USER_TIMEOUT", expectClosed("noUserTimeout"));
    await context.control("Waiting to read without keepalive", expectClosed("noKeepalive"));
  },
});
