/** Decodes a service's traffic for `probe`, `sim`, and `faults`, so that they agree on it. It can change in any release. */
export { CommitDetector } from "./commits.ts";
export { decodeCall, decodeMysql, readSqlState } from "./decode.ts";
export type { DecodedCall } from "./decode.ts";
export { findIdempotencyKey, isErrorBody, isSafeMethod } from "./http.ts";
export { MysqlSession } from "./mysql-session.ts";
export { declineMysqlOptions, splitPackets } from "./mysql-wire.ts";
export { buildFrame, endsRequest, frameType, maskFrame, splitFrames } from "./postgres-wire.ts";
export { splitCommands } from "./redis-wire.ts";
export { listCallees, listTargets } from "./sql-targets.ts";
export type { Dialect } from "./sql-targets.ts";
export { blankQuoted, mayWrite, quoted, splitStatements, standardizeMysql } from "./sql-text.ts";
