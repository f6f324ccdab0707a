// Without namespaces, there's no private copy of the files, so a write ends the run before it has any effect.
import childProcess from "node:child_process";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import net from "node:net";
import os from "node:os";
import { dirname, isAbsolute, sep } from "node:path";
import { fileURLToPath } from "node:url";
import v8 from "node:v8";
import { Supervisor } from "@fieldbook/processes";
import { currentProcess, outside, storage, unsupported } from "../context.ts";
import { listMethods, patch, wrap } from "../internals/patch.ts";

const optOut =
  "This machine has no Linux namespaces to give it a private copy of your files. " +
  "If it can't harm any data that matters, add --no-isolation.";

const changesFirstPath =
  /^(appendFile|writeFile|truncate|l?chmod|l?chown|l?utimes|mkdir|mkdtemp(Disposable)?|rm|rmdir|unlink)$/;
const devices = new Set([os.devNull, "/dev/stdout", "/dev/stderr"]);
const { O_WRONLY, O_RDWR, O_CREAT, O_TRUNC } = fs.constants;

const opensForWriting = (flags: unknown): boolean =>
  typeof flags === "number"
    ? (flags & (O_WRONLY | O_RDWR | O_CREAT | O_TRUNC)) !== 0
    : typeof flags === "string" && /[wa+]/.test(flags);

/** Lists the arguments that name what a call to `fs` would change. */
function listTargets(method: string, [first, second]: readonly unknown[]): unknown[] {
  if (changesFirstPath.test(method)) return [first];
  // A hard link is another way to write to the original.
  if (method === "rename" || method === "link") return [first, second];
  if (/^(copyFile|cp|symlink)$/.test(method)) return [second];
  const flags = method === "readFile" ? (second as { flag?: unknown } | undefined)?.flag : second;
  return /^(open|readFile)$/.test(method) && opensForWriting(flags) ? [first] : [];
}

/** Returns an argument's absolute path. A descriptor has none, and was checked when it was opened. */
function toPath(target: unknown): string | undefined {
  if (target instanceof URL) return fileURLToPath(target);
  if (typeof target !== "string" && !(target instanceof Uint8Array)) return undefined;
  const path = Buffer.from(target).toString();
  // Normalizing it would change the meaning of ".." after a link.
  return isAbsolute(path) ? path : `${currentProcess()?.cwd ?? process.cwd()}${sep}${path}`;
}

/** Whether a path leads into a directory, after following its links. It doesn't have to exist yet. */
function leadsInto(dir: string, path: string): boolean {
  if (fs.existsSync(path)) return `${fs.realpathSync.native(path)}${sep}`.startsWith(`${dir}${sep}`);
  const isBrokenLink = fs.lstatSync(path, { throwIfNoEntry: false }) !== undefined;
  return !isBrokenLink && !path.endsWith("..") && dirname(path) !== path && leadsInto(dir, dirname(path));
}

function guardFileSystem(tempDir: string): void {
  const isHarmless = (method: string, path: string): boolean =>
    (method === "mkdir" && fs.existsSync(path)) ||
    (/^(open|writeFile|appendFile)$/.test(method) && devices.has(path)) ||
    leadsInto(tempDir, path);
  for (const target of [fs, fs.promises]) {
    for (const key of listMethods(target)) {
      const method = key.replace(/Sync$/, "");
      wrap(target, key, (args, original) => {
        // A fake's top-level code belongs to no host, and is checked too.
        const paths = storage.getStore() === "simulator" ? [] : listTargets(method, args).map(toPath);
        const blocked = paths.find((path) => path !== undefined && !outside(() => isHarmless(method, path)));
        if (blocked === undefined) return original(...args);
        throw unsupported(`tried to change ${blocked}, which was blocked. Have it write below os.tmpdir(). ${optOut}`);
      });
    }
  }
}

/** Native code doesn't go through `fs`. Even a SQLite database in memory can attach a file. */
function guardNativeCode(): void {
  const block = (action: string): never => {
    throw unsupported(`tried to ${action}, which was blocked because it can write to any file. ${optOut}`);
  };
  wrap(process, "dlopen", ([, file]) => block(`load the native addon ${String(file)}`));
  wrap(v8, "writeHeapSnapshot", () => block("save a heap snapshot"));
  wrap(process.report, "writeReport", () => block("save a diagnostic report"));
  for (const [id, name, action] of [
    ["node:sqlite", "DatabaseSync", "open a SQLite database"],
    ["node:wasi", "WASI", "start a WASI program"],
  ] as const) {
    const exports = process.getBuiltinModule(id) as Record<string, object> | undefined;
    // Node can be built without them.
    if (exports === undefined) continue;
    const original = exports[name]!;
    const blocked = new Proxy(original, { construct: () => block(action) });
    for (const key of Object.keys(exports)) if (exports[key] === original) exports[key] = blocked;
  }
}

/** The simulator only stops a host's commands and connections, and a fake's top-level code belongs to no host. */
function guardFakes(): void {
  for (const [target, key] of [
    [childProcess, "spawnSync"],
    [childProcess, "execSync"],
    [childProcess, "execFileSync"],
    [childProcess.ChildProcess.prototype, "spawn"],
    [net.Socket.prototype, "connect"],
  ] as const) {
    wrap(target, key, (args, original) => {
      if (storage.getStore() !== undefined) return original(...args);
      throw unsupported(`called ${key}(), which was blocked. ${optOut}`);
    });
  }
}

/** Only lets the user's code write to a new temporary directory, which it gets from `os.tmpdir()`. */
export function blockWrites(): void {
  // Its watchdog removes the directory when this process exits.
  const tempDir = fs.realpathSync.native(new Supervisor("probe").makeDir("tmp"));
  patch(os, "tmpdir", () => tempDir);
  guardFileSystem(tempDir);
  guardNativeCode();
  guardFakes();
  syncBuiltinESMExports();
}
