import { AsyncResource } from "node:async_hooks";
import net from "node:net";
import tls from "node:tls";
import { currentProcess, unsupported } from "../context.ts";
import type { Listener, SimProcess } from "../model.ts";
import { patch, wrap } from "./patch.ts";
import type { Callable } from "./patch.ts";
import { errnos, findSocketInternals, SocketHandle, systemError } from "./socket-handle.ts";
import type { NodeSocket } from "./socket-handle.ts";

type ConnectArgs = [tls.ConnectionOptions, (() => void) | undefined];
type NodeServer = net.Server & { _handle: object; ALPNProtocols?: Buffer };
type Chunk = { readonly chunk: string | Buffer; readonly encoding: BufferEncoding };
type WriteArgs = [many: boolean, data: unknown, encoding: BufferEncoding, done: (error?: Error) => void];

/** The ALPN protocol that each client endpoint picked. */
const protocols = new WeakMap<object, string | false>();

function readConnectArgs(args: unknown[]): ConnectArgs {
  const [first, second] = args;
  if (Array.isArray(first)) return first as ConnectArgs;
  const callback = args.find((arg) => typeof arg === "function");
  if (typeof first === "object") return [first, callback] as ConnectArgs;
  const host = typeof second === "string" ? second : undefined;
  const target = Number.isNaN(Number(first)) ? { path: first } : { port: first, host };
  return [{ ...target, ...args.find((arg) => typeof arg === "object") }, callback] as ConnectArgs;
}

function connect(proc: SimProcess, args: unknown[], _original: Callable, socket: NodeSocket): NodeSocket {
  const [options, callback] = readConnectArgs(args);
  if (options.path) {
    if (!proc.world.isAbsent?.(options.path))
      throw unsupported(`connected to the Unix socket ${options.path}. Use a host name and port.`);
    process.nextTick(() => socket.destroy(systemError("connect", "ENOENT", ` ${options.path}`)));
    return Object.assign(socket, { connecting: true });
  }
  const port = Number(options.port);
  if (!Number.isInteger(port) || port < 0 || port > 65_535) {
    const message = `Port should be >= 0 and < 65536. Received ${options.port}.`;
    throw Object.assign(new RangeError(message), { code: "ERR_SOCKET_BAD_PORT" });
  }
  if (callback) socket.once("connect", callback);
  if (socket.destroyed) socket._undestroy();
  if (socket.write !== net.Socket.prototype.write) socket.write = net.Socket.prototype.write;
  const handle = new SocketHandle(proc, socket);
  Object.assign(socket, { _handle: handle, _peername: null, _sockname: null, connecting: true });
  socket._unrefTimer();
  if (!proc.alive) return socket;
  const target = proc.world.resolve(proc.host, options.host || "localhost");
  const address = target === proc.host ? "127.0.0.1" : target.address;
  const finish = (accepted: boolean): void => {
    if (handle.isClosed) return;
    Object.assign(socket, { connecting: false });
    if (!accepted) {
      socket.destroy(Object.assign(systemError("connect", "ECONNREFUSED", ` ${address}:${port}`), { address, port }));
      return;
    }
    socket._unrefTimer();
    socket.emit("connect");
    socket.emit("ready");
    if (!socket.isPaused()) socket.read(0);
  };
  handle.endpoint = proc.world.connect(proc.host, target, port, handle, (ok) => handle.later(() => finish(ok)));
  return socket;
}

function listen(proc: SimProcess, args: [string | null, number], original: Callable, server: NodeServer): unknown {
  const { host } = proc;
  if (args[1] === -1) throw unsupported(`listened on the Unix socket ${args[0]}. Use a port.`);
  const port = args[1] || host.nextPort++;
  const scope = new AsyncResource("Sim");
  const listener: Listener = {
    // The kernel accepts connections even while the process is paused.
    accept(endpoint) {
      const handle = scope.runInAsyncScope(() => new SocketHandle(proc));
      handle.endpoint = endpoint;
      handle.later(() => {
        if (host.listeners.get(port) !== listener) return endpoint.close(true);
        (server._handle as { onconnection: Callable }).onconnection(0, handle);
        handle.readStart();
      });
      return handle;
    },
  };
  if (server instanceof tls.Server) skipServerHandshake(server);
  server._handle = {
    listen() {
      if (host.listeners.has(port)) return errnos.get("EADDRINUSE");
      if (proc.alive) host.listeners.set(port, listener);
      host.usedPorts.add(port);
      return 0;
    },
    close: () => host.listeners.get(port) === listener && host.listeners.delete(port),
    getsockname(out: object) {
      Object.assign(out, { address: args[0] ?? "0.0.0.0", family: args[0]?.includes(":") ? "IPv6" : "IPv4", port });
      return 0;
    },
    ref() {},
    unref() {},
  };
  return original(...args);
}

