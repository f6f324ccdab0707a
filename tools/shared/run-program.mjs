import { spawn } from "node:child_process";
import { root } from "./paths.mjs";

/** @typedef {{ exitCode: number, output: string, milliseconds: number }} ProgramResult */

/**
 * Runs a program in the project's root directory and waits for it to exit.
 *
 * @param {string} program
 * @param {readonly string[]} programArguments
 * @param {{ env?: NodeJS.ProcessEnv, show?: boolean }} [options] `show`: stream the output to the terminal
 *   instead of capturing it
 * @returns {Promise<ProgramResult>} exit code 1 if the program failed to start or was killed
 */
export function runProgram(program, programArguments, options = {}) {
  const startedAt = Date.now();
  return new Promise((resolve) => {
    const child = spawn(program, programArguments, {
      cwd: root,
      env: { ...process.env, ...options.env },
      stdio: ["ignore", options.show ? "inherit" : "pipe", options.show ? "inherit" : "pipe"],
    });
    let output = "";
    /** @param {number} exitCode */
    const end = (exitCode) => resolve({ exitCode, output, milliseconds: Date.now() - startedAt });
    child.stdout?.on("data", (chunk) => (output += String(chunk)));
    child.stderr?.on("data", (chunk) => (output += String(chunk)));
    child.on("error", (error) => {
      output += error.message;
      end(1);
    });
    child.on("close", (code) => end(code ?? 1));
  });
}

/** @param {string} text @param {number} count the number of lines */
export function lastLines(text, count) {
  return text.trimEnd().split("\n").slice(-count).join("\n");
}
