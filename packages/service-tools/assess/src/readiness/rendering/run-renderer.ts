/** Runs the user's Helm or Kustomize. The team server does this too, so they get none of this process's settings. */
import { toSingleLine } from "@fieldbook/kernel/printable";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, isAbsolute, join } from "node:path";

/** A program's output, or the reason that there's none, such as "helm isn't installed". */
export type Rendering = { readonly text: string } | { readonly problem: string };

export interface RenderOptions {
  /** Files to create in the program's working directory, keyed by name. */
  readonly files?: Readonly<Record<string, string>>;
  readonly timeoutMs?: number;
}

const maxOutputBytes = 100_000_000;
const maxMessageLength = 300;

/** @param home An empty directory, where the program finds no kubeconfig, plugins, repositories, or credentials. */
const createEnvironment = (home: string): NodeJS.ProcessEnv => ({
  PATH: (process.env["PATH"] ?? "").split(delimiter).filter(isAbsolute).join(delimiter),
  HOME: home,
  KUBECONFIG: join(home, "no-kubeconfig"),
  HELM_PLUGINS: join(home, "no-plugins"),
  // Kustomize clones a remote base with Git.
  GIT_ALLOW_PROTOCOL: "none",
});

/** Returns a program's error without the warnings before it, or the stack trace or advice after it. */
function summarizeError(stderr: string): string {
  const error = stderr.split(/^(?:fatal )?error: /im)[1]?.split(/^(?:runtime stack:|Use --debug)/m)[0] ?? stderr;
  const message = toSingleLine(error.trim()).replace(/\.$/, "");
  return message.length > maxMessageLength ? `…${message.slice(-maxMessageLength)}` : message;
}

export function runRenderer(
  program: string,
  args: readonly string[],
  { files = {}, timeoutMs = 30_000 }: RenderOptions = {},
): Rendering {
  const home = mkdtempSync(join(tmpdir(), "fieldbook-render-"));
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(home, name), text);
    const { error, status, stdout, stderr } = spawnSync(program, args, {
      cwd: home,
      env: createEnvironment(home),
      stdio: ["ignore", "pipe", "pipe"],
      encoding: "utf8",
      timeout: timeoutMs,
      killSignal: "SIGKILL",
      maxBuffer: maxOutputBytes,
    });
    const code = error !== undefined && "code" in error ? error.code : undefined;
    if (code === "ENOENT") return { problem: `${program} isn't installed` };
    if (code === "ETIMEDOUT") return { problem: `${program} didn't finish within ${timeoutMs / 1_000} s` };
    if (code === "ENOBUFS") return { problem: `${program} printed more than ${maxOutputBytes / 1e6} MB` };
    if (error !== undefined) return { problem: `${program} couldn't start (${error.message})` };
    if (status === 0) return { text: stdout };
    return { problem: `${program} failed (${summarizeError(stderr) || "it printed no error"})` };
  } finally {
    rmSync(home, { recursive: true, force: true });
  }
}
