// Splits a message that writes and commits, so that a rival can run in between. That finds `insert … where not exists`.
import { buildFrame, frameType, splitFrames, splitStatements } from "@fieldbook/processes/traffic";
import type { Command } from "./protocol.ts";

type Plan = Command["sendUncommitted"];
interface Statement {
  readonly verb: string;
  readonly isWrite: boolean;
}

const buildQuery = (sql: string): Buffer => buildFrame("Q", `${sql}\0`);
const hasError = (reply: Buffer): boolean => splitFrames(reply).frames.some((frame) => frameType(frame) === "E");
const omit = (reply: Buffer, types: string): Buffer[] =>
  splitFrames(reply).frames.filter((frame) => !types.includes(frameType(frame)));

/** Returns the position of the first COMMIT after a write, or the number of statements if the message's end commits. */
function findCommit(statements: readonly Statement[], inTransaction: boolean): number | undefined {
  let [isInBlock, hasWritten] = [inTransaction, false];
  for (const [index, { verb, isWrite }] of statements.entries()) {
    // These may end the transaction or wait for the client, so they can't be split.
    if (["rollback", "abort", "copy", "vacuum"].includes(verb)) return undefined;
    if (verb === "commit") return hasWritten ? index : undefined;
    isInBlock ||= verb === "begin" || verb === "start";
    hasWritten ||= isWrite;
  }
  return hasWritten && !isInBlock ? statements.length : undefined;
}

/** The extended protocol commits at Sync, so nothing has to be injected, and the unnamed statement survives. */
function splitBatch(frames: readonly Buffer[], commit: number): Plan {
  const cut = frames.flatMap((frame, index) => (frameType(frame) === "E" ? index : []))[commit] ?? -1;
  return async (roundTrip, hold) => {
    const head = await roundTrip(Buffer.concat([...frames.slice(0, cut), buildFrame("H", "")]));
    await hold();
    return Buffer.concat([head, await roundTrip(Buffer.concat(frames.slice(cut)))]);
  };
}

function splitQuery(message: Buffer, commit: number): Plan {
  return async (roundTrip, hold) => {
    const statements = splitStatements(message.toString("latin1", 5, message.length - 1));
    const head = await roundTrip(buildQuery(statements.slice(0, commit).join(";")));
    await hold();
    if (hasError(head)) return head;
    return Buffer.concat([...omit(head, "Z"), await roundTrip(buildQuery(statements.slice(commit).join(";")))]);
  };
}

function wrapQuery(message: Buffer): Plan {
  return async (roundTrip, hold) => {
    await roundTrip(buildQuery("begin"));
    const reply = await roundTrip(message);
    // A procedure with its own COMMIT can't run in a transaction, so the trap doesn't spring.
    if (hasError(reply) && /\0C(2D000|25001)\0/.test(reply.toString("latin1"))) {
      await roundTrip(buildQuery("rollback"));
      return roundTrip(message);
    }
    await hold();
    const end = await roundTrip(buildQuery("commit"));
    return Buffer.concat([...omit(reply, hasError(end) ? "CZ" : "Z"), ...omit(end, "C")]);
  };
}

export function planHeldCommit(message: Buffer, statements: readonly Statement[], inTransaction: boolean): Plan {
  const commit = findCommit(statements, inTransaction);
  if (commit === undefined) return undefined;
  const { frames } = splitFrames(message);
  if (frameType(frames.at(-1)!) === "S") return splitBatch(frames, commit);
  if (frameType(message) !== "Q") return undefined;
  return commit < statements.length ? splitQuery(message, commit) : wrapQuery(message);
}
