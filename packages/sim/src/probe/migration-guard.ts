/** The private servers' Unix sockets, by the ports that lead to them. */
export type Sockets = Readonly<Record<string, string>>;

/**
 * Returns a script for every Node process of the migration command. It only allows connections to the private servers,
 * where any user and database name works, and swaps any `.env` file for ours.
 */
export const createGuard = (sockets: Sockets, { username, pathname }: URL, envFile: string): string => `
const [net, fs, path] = ["net", "fs", "path"].map((name) => require("node:" + name));
const { connect, write } = net.Socket.prototype;
const sockets = ${JSON.stringify(sockets)};
const redirected = new WeakSet();
net.Socket.prototype.write = function (data, ...rest) {
  const isStartup = redirected.has(this) && Buffer.isBuffer(data) && data.length > 8 &&
    data.readUInt32BE(0) === data.length && data.readUInt16BE(4) === 3;
  if (isStartup) {
    redirected.delete(this);
    // Later parameters win.
    data = Buffer.concat([data.subarray(0, -1), Buffer.from("user\\0${username}\\0database\\0${pathname.slice(1)}\\0\\0")]);
    data.writeUInt32BE(data.length);
  }
  return write.call(this, data, ...rest);
};
net.Socket.prototype.connect = function (...args) {
  const [options, callback] = Array.isArray(args[0]) ? args[0] : net._normalizeArgs(args);
  // Tools such as tsx talk to their own child processes through a pipe.
  if (options.path && /\\.pipe$/.test(options.path)) return connect.apply(this, args);
  if (!options.path && Object.hasOwn(sockets, options.port)) {
    redirected.add(this);
    return connect.call(this, { path: sockets[options.port] }, callback ?? (() => {}));
  }
  const target = options.path ?? (options.host ?? "localhost") + ":" + options.port;
  this.connecting = true;
  // With this code, a client that only checks whether a server is there carries on without it.
  const error = Object.assign(new Error("fieldbook probe blocked a connection to " + target), { code: "ECONNREFUSED" });
  process.nextTick(() => this.destroy(error));
  return this;
};
for (const [owner, key] of [[fs, "readFileSync"], [fs, "readFile"], [fs.promises, "readFile"]]) {
  const read = owner[key];
  const isEnv = (file) => /^\\.env($|\\.(?![cm]?[jt]s))|\\.env$/.test(path.basename(String(file)));
  owner[key] = (file, ...rest) => read(isEnv(file) && fs.existsSync(file) ? ${JSON.stringify(envFile)} : file, ...rest);
}
require("node:module").syncBuiltinESMExports();
`;
