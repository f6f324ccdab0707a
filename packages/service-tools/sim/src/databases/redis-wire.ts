import type { Socket } from "node:net";
import { NoVerdictError } from "../errors.ts";

const stableInfo = /^(redis_version|redis_mode|loading|role|maxmemory_policy|cluster_enabled):/;

export const encode = (command: readonly string[]): string =>
  `*${command.length}\r\n${command.map((part) => `$${part.length}\r\n${part}\r\n`).join("")}`;

/** Makes a blocking command wait forever, and returns its timeout in microseconds. Other commands return `undefined`. */
export function disarmBlocking(command: string[]): number | undefined {
  const name = command[0]!.toLowerCase();
  const isStream = name === "xread" || name === "xreadgroup";
  let index = /^(b[lr]pop|brpoplpush|blmove|bzpopm(in|ax))$/.test(name) ? command.length - 1 : 0;
  if (name === "blmpop" || name === "bzmpop") index = 1;
  if (isStream) index = command.findIndex((part) => /^block$/i.test(part)) + 1;
  const timeout = Number(command[index]) * (isStream ? 1e3 : 1e6);
  if (index === 0 || !(timeout >= 0)) return undefined;
  command[index] = "0";
  return timeout || Infinity;
}

/** Sends an inline or encoded command, and returns its reply, which must be one line or a bulk string. */
export async function send(control: Socket, command: string): Promise<string> {
  if (!control.writable)
    throw new NoVerdictError("Redis has exited. Check that no host sends SHUTDOWN or CLIENT KILL.");
  control.write(command.startsWith("*") ? command : `${command}\r\n`);
  // `events.on` would allocate two large queues for every command.
  return new Promise((resolve, reject) => {
    let reply = "";
    const read = (bytes: Buffer): void => {
      reply += bytes.toString("latin1");
      const [header = "", length = -2] = /^\$(\d+)\r\n/.exec(reply.slice(0, 20)) ?? [];
      if (reply.length < header.length + Number(length) + 2) return;
      control.off("data", read).off("error", reject);
      resolve(reply);
    };
    control.on("data", read).on("error", reject);
  });
}

/** INFO and HELLO report uptime, memory use, and connection IDs. */
export function maskReplies(bytes: Buffer): Buffer {
  const info = /([$=])\d+\r\n(txt:|)(# Server\r\n[^]*?# Keyspace\r\n(?:db\d.*\r\n)*)\r\n/g;
  const text = bytes.toString("latin1").replaceAll(info, (_match, type: string, prefix: string, body: string) => {
    const stable = `${prefix}${body
      .split("\r\n")
      .filter((line) => stableInfo.test(line))
      .join("\r\n")}\r\n`;
    return `${type}${stable.length}\r\n${stable}\r\n`;
  });
  return Buffer.from(text.replace(/(?<=proto\r\n:\d\r\n\$2\r\nid\r\n:)\d+/, "1"), "latin1");
}
