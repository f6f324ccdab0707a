import { createHash } from "node:crypto";
import { decodeCall, splitCommands } from "@fieldbook/processes/traffic";
import type { Command, Protocol } from "./protocol.ts";

const encode = (command: readonly string[]): Buffer =>
  Buffer.from(`*${command.length}\r\n${command.map((part) => `$${part.length}\r\n${part}\r\n`).join("")}`, "latin1");

function parse(message: Buffer): [name: string, ...args: string[]] {
  const commands: string[][] = [];
  splitCommands(message.toString("latin1"), commands);
  const [name = "", ...args] = commands[0] ?? [];
  return [name.toLowerCase(), ...args];
}

/** Returns the end of the RESP2 or RESP3 value at `start`, or `undefined` if it's incomplete. */
function findEnd(bytes: Buffer, start: number): number | undefined {
  let at = start;
  for (let left = 1; left > 0; left--) {
    const lineEnd = bytes.indexOf("\r\n", at);
    if (lineEnd < 0) return undefined;
    const [type, size] = [bytes.toString("latin1", at, at + 1), Number(bytes.toString("latin1", at + 1, lineEnd))];
    at = lineEnd + 2;
    if ("$=!".includes(type) && size >= 0) at += size + 2;
    if ("*~>%".includes(type) && size > 0) left += type === "%" ? 2 * size : size;
  }
  return at <= bytes.length ? at : undefined;
}

/** Each command is its own call, because the way that a pipeline is cut into packets differs between runs. */
export class RedisProtocol implements Protocol {
  readonly session = 0;
  readonly inTransaction = false;
  isWaiting = false;
  /** The commands since MULTI. They run at EXEC, so that's their call. */
  #queued: Buffer[] | undefined;
  /** In RESP3, a push message is only a reply if the command was about a subscription. */
  #expectsPush = false;
  /** The mode that CLIENT REPLY set. */
  #replies = "on";
  #input = "";
  #output: Buffer = Buffer.alloc(0);

  split(chunk: Buffer): Buffer[] {
    const commands: string[][] = [];
    this.#input = splitCommands(this.#input + chunk.toString("latin1"), commands);
    return commands.map(encode);
  }

  decode(message: Buffer): Command | undefined {
    const [name, ...args] = parse(message);
    // Drivers send a script's text once per connection and its hash from then on, but it's the same call.
    const hash = name === "eval" && createHash("sha1").update(args[0] ?? "", "latin1");
    const command = hash ? encode(["evalsha", hash.digest("hex"), ...args.slice(1)]) : message;
    if (name === "multi") this.#queued = [];
    else if (name === "discard") this.#queued = undefined;
    else if (this.#queued && name !== "exec") this.#queued.push(command);
    else {
      const decoded = decodeCall("redis", Buffer.concat(this.#queued ?? [command]));
      const isBlockingRead = name.startsWith("xread") && args.some((arg) => arg.toLowerCase() === "block");
      this.#queued = undefined;
      return decoded && { decoded, isBlocking: isBlockingRead || /^b[lrz](m?pop|move)/.test(name) };
    }
    return undefined;
  }

  onSend(message: Buffer): void {
    const [name, ...args] = parse(message);
    const mode = name === "client" ? /^reply (on|off|skip)$/.exec(args.join(" ").toLowerCase())?.[1] : undefined;
    if (name === "reset") this.#replies = "on";
    this.isWaiting = (mode ?? this.#replies) === "on";
    // SKIP lasts for one command, and does nothing while replies are off.
    if (this.#replies !== "off" || mode === "on") this.#replies = mode ?? "on";
    this.#expectsPush = name.endsWith("subscribe");
  }

  onReceive(chunk: Buffer): Buffer {
    const bytes = Buffer.concat([this.#output, chunk]);
    let start = 0;
    for (let end = findEnd(bytes, 0); end !== undefined; end = findEnd(bytes, start)) {
      if (this.#expectsPush || bytes.toString("latin1", start, start + 1) !== ">") this.isWaiting = false;
      start = end;
    }
    this.#output = bytes.subarray(start);
    return bytes.subarray(0, start);
  }
}
