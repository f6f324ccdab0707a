import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { repoPath } from "../../tools/shared/paths.mjs";
import { PeerError } from "./peers.ts";

/** The Python queueing simulators in `peers/`. */
export type PythonPeer = "simpy" | "ciw";

const names: Readonly<Record<PythonPeer, string>> = { simpy: "SimPy", ciw: "Ciw" };

const readRequirements = (peer: PythonPeer): string =>
  readFileSync(repoPath(`bench/peers/${peer}/requirements.txt`), "utf8");

/** Returns the name and version, such as "SimPy 4.1.2". */
export const formatPeerName = (peer: PythonPeer): string =>
  `${names[peer]} ${new RegExp(`^${peer}==(\\S+)`, "m").exec(readRequirements(peer))?.[1] ?? "?"}`;

function runQuietly(program: string, args: readonly string[], hint: string): void {
  const { error, status, stderr } = spawnSync(program, args, { encoding: "utf8" });
  if (error !== undefined) throw new PeerError(`${program} didn't start (${error.message}). ${hint}`);
  if (status !== 0) throw new PeerError(`${program} ${args.join(" ")} failed: ${stderr.trim().slice(-500)} ${hint}`);
}

/**
 * Installs a peer in a virtual environment, unless it's already there. Each version gets a separate environment.
 *
 * @returns The path to its Python interpreter.
 * @throws PeerError if it can't be installed
 */
export function installPythonPeer(peer: PythonPeer): string {
  const version = createHash("sha256").update(readRequirements(peer)).digest("hex").slice(0, 12);
  const dir = repoPath(`.cache/bench/${peer}-${version}`);
  const getPythonPath = (venv: string): string =>
    process.platform === "win32" ? `${venv}/Scripts/python.exe` : `${venv}/bin/python`;
  const installedMarker = `${dir}/installed`;
  if (existsSync(installedMarker)) return getPythonPath(dir);
  const hint = `${names[peer]} wasn't measured: it needs Python 3 with venv, and PyPI.`;
  rmSync(dir, { recursive: true, force: true });
  mkdirSync(repoPath(".cache/bench"), { recursive: true });
  runQuietly("python3", ["-m", "venv", dir], hint);
  const requirements = repoPath(`bench/peers/${peer}/requirements.txt`);
  const pip = ["-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--requirement", requirements];
  runQuietly(getPythonPath(dir), pip, hint);
  mkdirSync(installedMarker);
  return getPythonPath(dir);
}

/** Reads the version, such as "3.37", from the header macros. Returns "?" if it isn't installed. */
function detectNs3Version(): string {
  const args = ["-E", "-dM", "-x", "c++", "-"];
  const { stdout } = spawnSync("g++", args, { encoding: "utf8", input: "#include <ns3/version-defines.h>\n" });
  const readMacro = (name: string): string | undefined =>
    new RegExp(`NS3_VERSION_${name} (\\d+)`).exec(stdout ?? "")?.[1];
  return readMacro("MAJOR") === undefined ? "?" : `${readMacro("MAJOR")}.${readMacro("MINOR") ?? "?"}`;
}

/**
 * Compiles the ns-3 hold model with optimizations, unless it's already built.
 *
 * @returns The program's path, and the peer's name and version.
 * @throws PeerError if the compiler or ns-3 is missing
 */
export function buildNs3(): { readonly program: string; readonly name: string } {
  const source = repoPath("bench/peers/ns3/hold.cc");
  const version = detectNs3Version();
  const digest = createHash("sha256").update(readFileSync(source)).update(version).digest("hex").slice(0, 12);
  const program = repoPath(`.cache/bench/ns3-hold-${digest}`);
  const name = `ns-3.${version.replace(/^3\./, "")}`;
  if (existsSync(program)) return { program, name };
  mkdirSync(repoPath(".cache/bench"), { recursive: true });
  // Its libraries depend on more than the development package installs, so those are resolved at startup.
  const libraries = ["-lns3-core", "-Wl,--allow-shlib-undefined"];
  runQuietly(
    "g++",
    ["-O3", "-DNDEBUG", "-std=c++17", "-o", `${program}.part`, source, ...libraries],
    "ns-3 wasn't measured: it needs g++ and the Debian package libns3-dev.",
  );
  renameSync(`${program}.part`, program);
  return { program, name };
}

/** A peer's self-reported measurements, timed by its own clock. */
export interface PeerMetrics {
  readonly seconds: number;
  readonly customers?: number;
  readonly meanWait?: number;
  readonly events?: number;
  /** Null if the OS doesn't report it. */
  readonly bytesPerPending?: number | null;
}

/** @throws PeerError if the program fails */
export function runPeerProgram(program: string, args: readonly (string | number)[]): PeerMetrics {
  const { error, status, stdout, stderr } = spawnSync(program, args.map(String), { encoding: "utf8" });
  if (error !== undefined || status !== 0) {
    throw new PeerError(`${program} ${args.join(" ")} failed: ${error?.message ?? stderr.trim().slice(-500)}`);
  }
  return JSON.parse(stdout) as PeerMetrics;
}

export const getPeerProgramPath = (peer: PythonPeer, program: "customers" | "hold"): string =>
  repoPath(`bench/peers/${peer}/${program}.py`);
