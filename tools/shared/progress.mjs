import * as readline from "node:readline";

/**
 * A status line that updates in place on a terminal, and prints an occasional line to a log.
 *
 * @typedef {{ update(text: string): void, done(text: string): void, clear(): void }} Progress
 */

/** For background work that shouldn't print. @type {Progress} */
export const noProgress = { update: () => undefined, done: () => undefined, clear: () => undefined };

/**
 * @param {NodeJS.WriteStream} [stream]
 * @returns {Progress}
 */
export function progressLine(stream = process.stdout) {
  return stream.isTTY ? terminalLine(stream) : createPlainProgress(stream);
}

/**
 * @param {NodeJS.WriteStream} stream
 * @returns {Progress}
 */
function terminalLine(stream) {
  /** @param {string} text */
  const replace = (text) => {
    readline.cursorTo(stream, 0);
    readline.clearLine(stream, 0);
    stream.write(text);
  };
  return {
    update: (text) => replace(text.slice(0, (stream.columns || 80) - 1)),
    done: (text) => replace(`${text}\n`),
    clear: () => replace(""),
  };
}

/** The minimum interval between log lines. */
const plainIntervalMs = 5_000;

/**
 * @param {NodeJS.WriteStream} stream
 * @returns {Progress}
 */
function createPlainProgress(stream) {
  let last = "";
  let writtenAt = -Infinity;
  return {
    update(text) {
      if (text === last || Date.now() - writtenAt < plainIntervalMs) return;
      stream.write(`${text}\n`);
      last = text;
      writtenAt = Date.now();
    },
    done: (text) => stream.write(`${text}\n`),
    clear: () => undefined,
  };
}
