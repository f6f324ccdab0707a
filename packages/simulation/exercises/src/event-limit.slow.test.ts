import { expect, it } from "vitest";
import { exercises } from "./course.ts";
import type { AccountState, InDoubtCode } from "./in-doubt/in-doubt.ts";
import { grade } from "./grade.fixture.ts";
import { lastIndex, lastTerm, yourVote } from "./your-vote/your-vote.ts";
import type { YourVoteCode } from "./your-vote/your-vote.ts";

/** A participant that always votes yes, with these handlers overridden. */
const createParticipant = (overrides: Partial<InDoubtCode>): InDoubtCode => ({
  prepare(state, { src, body: { transaction, change } }, ctx) {
    state.prepared.set(transaction, change);
    ctx.send(src, { type: "vote", transaction, vote: "yes" });
    ctx.timer("ask", state.config.askAfter);
  },
  decision(state, { body }) {
    state.outcomes.set(body.transaction, body.outcome);
  },
  ask() {},
  ...overrides,
});

const inquiresTwice: InDoubtCode["decision"] = ({ outcomes }: AccountState, { src, body }, ctx) => {
  const { transaction, outcome } = body;
  outcomes.set(transaction, outcome);
  ctx.send(src, { type: "inquire", transaction });
  ctx.send(src, { type: "inquire", transaction });
};

it.each<[storm: string, overrides: Partial<InDoubtCode>, effect: string]>([
  ["each response triggers two requests", { decision: inquiresTwice }, '"inquire" was sent'],
  ["a timer has no delay", { ask: (_state, _data, ctx) => ctx.timer("ask", 0) }, '"ask" ran'],
])("reports the most frequent action, its count, and its line: %s", { timeout: 60_000 }, (_, overrides, effect) => {
  const exercise = exercises.find(({ id }) => id === "in-doubt")!;
  const verdict = grade(exercise, createParticipant(overrides), { runs: 0, lineOf: () => 7 });
  expect(verdict).toMatchObject({ kind: "error", line: 7 });
  expect(verdict).toHaveProperty(
    "message",
    expect.stringMatching(new RegExp(`event limit: within [\\d.]+ s, ${effect} [\\d,]+ times`)),
  );
});

it("blames the bad vote, not the message count, when the rest of the protocol causes the storm", () => {
  const code: YourVoteCode = {
    request_vote({ ballot, log }, { src, body }, ctx) {
      if (body.term < ballot.term || (ballot.vote ?? src) !== src) return;
      if (body.lastTerm <= lastTerm(log) && body.lastIndex < lastIndex(log)) return;
      ballot.vote = src;
      ctx.send(src, { type: "request_vote_reply", term: ballot.term, granted: true });
    },
  };
  // Without the exercise's own test cases, a random run that never ends is the first to fail.
  expect(grade({ ...yourVote, testCases: [] }, code, { runs: 20 })).toMatchObject({
    kind: "wrong",
    message: "the servers keep exchanging messages without making progress.",
    cause: expect.stringContaining("log was less up to date") as string,
  });
});
