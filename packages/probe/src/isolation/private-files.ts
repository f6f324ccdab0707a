// Gives a mount namespace a copy-on-write view of the machine's files. An overlay also hides the sockets under it.
import * as fs from "node:fs";
import { homedir, tmpdir } from "node:os";
import { join } from "node:path";
import { readProc } from "@fieldbook/harness/internal";
import { listChangedFiles } from "./changed-files.ts";
import { runTool, tryTool } from "./namespaces.ts";

/** A new tmpfs goes here, so everything that's written disappears with the namespace. */
const scratch = "/dev/shm";
const layersDir = join(scratch, ".layers");
const socketDirs = ["/run/postgresql", "/run/mysqld", "/run/redis", "/var/lib/mysql", "/tmp"];

const isKernelPath = (path: string): boolean => /^\/(proc|sys|dev)(\/|$)/.test(path);
const isBelow = (path: string, dir: string): boolean => path !== dir && path.startsWith(join(dir, "/"));

/** Returns the options of each mount point. */
function readMounts(): Map<string, string> {
  const lines = fs.readFileSync("/proc/self/mountinfo", "utf8").trim().split("\n");
  return new Map(
    lines.map((line) => {
      const [path = "", options = ""] = line.split(" ").slice(4);
      return [
        path.replaceAll(/\\(\d{3})/g, (_, code: string) => String.fromCodePoint(Number.parseInt(code, 8))),
        options,
      ];
    }),
  );
}

function canReach(path: string): boolean {
  return fs.existsSync(path) && !isKernelPath(path);
}

function mountOver(path: string, source: string): void {
  if (fs.existsSync(path)) runTool("mount", "-n", "--bind", source, path);
}

export class PrivateFiles {
  /** A writable directory, even where overlays aren't supported. */
  readonly tempDir = join(scratch, "tmp");
  readonly #mounts = readMounts();
  /** The directory that receives the writes, for each one that has an overlay. */
  readonly #layers = new Map<string, string>();

  /** Only call it in a new mount namespace. */
  constructor(cwd: string) {
    // An overlay's lower layer can be read-only, and whatever gets no overlay stays that way.
    for (const [path, options] of this.#mounts) {
      if (options.startsWith("rw") && canReach(path))
        runTool("mount", "-n", "-o", `remount,bind,ro${options.slice(2)}`, path);
    }
    runTool("mount", "-n", "-t", "tmpfs", "tmpfs", scratch);
    for (const dir of [layersDir, this.tempDir]) fs.mkdirSync(dir);
    fs.chmodSync(this.tempDir, 0o1777);
    if (isBelow(cwd, scratch)) {
      // The tmpfs hid the project, but it's still our working directory.
      fs.mkdirSync(cwd, { recursive: true });
      this.#mountOverlay(cwd, `/proc/${process.pid}/cwd`);
    }
    // An ordinary user can't write below another user's directory in an overlay, so these get overlays of their own.
    const writable = [cwd, homedir(), tmpdir(), "/var/tmp"].filter(canReach).map((dir) => fs.realpathSync(dir));
    this.#cover("/", 2);
    for (const dir of [...new Set(writable)].sort()) if (!this.#isWritable(dir)) this.#cover(dir, 2);
  }

  #isWritable(dir: string): boolean {
    try {
      fs.rmdirSync(fs.mkdtempSync(join(dir, ".fieldbook-")));
      return true;
    } catch {
      return false;
    }
  }

  /** An overlay would hide the mounts below it, so then the subdirectories get one each, down to `depth`. */
  #cover(dir: string, depth: number): void {
    const hasMounts = [...this.#mounts.keys(), ...this.#layers.keys()].some((path) => isBelow(path, dir));
    if (isKernelPath(dir) || (!hasMounts && this.#mountOverlay(dir))) return;
    this.#hideSockets(dir);
    if (!hasMounts || depth === 0) return;
    for (const entry of listEntries(dir)) if (entry.isDirectory()) this.#cover(join(dir, entry.name), depth - 1);
  }

  #mountOverlay(dir: string, source = dir): boolean {
    if (this.#layers.has(dir)) return true;
    const stats = readProc(() => fs.statSync(dir));
    if (stats === undefined) return false;
    const layer = fs.mkdtempSync(join(layersDir, "layer-"));
    const [lower, upper, work] = [join(layer, "lower"), join(layer, "upper"), join(layer, "work")];
    // The link keeps commas and colons in the path out of the mount options.
    fs.symlinkSync(source, lower);
    for (const path of [upper, work]) fs.mkdirSync(path);
    fs.chmodSync(upper, stats.mode);
    const options = `lowerdir=${lower},upperdir=${upper},workdir=${work}${process.getuid!() === 0 ? "" : ",userxattr"}`;
    if (tryTool("mount", "-n", "-t", "overlay", "-o", options, "overlay", dir) !== undefined) return false;
    this.#layers.set(dir, upper);
    return true;
  }

  #hideSockets(dir: string): void {
    for (const entry of listEntries(dir)) {
      const path = join(dir, entry.name);
      // A directory entry doesn't show the type of what's mounted on it.
      const isSocket = this.#mounts.has(path) ? canReach(path) && fs.statSync(path).isSocket() : entry.isSocket();
      if (isSocket) mountOver(path, "/dev/null");
    }
  }

  /** Puts a listener in place of each of the usual database sockets, so that a connection to one can be reported. */
  async replaceSockets(listen: (path: string, original: string) => Promise<void>): Promise<void> {
    for (const dir of socketDirs) {
      for (const entry of listEntries(dir)) {
        if (!entry.isSocket() || (dir === "/tmp" && !/PGSQL|mysql|redis/.test(entry.name))) continue;
        const source = join(fs.mkdtempSync(join(layersDir, "file-")), "socket");
        await listen(source, join(dir, entry.name));
        mountOver(join(dir, entry.name), source);
      }
    }
  }

  /** Replaces a system file's text, if the file exists. */
  replace(path: string, text: string): void {
    const source = join(fs.mkdtempSync(join(layersDir, "file-")), "text");
    fs.writeFileSync(source, text);
    mountOver(path, source);
  }

  /** Lists the files that were opened for writing, by the paths that the service used. */
  listWritten(): string[] {
    const copied = [...this.#layers].flatMap(([dir, upper]) =>
      listChangedFiles(upper, 0).map((path) => dir + path.slice(upper.length)),
    );
    const covered = [layersDir, ...this.#layers.keys()];
    return [...copied, ...listChangedFiles(scratch, 0).filter((path) => !covered.some((dir) => isBelow(path, dir)))];
  }
}

const listEntries = (dir: string): fs.Dirent[] => readProc(() => fs.readdirSync(dir, { withFileTypes: true })) ?? [];