/** TLS is skipped, because OpenSSL's randomness can't be seeded and the diagram needs plain text. */
const markSecure = (socket: NodeSocket, alpnProtocol: string | false): NodeSocket =>
  Object.assign(socket, {
    encrypted: true,
    authorized: true,
    alpnProtocol,
    getPeerCertificate: () => ({}),
    getCertificate: () => ({}),
    getCipher: () => ({ name: "NULL", standardName: "TLS_NULL_WITH_NULL_NULL", version: "TLSv1.3" }),
    getProtocol: () => "TLSv1.3",
    isSessionReused: () => false,
    getSession() {},
    disableRenegotiation() {},
    setMaxSendFragment: () => true,
  });

function skipServerHandshake(server: net.Server): void {
  wrap(server, "emit", (args, emit) => {
    if (args[0] !== "connection") return emit(...args);
    const socket = args[1] as NodeSocket;
    const client = (socket._handle as SocketHandle).endpoint!.peer;
    // A client that upgrades an open connection, such as gRPC, hasn't picked a protocol yet.
    const fallback = (server as NodeServer).ALPNProtocols?.includes("h2") ? "h2" : false;
    return emit("secureConnection", markSecure(socket, protocols.get(client) ?? fallback));
  });
}

function connectTls(_proc: SimProcess, args: unknown[]): net.Socket {
  const [options, callback] = readConnectArgs(args);
  const offered = Array.isArray(options.ALPNProtocols) ? options.ALPNProtocols.map(String) : [];
  const protocol = offered.includes("http/1.1") ? "http/1.1" : (offered[0] ?? false);
  const socket = markSecure((options.socket ?? new net.Socket()) as NodeSocket, protocol);
  if (callback) socket.once("secureConnect", callback);
  if (!options.socket) socket.connect(options as net.TcpNetConnectOpts);
  const endpoint = (socket._handle as SocketHandle | undefined)?.endpoint;
  if (endpoint) protocols.set(endpoint, protocol);
  const announce = (): boolean => socket.emit("secureConnect");
  if (socket.connecting) socket.once("connect", announce);
  else process.nextTick(announce);
  if (options.timeout) socket.setTimeout(options.timeout);
  return socket;
}

function write(args: WriteArgs, original: Callable, socket: NodeSocket): unknown {
  const [many, data, encoding, done] = args;
  const handle = socket._handle;
  const proc = currentProcess();
  const advice = "Create pools and clients inside the host that uses them, or start the host from its entry file.";
  if (!(handle instanceof SocketHandle)) {
    if (proc === undefined || !handle) return original(...args);
    throw unsupported(`wrote to a real connection that was opened outside the simulation. ${advice}`);
  }
  if (socket.connecting) return original(...args);
  // The test may drive a fake server's sockets, but a connection can't outlive its process.
  if (proc?.alive && proc !== handle.proc && (proc.host.name !== "test" || proc.world !== handle.proc.world)) {
    const when = handle.proc.alive ? "" : " before a crash or in an earlier run";
    throw unsupported(`wrote to a connection that ${handle.proc.host.name} opened${when}. ${advice}`);
  }
  Object.assign(socket, { _pendingData: null, _pendingEncoding: "" });
  socket._unrefTimer();
  const chunks = (many ? data : [{ chunk: data, encoding }]) as Chunk[];
  const buffers = chunks.map((part) =>
    typeof part.chunk === "string" ? Buffer.from(part.chunk, part.encoding) : part.chunk,
  );
  return done(handle.send(Buffer.concat(buffers)));
}

/** Puts simulated handles under real `net.Socket` and `net.Server` objects. */
export function installSockets(): void {
  findSocketInternals();
  patch(net.Socket.prototype, "connect", connect);
  patch(net.Server.prototype, "_listen2", listen);
  patch(tls, "connect", connectTls);
  wrap(net.Socket.prototype, "_writeGeneric", write);
  wrap(net.Socket.prototype, "resetAndDestroy", (_args, original, socket: NodeSocket) => {
    if (!(socket._handle instanceof SocketHandle)) return original();
    return socket.connecting ? socket.once("connect", () => socket._reset()) : socket._reset();
  });
}
