import type { Dispute, Thread } from "@fieldbook/content/discussion";
import { expect, it } from "vitest";
import { renderDisputeNote } from "./subject-templates.ts";

it("links a counterexample to where it can be replayed", () => {
  const id = "01920000-0000-7000-8000-000000000000";
  const thread = { id, state: "open", chapter: "operate/queues" } as Thread;
  const dispute = { claim: null, system: "raft", message: "Two leaders.", reproduced: true } as Dispute;
  expect(renderDisputeNote(thread, dispute, undefined).text).toContain(
    `<a href="/lab/raft/#thread=${id}">Run it in the lab</a>`,
  );
  const run = { claim: "tail", side: "claim", values: {}, seed: 7 } as const;
  const claimNote = renderDisputeNote(thread, { ...dispute, claim: "tail", system: null }, run).text;
  expect(claimNote).toContain('<a href="/operate/queues/?claim=tail&amp;seed=7#claim-tail">');
  expect(claimNote).not.toContain("/lab/");
});
