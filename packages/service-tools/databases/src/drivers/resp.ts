import { once } from "node:events";
import { connect } from "node:net";
import { Rejected } from "../recorder.ts";
import type { Sandbox } from "../sandbox.ts";

export type Reply = string | number | null | readonly Reply[];

/** Sends one command. An error reply throws `Rejected`. */
export type SendCommand = (...args: readonly (string | number)[]) => Promise<Reply>;

/** Parses one RESP2 reply from Latin-1 text. Returns undefined if it's incomplete. */
export function parseReply(text: string, start = 0): { reply: Reply | Rejected; end: number } | undefined {
  const lineEnd = text.indexOf("\r\n", start);
  if (lineEnd < 0) return undefined;
  const type = text[start];
  const line = text.slice(start + 1, lineEnd);
  let end = lineEnd + 2;
  if (type === "+") return { reply: line, end };
  if (type === "-") return { reply: new Rejected(line), end };
  const number = Number(line);
  if (type === ":") return { reply: number, end };
  if (number < 0) return { reply: null, end };
  if (type === "$") {
    return text.length < end + number + 2 ? undefined : { reply: text.slice(end, end + number), end: end + number + 2 };
  }
  const items: Reply[] = [];
  while (items.length < number) {
    const item = parseReply(text, end);
    if (item === undefined) return undefined;
    items.push(item.reply as Reply);
    end = item.end;
  }
  return { reply: items, end };
}

/** Connects to Redis or Valkey. Client libraries reconnect and resend commands, which would corrupt the history. */
export async function connectResp(sandbox: Sandbox, port: number, hasPassword = true): Promise<SendCommand> {
  const socket = connect(port, "127.0.0.1").setEncoding("latin1").setNoDelay();
  sandbox.defer(() => socket.destroy());
  const pending: ((reply: Reply | Error) => void)[] = [];
  let received = "";
  socket.on("data", (chunk: string) => {
    received += chunk;
    for (let parsed = parseReply(received); parsed !== undefined; parsed = parseReply(received)) {
      received = received.slice(parsed.end);
      pending.shift()?.(parsed.reply);
    }
  });
  const failPending = (): void => {
    for (const settle of pending.splice(0)) settle(new Error("connection closed"));
  };
  await once(socket.on("error", failPending).on("close", failPending), "connect");
  const send: SendCommand = (...args) =>
    new Promise((resolve, reject) => {
      pending.push((reply) => (reply instanceof Error ? reject(reply) : resolve(reply)));
      const parts = args.map((arg) => `$${String(arg).length}\r\n${arg}\r\n`);
      if (socket.destroyed) failPending();
      else socket.write(`*${args.length}\r\n${parts.join("")}`, "latin1");
    });
  if (hasPassword) await send("AUTH", sandbox.password);
  return send;
}
