import { describe, expect, it } from "vitest";
import { accept, acceptOutOfOrder, areIdle, recordAck, openLinks, sendReliably, resend } from "./reliable-links.ts";
import type { Frame, LinkMessage, Links } from "./reliable-links.ts";

/** The two ends of a link, and the frames each has sent. */
class Pair {
  readonly sender: Links<string> = openLinks("n1", ["n1", "n2"]);
  readonly receiver: Links<string> = openLinks("n2", ["n1", "n2"]);
  readonly sent: LinkMessage<string>[] = [];
  readonly replies: LinkMessage<string>[] = [];
  readonly #ctx = { peers: ["n2"], send: (_dest: string, body: LinkMessage<string>) => void this.sent.push(body) };

  post(...payloads: readonly string[]): void {
    for (const payload of payloads) sendReliably(this.sender, "n2", payload, this.#ctx);
  }

  /** Delivers the k-th frame. */
  arrive(k: number, inOrder = true): readonly string[] {
    const body = this.sent[k] as Frame<string>;
    const ctx = { peers: ["n1"], send: (_dest: string, reply: LinkMessage<string>) => void this.replies.push(reply) };
    return (inOrder ? accept : acceptOutOfOrder)(this.receiver, { src: "n1", dest: "n2", body }, ctx);
  }

  resend(): boolean {
    return resend(this.sender, this.#ctx);
  }
}

describe("reliable links", () => {
  it("deliver messages in send order", () => {
    const pair = new Pair();
    pair.post("a", "b", "c");
    expect(pair.arrive(1)).toEqual([]);
    expect(pair.arrive(2)).toEqual([]);
    expect(pair.arrive(0)).toEqual(["a", "b", "c"]);
  });

  it("deliver each message once, and acknowledge duplicates", () => {
    const pair = new Pair();
    pair.post("a");
    expect(pair.arrive(0)).toEqual(["a"]);
    expect(pair.replies).toEqual([]);
    expect(pair.arrive(0)).toEqual([]);
    expect(pair.replies).toEqual([{ type: "heard", heard: 1 }]);
  });

  it("only retransmit unacknowledged messages", () => {
    const pair = new Pair();
    pair.post("a", "b");
    recordAck(pair.sender, "n2", 1);
    expect(pair.resend()).toBe(true);
    expect(pair.sent.slice(2)).toEqual([{ type: "frame", number: 1, heard: 0, payload: "b" }]);
    recordAck(pair.sender, "n2", 2);
    expect(pair.resend()).toBe(false);
    expect(areIdle(pair.sender)).toBe(true);
  });

  it("ignore stale acknowledgments", () => {
    const pair = new Pair();
    pair.post("a", "b");
    recordAck(pair.sender, "n2", 2);
    recordAck(pair.sender, "n2", 1);
    pair.post("c");
    expect(pair.sender.get("n2")?.unheard).toEqual(["c"]);
  });

  it("still deduplicate when delivering out of order", () => {
    const pair = new Pair();
    pair.post("a", "b");
    expect(pair.arrive(1, false)).toEqual(["b"]);
    expect(pair.arrive(1, false)).toEqual([]);
    expect(pair.arrive(0, false)).toEqual(["a"]);
    expect(pair.arrive(0, false)).toEqual([]);
  });
});
