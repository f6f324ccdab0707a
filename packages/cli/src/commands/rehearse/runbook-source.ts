import { readHandbookRunbook, readRunbook } from "@fieldbook/rehearse";
import type { AnyIncident, ParsedRunbook } from "@fieldbook/rehearse";
import assert from "node:assert";

/** A runbook that hasn't been parsed yet. Parsing needs Bash, which a container's host may not have. */
export interface RunbookSource {
  /** Its path, or a description of the handbook's. */
  readonly name: string;
  /** The text of the user's file. The handbook's runbook has none. */
  readonly markdown?: string;
  readonly isStock?: true;
  readonly isWorkedSolution?: boolean;
  readonly warning?: string | undefined;
}

export type Runbook = RunbookSource & ParsedRunbook;

/** @throws UserError if it has nothing to run, or settings that the rehearsal can't replace */
export function parseRunbookSource(incident: AnyIncident, source: RunbookSource): Runbook {
  if (source.markdown !== undefined) return { ...source, ...readRunbook(incident, source.markdown, source.name) };
  assert(incident.file === undefined, "The handbook has no runbook for an incident file.");
  return { ...source, steps: readHandbookRunbook(incident), skipped: [], notes: [] };
}
