import type { Reader } from "@fieldbook/load/declare";
import { listOf, object, optional, recordOf, required, text } from "@fieldbook/load/declare";
import type { ChangeFile, LogFile } from "./palette-file.ts";
import { createChangeReader, createLogReader } from "./palette-file.ts";
import type { FaultNames } from "./read-actions.ts";

export interface HardModeFile {
  readonly falseLead: string;
  readonly changes?: readonly ChangeFile[];
  readonly logs?: readonly LogFile[];
  readonly looks?: Readonly<Record<string, string>>;
  readonly clue?: string;
}

export const createHardModeReader = (names: FaultNames): Reader<HardModeFile> =>
  object<HardModeFile>({
    name: "a hard mode",
    fields: {
      falseLead: required(text(2_000), "The misleading evidence and how to rule it out, for the debrief."),
      changes: optional(listOf(createChangeReader(names), 0), "Additional changes.", "none"),
      logs: optional(listOf(createLogReader(names), 0), "Additional log lines.", "none"),
      looks: optional(recordOf("texts", text(2_000), 0), "Replacement text for the drill's own panels.", "none"),
      clue: optional(text(300), "Replaces the clue, if that refers to a giveaway.", "the same clue"),
    },
  });
