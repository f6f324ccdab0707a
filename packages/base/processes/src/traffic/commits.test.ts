import { expect, it } from "vitest";
import { CommitDetector } from "./commits.ts";

const mysqlOk = "\u0007\0\0\u0001\0\0\0\u0002\0\0\0";

it.each([
  ["a prepared PostgreSQL COMMIT", "B", ["2\0\0\0\u0004C\0\0\0\u000BCOMMIT\0Z"], 1],
  ["a split reply", "B", ["C\0\0\0\u000BCOM", "MIT\0", "Z"], 1],
  ["a PostgreSQL COMMIT that rolls back", "Q\0\0\0\u000BCOMMIT\0", ["C\0\0\0\rROLLBACK\0"], 0],
  ["a MySQL COMMIT", "\u0007\0\0\0\u0003COMMIT", [mysqlOk], 1],
  ["one with query attributes", "\t\0\0\0\u0003\0\u0001commit", [mysqlOk], 1],
  ["one with a comment", "\u0011\0\0\0\u0003/*a*/COMMIT WORK", [mysqlOk], 1],
  ["one that fails", "\u0007\0\0\0\u0003COMMIT", ["\t\0\0\u0001\u00FF"], 0],
  ["another query", "\u0011\0\0\0\u0003set autocommit=0", [mysqlOk], 0],
])("counts the commits in %s", (_, request, replies, expected) => {
  const detector = new CommitDetector();
  detector.recordRequest(Buffer.from(request, "latin1"));
  expect(replies.filter((reply) => detector.recordReply(Buffer.from(reply, "latin1")))).toHaveLength(expected);
});
