import { connect } from "node:net";
import type { Socket } from "node:net";
import type { DecodedCall } from "@fieldbook/processes/traffic";
import { classifyCommands } from "../../servers/redis-commands.ts";
import type { Store } from "../sandbox.ts";
import { Link } from "./link.ts";
import { MysqlProtocol } from "./mysql.ts";
import { PostgresProtocol } from "./postgres.ts";
import type { Protocol } from "./protocol.ts";
import { RedisProtocol } from "./redis.ts";
import { toDisplayText } from "../diagram.ts";
import type { Wire } from "./wire.ts";

const protocols = { postgres: PostgresProtocol, mysql: MysqlProtocol, redis: RedisProtocol };

function describe(decoded: DecodedCall): string {
  if ("statements" in decoded) return decoded.statements.map(({ sql }) => sql || "(prepared statement)").join("; ");
  const commands = decoded.kind === "redis" ? decoded.commands : [];
  return commands.map(({ name, args }) => [name.toUpperCase(), ...args].join(" ")).join("; ");
}

/** Joins a client to a store. It sends one message at a time, so that each reply in a pipeline has a known call. */
export class Relay {
  readonly #wire: Wire;
  readonly #client: Socket;
  readonly #server: Socket;
  readonly #link: Link;
  readonly #protocol: Protocol;
  readonly #commands: Store["commands"];
  #queue = Promise.resolve();
  #reply: { readonly chunks: Buffer[]; finish(): void } | undefined;

  constructor(
    wire: Wire,
    sender: string,
    client: Socket,
    { kind, port, commands }: Pick<Store, "kind" | "port" | "commands">,
  ) {
    this.#commands = commands;
    this.#wire = wire;
    this.#client = client;
    this.#server = connect({ port, host: "127.0.0.1", noDelay: true });
    this.#link = new Link(sender, kind === "redis" ? "redis" : "db", (isReset) => {
      if (isReset && !client.destroyed) client.resetAndDestroy();
      else client.destroy();
    });
    this.#protocol = new protocols[kind]({
      onError: (sqlState) => {
        if (this.#link.pending) this.#link.pending.call.sqlState ??= sqlState;
        wire.record({ from: this.#link.to, to: sender, text: `error ${sqlState}` });
      },
      onTimeout: () => wire.reportTimeout(),
      onCancel: (session) => {
        for (const link of wire.links) if (link.session === session) wire.reportAbandoned(link);
      },
    });
  }

  start(): void {
    const [wire, link, client, server] = [this.#wire, this.#link, this.#client, this.#server];
    wire.links.add(link);
    // MySQL's server speaks first.
    if (this.#protocol.isWaiting) this.#enqueue(async () => this.#deliver(await this.#awaitReply("waiting")));
    client.on("data", (chunk: Buffer) => {
      for (const message of this.#protocol.split(chunk)) {
        link.received++;
        this.#enqueue(() => this.#forward(message));
      }
    });
    client.on("close", () => {
      wire.reportAbandoned(link);
      // Otherwise, a dead client would take the next job.
      if (link.state === "blocking") server.end();
      this.#enqueue(async () => {
        // The session may hold locks until the server has closed its side.
        link.state = "waiting";
        server.end();
      });
    });
    server.on("data", (chunk: Buffer) => this.#receive(chunk));
    // An error is always followed by "close".
    server.on("error", () => {});
    server.on("close", () => {
      wire.links.delete(link);
      this.#reply?.finish();
      this.#enqueue(async () => void client.end());
    });
  }

  #enqueue(work: () => Promise<void>): void {
    this.#queue = this.#queue.then(work).catch((error: unknown) => {
      this.#wire.disturbance = `a message to ${this.#link.to} couldn't be read (${String(error)}). Turn off TLS for it.`;
      this.#link.cut();
    });
  }

  async #forward(message: Buffer): Promise<void> {
    const link = this.#link;
    if (link.isCut) return;
    const command = this.#protocol.decode(message);
    if (command === undefined) return this.#deliver(await this.#roundTrip(message));
    const { isBlocking, sendUncommitted } = command;
    const decoded = classifyCommands(command.decoded, this.#commands);
    const text = toDisplayText(describe(decoded));
    // Waiting for a job is background work, however rarely the command is repeated.
    if (isBlocking)
      return this.#client.destroyed ? undefined : this.#deliver(await this.#roundTrip(message, "blocking"));
    let reply: Buffer;
    const send = async () => void (reply = await this.#roundTrip(message));
    link.hasOpenWrites ||= "statements" in decoded && decoded.statements.some(({ targets }) => targets.length > 0);
    await this.#wire.carry(
      link,
      { to: link.to, decoded, text, commits: sendUncommitted ? 1 : 0 },
      {
        send,
        sendUncommitted: async (hold) => {
          if (sendUncommitted === undefined) return send();
          reply = await sendUncommitted((bytes) => this.#roundTrip(bytes), hold);
        },
        deliver: () => this.#deliver(reply),
      },
    );
  }

  #roundTrip(message: Buffer, state: Link["state"] = "waiting"): Promise<Buffer> {
    this.#protocol.onSend(message);
    if (this.#server.writable) this.#server.write(message);
    return this.#awaitReply(state);
  }

  async #awaitReply(state: Link["state"]): Promise<Buffer> {
    const [link, protocol] = [this.#link, this.#protocol];
    const chunks: Buffer[] = [];
    link.state = state;
    if (protocol.isWaiting && !this.#server.destroyed)
      await new Promise<void>((finish) => (this.#reply = { chunks, finish }));
    this.#reply = undefined;
    link.state = "idle";
    link.session = protocol.session;
    link.hasOpenWrites &&= protocol.inTransaction;
    return Buffer.concat(chunks);
  }

  #receive(chunk: Buffer): void {
    const bytes = this.#protocol.onReceive(chunk);
    // A notification can arrive at any time, but it mustn't overtake a held reply.
    if (this.#reply === undefined) return this.#enqueue(async () => this.#deliver(bytes));
    this.#reply.chunks.push(bytes);
    if (!this.#protocol.isWaiting) this.#reply.finish();
  }

  #deliver(bytes: Buffer): void {
    if (this.#client.writable && bytes.length > 0) this.#client.write(bytes);
  }
}
