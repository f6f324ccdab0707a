// Finds Podman or Docker, and runs its client.
import { toPrintable } from "@fieldbook/kernel/printable";
import { spawn } from "node:child_process";
import type { ChildProcess, StdioOptions } from "node:child_process";
import { stripVTControlCharacters } from "node:util";
import type { Environment } from "../../../command-line.ts";
import { UserError } from "../../../terminal.ts";

const engineNames = ["podman", "docker"] as const;

export interface Engine {
  readonly name: (typeof engineNames)[number];
  readonly environment: Environment;
}

export interface ClientExit {
  /** The exit code, the signal, or the reason that the client couldn't start, such as ENOENT. */
  readonly status: number | string;
  /** The end of its standard error. */
  readonly errors: string;
}

export interface Client {
  readonly process: ChildProcess;
  /** Never rejects. */
  readonly exited: Promise<ClientExit>;
}

interface ClientOptions {
  readonly stdio?: StdioOptions;
  readonly cwd?: string;
  /** Without this, the client gets its own session, so that Ctrl-C can't stop it halfway through creating something. */
  readonly isForeground?: boolean;
}

const maxErrorLength = 4000;

/** Removes control characters, other than line feeds and tabs, from an engine's or a container's text. */
export const sanitize = (text: string): string =>
  stripVTControlCharacters(text.replaceAll("\r\n", "\n")).replaceAll(/[^\n\t]+/gu, toPrintable);

export function startClient(
  { name, environment }: Engine,
  args: readonly string[],
  { stdio = ["ignore", "pipe", "pipe"], cwd, isForeground = false }: ClientOptions = {},
): Client {
  const child = spawn(name, args, {
    stdio,
    cwd,
    // Docker Desktop advertises its other tools after an interactive command. The image has to be native, because an
    // emulator such as QEMU can't create the sandbox's namespaces.
    env: { ...environment, DOCKER_CLI_HINTS: "false", DOCKER_DEFAULT_PLATFORM: undefined },
    // On Windows, a detached process opens another console.
    detached: !isForeground && process.platform !== "win32",
  });
  let errors = "";
  child.stderr?.setEncoding("utf8").on("data", (text: string) => (errors = (errors + text).slice(-maxErrorLength)));
  const exited = new Promise<ClientExit>((resolve) => {
    child.on("error", (error: NodeJS.ErrnoException) => resolve({ status: error.code ?? error.message, errors }));
    child.on("close", (code, signal) => resolve({ status: code ?? signal!, errors }));
  });
  return { process: child, exited };
}

/** Formats a client's failure, with its own message. */
export function describeExit({ name }: Engine, command: string, { status, errors }: ClientExit): string {
  const summary = `\`${name} ${command}\` ${typeof status === "number" ? "exited with" : "ended with"} ${status}`;
  return errors.trim() === "" ? `${summary}.` : `${summary}:\n${sanitize(errors).trim()}`;
}

/** Waits for a client that should be about to exit, and kills it if it doesn't. */
export async function waitForExit({ process: child, exited }: Client, seconds: number): Promise<ClientExit> {
  const timer = setTimeout(() => {
    child.kill("SIGKILL");
    // One of its own children may still have the pipes open.
    for (const stream of child.stdio) stream?.destroy();
  }, seconds * 1000);
  return exited.finally(() => clearTimeout(timer));
}

/**
 * Returns the first engine that responds, and whether it has the image. On a Mac, one can be installed but stopped.
 *
 * @throws UserError
 */
export async function findEngine(
  image: string,
  environment: Environment,
): Promise<{ readonly engine: Engine; readonly hasImage: boolean }> {
  const failures: string[] = [];
  for (const name of engineNames) {
    const engine = { name, environment };
    // `image inspect` has the same exit code for a missing image and a stopped daemon.
    const client = startClient(engine, ["images", "--quiet", "--filter", `reference=${image}`], { isForeground: true });
    let ids = "";
    client.process.stdout!.on("data", (chunk: Buffer) => (ids += chunk.toString()));
    const exit = await client.exited;
    if (exit.status === 0) return { engine, hasImage: ids.trim() !== "" };
    if (exit.status !== "ENOENT") failures.push(describeExit(engine, "images", exit));
  }
  throw new UserError(
    failures.length === 0
      ? "--container needs Podman or Docker, and neither is on your PATH. Install one from https://podman.io or https://docs.docker.com/get-docker/."
      : `No container engine responded. Check that it's running, and that you can use it without sudo.\n${failures.join("\n")}`,
  );
}
