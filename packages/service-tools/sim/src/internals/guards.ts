// Stops everything that would leave the simulation, before it has any effect.
import childProcess from "node:child_process";
import type { ChildProcess } from "node:child_process";
import cluster from "node:cluster";
import dgram from "node:dgram";
import { readFileSync } from "node:fs";
import net from "node:net";
import { PassThrough } from "node:stream";
import tls from "node:tls";
import threads from "node:worker_threads";
import { active, currentProcess, storage, unsupported } from "../context.ts";
import type { SimProcess } from "../model.ts";
import { patch } from "./patch.ts";
import { errnos, systemError } from "./socket-handle.ts";

const requestFields = [
  ["cares_wrap", "GetAddrInfoReqWrap", "hostname"],
  ["cares_wrap", "GetNameInfoReqWrap", "hostname"],
  ["cares_wrap", "QueryReqWrap", "hostname"],
  ["tcp_wrap", "TCPConnectWrap", "address"],
  ["pipe_wrap", "PipeConnectWrap", "address"],
] as const;

/**
 * Node writes the destination on a request object just before it calls the kernel or the resolver. A setter there also
 * stops code that has lost its host, or that captured a function before it was patched.
 */
function guardRequests(): void {
  const legacy = process as unknown as { binding(name: string): Record<string, { prototype: object }> };
  for (const [binding, name, field] of requestFields) {
    Object.defineProperty(legacy.binding(binding)[name]!.prototype, field, {
      configurable: true,
      set(this: object, value: string) {
        if (currentProcess() !== undefined || (active.world !== undefined && storage.getStore() === undefined)) {
          const advice = "Import fieldbook/sim first, and don't run other tests concurrently in the same file.";
          throw unsupported(`tried to reach ${value} on the real network. Nothing was sent. ${advice}`);
        }
        Object.defineProperty(this, field, { value, writable: true, enumerable: true });
      },
    });
  }
}

/** Native code bypasses `node:net`, so this rejects an addon whose symbol table has networking functions. */
export function assertOfflineAddon(file: string): void {
  const binary = readFileSync(file);
  const names = [
    "getaddrinfo",
    "gethostbyname",
    "sendto",
    "connect",
    "uv_tcp_connect",
    "PQconnectdb",
    "curl_easy_init",
  ];
  if (!names.some((name) => binary.includes(`\0${name}\0`) || binary.includes(`\0_${name}\0`))) return;
  const advice = file.includes("next-swc")
    ? "Next.js loads it to compile next.config.ts, so use next.config.js or next.config.mjs."
    : file.includes("query_engine")
      ? "Use Prisma 7, or an earlier version's driver adapter without the Rust engine."
      : "Use a JavaScript driver instead.";
  throw unsupported(`loaded the native addon ${file}, which can open real sockets. ${advice}`);
}

function forbid(target: object, keys: readonly string[], describe: (first: unknown) => string): void {
  for (const key of keys) {
    patch(target, key, (_proc, [first]) => {
      throw unsupported(describe(first));
    });
  }
}

const describeSpawn = (command: string): string =>
  `started a child process (${command}), which can't be simulated. ` +
  "Disable that feature, or start the child's entry file with sim.host().";

/** A `TLSSocket` that never starts a handshake is harmless. http2-wrapper, which got uses, creates one on import. */
function guardHandshakes(): void {
  const problem = "started a TLS handshake with new tls.TLSSocket(), which can't be simulated. Disable STARTTLS.";
  forbid(tls.TLSSocket.prototype, ["_start"], () => problem);
  type Socket = { readonly _tlsOptions: { readonly isServer?: boolean } };
  patch(tls.TLSSocket.prototype, "_wrapHandle", (_proc, args, original, socket: Socket) => {
    // Node wraps any other stream in a subclass of `net.Socket` that has a `stream`.
    const isConnection = args[0] instanceof net.Socket && !("stream" in args[0]);
    if (isConnection || socket._tlsOptions.isServer === true) throw unsupported(problem);
    return original(...args);
  });
}

function guardChildProcesses(): void {
  /** Returns the error for a command that may be treated as missing. */
  const fail = ({ world }: SimProcess, words: readonly unknown[], isFork = false): Error => {
    const command = words.join(" ").replace(/^\/bin\/sh -c /, "");
    if (isFork || !world.isAbsent?.(command)) throw unsupported(describeSpawn(command));
    return systemError("spawn", "ENOENT", ` ${command}`);
  };
  for (const key of ["spawnSync", "execSync", "execFileSync"]) {
    patch(childProcess, key, (proc, [file, args]) => {
      const error = fail(proc, [file, ...(Array.isArray(args) ? (args as unknown[]) : [])]);
      if (key === "spawnSync") return { error, status: null, signal: null, stdout: null, stderr: null };
      throw error;
    });
  }
  type Options = { readonly args: readonly string[]; readonly stdio?: unknown };
  patch(
    childProcess.ChildProcess.prototype,
    "spawn",
    (proc, [{ args, stdio }]: [Options], _spawn, child: ChildProcess) => {
      const error = fail(proc, args, Array.isArray(stdio) && stdio.includes("ipc"));
      const [stdin, stdout, stderr] = [new PassThrough(), new PassThrough().end(), new PassThrough().end()];
      // Without a handle, kill() does nothing.
      Object.assign(child, { _handle: null, stdin, stdout, stderr });
      process.nextTick(() => {
        child.emit("error", error);
        child.emit("close", errnos.get("ENOENT"), null);
      });
    },
  );
  const advice = "Disable it, or use an entry file that starts the server without forking.";
  if (cluster.isPrimary) forbid(cluster, ["fork"], () => `uses cluster mode, which can't be simulated. ${advice}`);
}

export function installGuards(): void {
  guardRequests();
  guardHandshakes();
  guardChildProcesses();
  const udp = "used a UDP socket, which can't be simulated. Disable its user, which is often a StatsD client.";
  forbid(dgram.Socket.prototype, ["bind", "connect", "send"], () => udp);
  patch(process, "dlopen", (_proc, args: [object, string], original) => {
    assertOfflineAddon(args[1]);
    return original(...args);
  });
  threads.Worker = new Proxy(threads.Worker, {
    construct(target, args, newTarget) {
      if (currentProcess() === undefined) return Reflect.construct(target, args, newTarget) as object;
      const advice = "Disable that feature. For a pino transport, NODE_ENV=production often does.";
      throw unsupported(
        `started a worker thread (${String(args[0]).slice(0, 200)}), which can't be simulated. ${advice}`,
      );
    },
  });
}
