import type * as Fs from "node:fs";
import type * as NodeModule from "node:module";
import type * as Net from "node:net";
import type * as Path from "node:path";

export interface GuardSettings {
  /** The private servers' Unix sockets, by the ports that lead to them. Any user and database name works there. */
  readonly sockets: Readonly<Record<string, string>>;
  readonly user: string;
  readonly database: string;
  /** A port in `sockets` whose connections keep their user and database name. */
  readonly ownPort: number | undefined;
  /** The file to read instead of any `.env` file. */
  readonly envFile: string | undefined;
}

// These two functions run in another process, so they can only use their arguments and Node's globals.

function guardSockets(load: NodeJS.Require, { sockets, user, database, ownPort }: GuardSettings): void {
  type Target = { readonly path?: string; readonly host?: string; readonly port?: number | string };
  type Method = (this: Net.Socket, ...args: unknown[]) => unknown;
  const net = load("node:net") as typeof Net;
  const normalizeArgs = Reflect.get(net, "_normalizeArgs") as (args: unknown[]) => unknown[];
  const prototype = net.Socket.prototype as unknown as Record<"connect" | "write", Method>;
  const { connect, write } = prototype;
  const redirected = new WeakSet<Net.Socket>();
  prototype.write = function (data, ...rest) {
    const isStartup =
      redirected.has(this) &&
      Buffer.isBuffer(data) &&
      data.length > 8 &&
      data.readUInt32BE(0) === data.length &&
      data.readUInt16BE(4) === 3;
    if (!isStartup) return write.call(this, data, ...rest);
    redirected.delete(this);
    // Later parameters win.
    const startup = Buffer.concat([data.subarray(0, -1), Buffer.from(`user\0${user}\0database\0${database}\0\0`)]);
    startup.writeUInt32BE(startup.length);
    return write.call(this, startup, ...rest);
  };
  prototype.connect = function (...args) {
    const normalized = Array.isArray(args[0]) ? args[0] : normalizeArgs(args);
    const [{ path, host = "localhost", port = "" }, callback] = normalized as [Target, (() => void) | null];
    // Tools such as tsx talk to their own child processes through a pipe.
    if (path?.endsWith(".pipe")) return connect.apply(this, args);
    if (!path && Object.hasOwn(sockets, port)) {
      if (Number(port) !== ownPort) redirected.add(this);
      return connect.call(this, { path: sockets[port] }, callback ?? (() => {}));
    }
    Reflect.set(this, "connecting", true);
    // With this code, a client that only checks whether a server is there carries on without it.
    const error = new Error(`Fieldbook blocked a connection to ${path || `${host}:${port}`}`);
    process.nextTick(() => this.destroy(Object.assign(error, { code: "ECONNREFUSED" })));
    return this;
  };
}

function swapEnvFiles(load: NodeJS.Require, { envFile }: GuardSettings): void {
  if (envFile === undefined) return;
  const [fs, path] = [load("node:fs") as typeof Fs, load("node:path") as typeof Path];
  const isEnv = (file: Fs.PathLike): boolean =>
    /^\.env($|\.(?![cm]?[jt]s))|\.env$/.test(path.basename(String(file))) && fs.existsSync(file);
  for (const [owner, key] of [
    [fs, "readFileSync"],
    [fs, "readFile"],
    [fs.promises, "readFile"],
  ] as const) {
    const read = Reflect.get(owner, key) as (...args: unknown[]) => unknown;
    Reflect.set(owner, key, (file: Fs.PathLike, ...rest: unknown[]) => read(isEnv(file) ? envFile : file, ...rest));
  }
  (load("node:module") as typeof NodeModule).syncBuiltinESMExports();
}

/** Returns a CommonJS script for every Node process of a migration command. It only allows the private servers. */
export const createGuard = (settings: GuardSettings): string =>
  [guardSockets, swapEnvFiles]
    .map((install) => `(${String(install)})(require, ${JSON.stringify(settings)});\n`)
    .join("");
