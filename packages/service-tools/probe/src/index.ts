/** The parts of `fieldbook probe` that don't depend on how the service runs. They can change in any release. */
export type {
  Action,
  Attempt,
  Backend,
  Contender,
  Overlapped,
  Target,
  Script,
  Session,
  Tools,
  Trap,
  Watch,
} from "./backend.ts";
export { NoVerdict } from "./backend.ts";
export { CallLog } from "./calls.ts";
export type { Outgoing } from "./calls.ts";
export type { CatalogEntry } from "./catalog.ts";
export { Client } from "./client/client.ts";
export { subtractRows } from "./data/effects.ts";
export type { Effect, Row } from "./data/effects.ts";
export { loadFakes } from "./outside/fakes.ts";
export { OutsideServices } from "./outside/outside-services.ts";
export { endsMail, openMailSession, smtpHost, smtpPorts } from "./outside/smtp.ts";
export { isTelemetry } from "./outside/telemetry.ts";
export { formatJson } from "./report/json.ts";
export { formatJunit } from "./report/junit.ts";
export { createAnnouncer } from "./report/live.ts";
export { buildReport, formatText, lacksVerdict, parseAccepted } from "./report/report.ts";
export { addUnreadDeclarations } from "./report/settle.ts";
export { createExpander, parseDotenv } from "./requests/dotenv.ts";
export { parseRequests } from "./requests/requests-file.ts";
export { splitCommands } from "./requests/shell-words.ts";
export { describeRejection, hangMs, isSuccess } from "./responses.ts";
export { findSettings, parseSettings } from "./secrets/env-files.ts";
export type { Setting } from "./secrets/env-files.ts";
export { Redactor } from "./secrets/redactor.ts";
export { explore } from "./search/scheduler.ts";
export type * from "./types.ts";
export { probeCommand } from "./launch/probe-command.ts";
export { databaseChoices } from "./launch/settings.ts";
export { countHeld, parseRow, readCatalog, readKeyColumns, skipIds } from "./servers/postgres-queries.ts";
export { classifyCommands, parseCommands, readCommands } from "./servers/redis-commands.ts";
export type { RedisCommands } from "./servers/redis-commands.ts";
export { parseKeys, readKeys } from "./servers/redis-rows.ts";
export { awaitResult } from "./worker-channel.ts";
