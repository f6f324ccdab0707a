import { AsyncResource } from "node:async_hooks";
import net from "node:net";
import { getSystemErrorMap } from "node:util";
import type { Delivery, Endpoint, Receiver, SimProcess } from "../model.ts";
import type { Callable } from "./patch.ts";

export interface NodeSocket extends net.Socket {
  _handle: object | null;
  parser?: { readonly socket: unknown } | null;
  _unrefTimer(): void;
  _undestroy(): void;
  _reset(): void;
}

export const errnos = new Map([...getSystemErrorMap()].map(([errno, [code]]) => [code, errno]));

export const systemError = (syscall: string, code: string, suffix = ""): Error =>
  Object.assign(new Error(`${syscall} ${code}${suffix}`), { errno: errnos.get(code), code, syscall });

const maxReadSize = 65_536;
let symbols: Record<"owner" | "buffer" | "onread", symbol>;
let freeParser: Callable;

/** Finds the private symbols that link a handle to its socket, by lending a socket an empty handle. */
export function findSocketInternals(): void {
  const handle = {};
  const socket = new net.Socket({ handle, manualStart: true } as object);
  const find = (target: object, name: string): symbol => {
    const symbol = Object.getOwnPropertySymbols(target).find(({ description }) => description === name);
    if (symbol === undefined) throw new Error(`sockets have no ${name}`);
    return symbol;
  };
  symbols = { owner: find(handle, "owner_symbol"), buffer: find(socket, "kBuffer"), onread: find(socket, "kBufferCb") };
  ({ freeParser } = process.getBuiltinModule("_http_common") as { freeParser: Callable });
}

/** The replacement for libuv's TCP handle under a real `net.Socket`. Methods return 0 for success, as libuv does. */
export class SocketHandle implements Receiver {
  readonly proc: SimProcess;
  endpoint: Endpoint | undefined;
  bytesRead = 0;
  bytesWritten = 0;
  writeQueueSize = 0;
  reading = false;
  isClosed = false;
  #sawEnd = false;
  readonly #inbox: Delivery[] = [];
  readonly #scope = new AsyncResource("Sim");

  constructor(proc: SimProcess, socket?: NodeSocket) {
    this.proc = proc;
    Reflect.set(this, symbols.owner, socket);
    // Native code holds an open connection's HTTP parser, and through it the whole application.
    proc.world.defer(() => {
      const owner = this.#socket;
      if (owner && owner.parser?.socket === owner) freeParser(owner.parser, null, owner);
    });
  }

  get #socket(): NodeSocket | undefined {
    return Reflect.get(this, symbols.owner) as NodeSocket | undefined;
  }

  get hasUnreadData(): boolean {
    return this.#inbox.some((delivery) => typeof delivery !== "string");
  }

  receive(delivery: Delivery): void {
    this.#inbox.push(delivery);
    this.readStart();
  }

  send(bytes: Buffer): Error | undefined {
    if (this.endpoint?.wasReset) return systemError("write", this.#sawEnd ? "EPIPE" : "ECONNRESET");
    this.bytesWritten += bytes.length;
    this.endpoint?.write(bytes);
    return undefined;
  }

  /** Runs an action as one of the owner's events. */
  later(action: () => void): void {
    this.proc.world.scheduler.after(0, this.proc, () => this.#scope.runInAsyncScope(action));
  }

  #read(): void {
    const socket = this.#socket;
    if (!this.reading || socket?._handle !== this || socket.destroyed || this.#inbox.length === 0) return;
    // libuv stops reading at the end of the stream, so only a write notices a later reset.
    if (this.#sawEnd) return;
    const userBuffer = Reflect.get(socket, symbols.buffer) as Uint8Array | null;
    const delivery = this.#take(userBuffer?.length ?? maxReadSize);
    this.readStart();
    socket._unrefTimer();
    if (delivery === "rst") {
      socket.destroy(systemError("read", "ECONNRESET"));
    } else if (delivery === "fin") {
      this.#sawEnd = true;
      socket.push(null);
      socket.read(0);
    } else {
      this.bytesRead += delivery.length;
      userBuffer?.set(delivery);
      const onread = Reflect.get(socket, symbols.onread) as Callable;
      const wantsMore = userBuffer ? onread.call(socket, delivery.length, userBuffer) : socket.push(delivery);
      if (wantsMore === false) this.reading = false;
    }
  }

  #take(limit: number): Delivery {
    const chunks: Buffer[] = [];
    for (let room = limit; room > 0 && this.#inbox[0] instanceof Buffer; room -= chunks.at(-1)!.length) {
      const chunk = this.#inbox.shift() as Buffer;
      chunks.push(chunk.subarray(0, room));
      if (chunk.length > room) this.#inbox.unshift(chunk.subarray(room));
    }
    return chunks.length > 0 ? Buffer.concat(chunks) : this.#inbox.shift()!;
  }

  getAsyncId(): number {
    return this.#scope.asyncId();
  }

  readStart(): number {
    if (this.#inbox.length > 0) this.later(() => this.#read());
    return 0;
  }

  shutdown(request: { oncomplete(status: number): void }): number {
    this.endpoint?.shutdown();
    this.later(() => request.oncomplete(0));
    return 0;
  }

  close(callback?: () => void): void {
    this.isClosed = true;
    this.endpoint?.close();
    if (callback) this.later(callback);
  }

  reset(callback?: () => void): number {
    this.endpoint?.close(true);
    this.close(callback);
    return 0;
  }

  getsockname(out: object): number {
    return writeAddress(out, this.endpoint);
  }

  getpeername(out: object): number {
    return writeAddress(out, this.endpoint?.peer);
  }

  readonly readStop = succeed;
  readonly setNoDelay = succeed;
  readonly setKeepAlive = succeed;
  readonly setTypeOfService = succeed;
  readonly ref = succeed;
  readonly unref = succeed;
}

const succeed = (): number => 0;

function writeAddress(out: object, endpoint: Endpoint | undefined): number {
  if (endpoint === undefined) return errnos.get("ENOTCONN")!;
  const { host, peer, port } = endpoint;
  Object.assign(out, { address: host === peer.host ? "127.0.0.1" : host.address, family: "IPv4", port });
  return 0;
}
