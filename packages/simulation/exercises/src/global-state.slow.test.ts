import { describe, expect, it } from "vitest";
import { exercises } from "./course.ts";
import type { Verdict } from "./course.ts";
import { grade } from "./grade.fixture.ts";
import type { PayOnceCode } from "./pay-once/pay-once.ts";
import type { RetryPolicyCode } from "./retry-policy/retry-policy.ts";
import { lastIndex, lastTerm } from "./your-vote/your-vote.ts";
import type { YourVoteCode } from "./your-vote/your-vote.ts";

const gradeById = (id: string, code: object, freshCode = code): Verdict =>
  grade(
    exercises.find((exercise) => exercise.id === id)!,
    code,
    { runs: 1, freshInstance: freshCode },
  );

/** Stores receipts in an external map that survives both a crash and the end of a run. */
function createGlobalStatePayments(receipts: Map<string, number>): PayOnceCode {
  return {
    pay(state, message, ctx) {
      const { account } = state;
      const { amount, msg_id: id } = message.body;
      const request = `${message.src} ${id}`;
      if (!receipts.has(request)) {
        receipts.set(request, account.receipts + 1);
        state.account = { ...account, balance: account.balance + amount, receipts: account.receipts + 1 };
      }
      ctx.reply(message, { type: "pay_ok", receipt: receipts.get(request) });
    },
  };
}

/**
 * Stores each term's first vote in an external map. A replay gives the same result, but the votes leak into other runs.
 */
function createGlobalStateVoter(votes: Map<string, string>): YourVoteCode {
  return {
    request_vote({ ballot, log }, { src, body }, ctx) {
      const key = `${ctx.self} ${ballot.term}`;
      const localTerm = lastTerm(log);
      const isOlder = body.lastTerm < localTerm || (body.lastTerm === localTerm && body.lastIndex < lastIndex(log));
      if (body.term < ballot.term || isOlder || (votes.get(key) ?? src) !== src) return;
      votes.set(key, src);
      ctx.send(src, { type: "request_vote_reply", term: ballot.term, granted: true });
    },
  };
}

describe("a global variable in the reader's code", () => {
  it("is reported with a suggested fix if it affects a protocol's next run", () => {
    const message = expect.stringMatching(/global variable .* Store it in "state"/) as string;
    expect(gradeById("pay-once", createGlobalStatePayments(new Map()))).toEqual({ kind: "error", message });
  });

  it("is reported if it only affects other runs", () => {
    expect(gradeById("your-vote", createGlobalStateVoter(new Map()), createGlobalStateVoter(new Map()))).toMatchObject({
      kind: "error",
    });
  });

  it("is reported if it affects a policy's next run", () => {
    let retries = 0;
    const code: RetryPolicyCode = {
      retry() {
        retries += 1;
        return retries > 500 ? undefined : 100;
      },
    };
    const message = expect.stringMatching(/global variable .* Store it in "memory"/) as string;
    expect(gradeById("retry-policy", code)).toEqual({ kind: "error", message });
  });

  it("is allowed if it doesn't affect results", () => {
    const waits = new Map<number, number>();
    const code: RetryPolicyCode = {
      retry({ attempt, lately }) {
        if (!waits.has(attempt)) waits.set(attempt, 100 * 2 ** attempt);
        return lately.retries >= 0.1 * lately.requests ? undefined : waits.get(attempt);
      },
    };
    expect(gradeById("retry-policy", code)).toMatchObject({ kind: "solved" });
  });
});
