import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { exponential, milliseconds, uniform } from "@fieldbook/kernel";
import type { Distribution } from "@fieldbook/kernel";
import { repoPath } from "../../tools/shared/paths.mjs";

/** A program in `peers/` that passes tokens around a ring on another simulator. */
export interface Peer {
  /** The crate's name. The binary is named "<crate>-ring". */
  readonly crate: string;
  readonly name: string;
  /** Its network latencies, matched as closely as both simulators allow. */
  readonly latency: Distribution;
}

/**
 * The peers use different latency distributions, so we match each one separately. Both average about 5.5 ms.
 *
 * Turmoil truncates a latency to whole milliseconds and caps it at 100 ms, which Fieldbook doesn't. In MadSim, the
 * sender and the receiver each wait another 1 ms, because that's its minimum sleep.
 */
export const peers: readonly Peer[] = [
  { crate: "turmoil", name: "Turmoil", latency: exponential(milliseconds(5.5), milliseconds(1)) },
  { crate: "madsim", name: "MadSim", latency: uniform(milliseconds(1), milliseconds(10) - 1) },
];

/** A peer can't be measured on this machine. The message says what's missing. */
export class PeerError extends Error {
  override readonly name = "PeerError";
}

/** Returns the version that the peer's program depends on. */
export function readPeerVersion({ crate }: Peer): string {
  const manifest = readFileSync(repoPath(`bench/peers/${crate}-ring/Cargo.toml`), "utf8");
  return new RegExp(`^${crate} = "=([^"]+)"`, "m").exec(manifest)?.[1] ?? "?";
}

/** Inherited flags would override the ones in the peer's directory, which MadSim needs. */
function createCleanEnvironment(): NodeJS.ProcessEnv {
  const { RUSTFLAGS: _, CARGO_ENCODED_RUSTFLAGS: __, ...rest } = process.env;
  return rest;
}

/**
 * Builds a peer's program in release mode with locked dependencies, unless it's already built.
 *
 * @returns The program's path.
 * @throws PeerError if it can't be built
 */
export function buildPeer({ crate, name }: Peer): string {
  const target = repoPath(`.cache/bench/${crate}-ring`);
  const { error, status } = spawnSync("cargo", ["build", "--release", "--locked", "--quiet", "--target-dir", target], {
    cwd: repoPath(`bench/peers/${crate}-ring`),
    env: createCleanEnvironment(),
    stdio: ["ignore", "inherit", "inherit"],
  });
  if (error !== undefined) {
    throw new PeerError(`${name} wasn't measured: cargo didn't start (${error.message}). Install Rust: rustup.rs.`);
  }
  const program = `${target}/release/${crate}-ring${process.platform === "win32" ? ".exe" : ""}`;
  if (status !== 0 || !existsSync(program)) {
    throw new PeerError(`${name} wasn't measured: cargo couldn't build bench/peers/${crate}-ring.`);
  }
  return program;
}

export interface PeerRun {
  readonly messages: number;
  /** The simulation's wall time, as measured by the peer. */
  readonly seconds: number;
  readonly virtualSeconds: number;
}

/** @throws PeerError if it fails or reports a different message count */
export function runPeer(
  program: string,
  ring: { tokens: number; hops: number; seed: number },
  expected: number,
): PeerRun {
  const args = [ring.tokens, ring.hops, ring.seed].map(String);
  const { status, stdout, stderr } = spawnSync(program, args, { encoding: "utf8" });
  if (status !== 0) throw new PeerError(`${program} ${args.join(" ")} failed: ${stderr}`);
  const run = JSON.parse(stdout) as PeerRun;
  if (run.messages !== expected) {
    throw new PeerError(`${program} handled ${run.messages} messages; expected ${expected}.`);
  }
  return run;
}
