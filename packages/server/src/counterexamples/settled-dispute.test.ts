import { expect, it } from "vitest";
import { localUser } from "../accounts/actor.ts";
import { createApp } from "../app.ts";
import { describeEachStore } from "../data/each-store.fixture.ts";
import { createDiscussion } from "../discussion.ts";
import { disputeWithRun } from "../testing/index.ts";
import { updateThread } from "../threads/update-thread.ts";
import { Counterexamples } from "./counterexamples.ts";
import type { RunReplayer } from "./counterexamples.ts";

const origin = "http://localhost:4321";
const unusedReplayer: RunReplayer = { replay: async () => expect.unreachable() };

describeEachStore(({ open }) => {
  it("retains a settled counterexample's result, seed, parameters, and link", async () => {
    const store = await open();
    const run = {
      claim: "abd-is-linearizable",
      side: "claim",
      values: { loss: 30, readRepair: true },
      seed: 17,
    } as const;
    const thread = await disputeWithRun(store, run);
    const subjects = { resolver: undefined, counterexamples: new Counterexamples(store, unusedReplayer) };
    const identify = async () => localUser;
    const app = createApp("/nowhere", createDiscussion({ store, subjects, identify, localOnly: true }));
    const read = async (path: string): Promise<string> => (await app.request(`${origin}${path}`)).text();
    const expectedParts = [
      "contradicts the claim &quot;abd-is-linearizable&quot;",
      "It is violated.",
      "Seed 17",
      "loss 30, readRepair on",
      "?claim=abd-is-linearizable&amp;seed=17&amp;loss=30&amp;readRepair=on#claim-abd-is-linearizable",
    ];

    const disputed = await read(`/threads/${thread}/`);
    for (const part of [...expectedParts, "<strong>disputed</strong>"]) expect(disputed).toContain(part);
    await updateThread(store, localUser, thread, 1, { state: "resolved", reason: "Fixed." });
    const settled = await read(`/threads/${thread}/`);
    for (const part of [...expectedParts, "The dispute is resolved."]) expect(settled).toContain(part);
    expect(JSON.parse(await read(`/api/v1/threads/${thread}`))).toMatchObject({
      thread: { run },
      counterexample: { claim: run.claim, message: "It is violated.", reproduced: true },
    });
    expect(JSON.parse(await read("/api/v1/disputes"))).toEqual({ disputes: [] });
  });
});
