import { setImmediate } from "node:timers/promises";
import { buildFrame } from "@fieldbook/processes/traffic";
import { keyedRandom } from "@fieldbook/kernel";
import { expect, it } from "vitest";
import { Link } from "./link.ts";
import { PostgresProtocol } from "./postgres.ts";
import type { Protocol } from "./protocol.ts";
import { RedisProtocol } from "./redis.ts";
import { Wire } from "./wire.ts";

const ignore = (): void => {};
const mail = { to: "smtp", text: "", commits: 0, decoded: { kind: "mail", isWrite: true } } as const;

it("delivers replies in the order of their calls during a lockstep, whichever the server finishes first", async () => {
  const wire = new Wire();
  const delivered: string[] = [];
  const carry = (name: string, replied: Promise<void>) =>
    wire.carry(new Link(name, "db", ignore), mail, { send: () => replied, deliver: () => void delivered.push(name) });
  const lock = Promise.withResolvers<void>();
  const blocked = carry("blocked", lock.promise);
  wire.startLockstep();
  const holder = carry("holder", Promise.resolve());
  await setImmediate().then(lock.resolve);
  await setImmediate();
  expect(delivered).toEqual([]);
  wire.step();
  await blocked;
  expect(delivered).toEqual(["blocked"]);
  wire.step();
  await holder;
  expect(delivered).toEqual(["blocked", "holder"]);
});

function* cut(bytes: Buffer, seed: number): Generator<Buffer> {
  for (let at = 0; at < bytes.length;) yield bytes.subarray(at, (at += 1 + keyedRandom(seed).below(12, at, 0)));
}

function createPostgres(): Protocol {
  const protocol = new PostgresProtocol({ onError: ignore, onTimeout: ignore, onCancel: ignore });
  protocol.split(buildFrame("", "\0\u0003\0\0user\0a\0\0"));
  return protocol;
}

const frames = (...texts: string[]) => Buffer.concat(texts.map((text) => buildFrame(text[0]!, text.slice(1))));
const createRedis = (): Protocol => new RedisProtocol();
const get = Buffer.from("*2\r\n$3\r\nget\r\n$4\r\na\r\nb\r\n");

it.each([
  ["a batch with Sync", createPostgres, frames("P", "B", "E", "S"), frames("1", "2", "D", "C", "ZI")],
  ["a batch with Flush", createPostgres, frames("P", "D", "H"), frames("1", "t", "T")],
  ["an error before a Flush", createPostgres, frames("P", "B", "E", "H"), frames("1", "EC23505\0")],
  ["the start of a COPY", createPostgres, frames("Qcopy t from stdin\0"), frames("N", "G")],
  ["nested Redis values", createRedis, get, Buffer.from("*3\r\n$-1\r\n%1\r\n+a\r\n*0\r\n$4\r\n\r\n\r\n\r\n")],
  ["a Redis reply after a push", createRedis, get, Buffer.from(">1\r\n+news\r\n:1\r\n")],
])("finds the end of %s, however it's cut into packets", (_name, create, request, reply) => {
  for (let seed = 0; seed < 30; seed++) {
    const protocol = create();
    expect([...cut(request, seed)].flatMap((chunk) => protocol.split(chunk))).toEqual([request]);
    protocol.onSend(request);
    const passed = [...cut(reply, seed)].map((chunk) => {
      expect(protocol.isWaiting).toBe(true);
      return protocol.onReceive(chunk);
    });
    expect([protocol.isWaiting, Buffer.concat(passed)]).toEqual([false, reply]);
  }
});
