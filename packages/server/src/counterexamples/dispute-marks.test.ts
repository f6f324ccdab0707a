import type { Dispute } from "@fieldbook/content/discussion";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { localUser } from "../accounts/actor.ts";
import { createApp } from "../app.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import type { Store } from "../data/store.ts";
import { disputeWithRun } from "../testing/index.ts";
import { updateThread } from "../threads/update-thread.ts";
import { Counterexamples } from "./counterexamples.ts";
import { createDisputeMarkLoader } from "./dispute-marks.ts";

const renderClaim = (claim: string, note = ""): string =>
  `<fieldbook-claim id="claim-${claim}"><p>It holds.</p>${note}<div class="figure-footer"></div></fieldbook-claim>`;
const page = `<!doctype html><title>Chapter</title>${renderClaim("one")}${renderClaim("two")}${"<p>More.</p>".repeat(200)}`;
const run = { claim: "two", side: "claim", values: {}, seed: 3 } as const;
const failOnError = (error: unknown): never => expect.unreachable(String(error));

let site = "";
beforeAll(() => {
  site = mkdtempSync(join(tmpdir(), "fieldbook-marks-"));
  mkdirSync(join(site, "operate/ducks"), { recursive: true });
  writeFileSync(join(site, "operate/ducks/index.html"), page);
});
afterAll(() => rmSync(site, { recursive: true }));

const read = (app: ReturnType<typeof createApp>, headers: Record<string, string> = {}) =>
  app.request("/operate/ducks/", { headers });

describe("a claim on its page", () => {
  describeEachStore(({ open }) => {
    const serve = (store: Store) => {
      const counterexamples = new Counterexamples(store, { replay: async () => expect.unreachable() });
      return createApp(site, undefined, undefined, createDisputeMarkLoader(counterexamples, failOnError, 0));
    };

    it("is marked while disputed, in every encoding and with a distinct ETag", async () => {
      const store = await open();
      const app = serve(store);
      const before = await read(app);
      expect(await before.text()).toBe(page);
      const thread = await disputeWithRun(store, run);
      const oldEtag = before.headers.get("ETag") ?? "";
      const disputed = await read(app, { "If-None-Match": oldEtag });
      expect(disputed.status).toBe(200);
      const marked = await disputed.text();
      const note = /(?<=holds\.<\/p>)<p class="claim-disputed"[^]*?<\/p>/.exec(marked)?.[0] ?? "";
      expect(marked).toBe(page.replace(renderClaim("two"), renderClaim("two", note)));
      expect(note).toContain(`<a href="/threads/${thread}/">`);
      expect(note).toContain("It is violated.");
      const compressed = await read(app, { "Accept-Encoding": "br" });
      expect(brotliDecompressSync(await compressed.arrayBuffer()).toString()).toBe(marked);
      expect((await read(app, { "If-None-Match": disputed.headers.get("ETag") ?? "" })).status).toBe(304);
      await updateThread(store, localUser, thread, 1, { state: "resolved", reason: "Fixed." });
      expect((await read(app, { "If-None-Match": oldEtag })).status).toBe(304);
    });
  });

  it("escapes the run's description and says when it no longer reproduces", async () => {
    const dispute: Dispute = {
      claim: "one",
      system: null,
      threadId: "t",
      since: 0,
      message: "<b>",
      reproduced: false,
      engine: "",
    };
    const app = createApp(
      site,
      undefined,
      undefined,
      createDisputeMarkLoader({ disputes: async () => [dispute] }, failOnError),
    );
    expect(await (await read(app)).text()).toContain("It can no longer be reproduced. &lt;b&gt;</p>");
  });

  it("stays marked during a database outage, which is logged", async () => {
    const dispute: Dispute = {
      claim: "one",
      system: null,
      threadId: "t",
      since: 0,
      message: "No.",
      reproduced: true,
      engine: "",
    };
    const responses = [async () => [dispute], async () => Promise.reject(new Error("gone"))];
    const errors: unknown[] = [];
    const loadDisputes = async (): Promise<readonly Dispute[]> => responses.shift()!();
    const app = createApp(
      site,
      undefined,
      undefined,
      createDisputeMarkLoader({ disputes: loadDisputes }, (error) => errors.push(error), 0),
    );
    const first = await (await read(app)).text();
    expect(first).toContain("Disputed");
    expect(await (await read(app)).text()).toBe(first);
    expect(errors).toEqual([new Error("gone")]);
  });
});
