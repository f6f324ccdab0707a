import type { Run } from "@fieldbook/engine";
import { ExportError } from "./export-error.ts";
import { toJepsenEdn } from "./jepsen-edn.ts";
import { toOtlpJson } from "./otlp-json.ts";
import { toPerfettoJson } from "./perfetto-json.ts";
import { toShivizLog } from "./shiviz-log.ts";

export { ExportError } from "./export-error.ts";

export type ExportFormatId = "otlp" | "perfetto" | "shiviz" | "jepsen";

/** An export format for recorded runs. */
export interface ExportFormat {
  readonly id: ExportFormatId;
  readonly name: string;
  /** The file extension. */
  readonly ending: string;
  /** The tool that opens it, and what it shows. */
  readonly description: string;
  readonly write: (run: Run) => string;
}

export const exportFormats: readonly ExportFormat[] = [
  {
    id: "otlp",
    name: "OTLP JSON",
    ending: ".otlp.json",
    description: "OpenTelemetry traces, one per operation. Upload the file on Jaeger's Search page.",
    write: toOtlpJson,
  },
  {
    id: "perfetto",
    name: "Perfetto",
    ending: ".perfetto.json",
    description:
      "A timeline with a process for each endpoint and an arrow for each message. Opens in ui.perfetto.dev and chrome://tracing.",
    write: toPerfettoJson,
  },
  {
    id: "shiviz",
    name: "ShiViz log",
    ending: ".shiviz.log",
    description:
      "Events with vector clocks, in ShiViz's default format. Shows the happens-before relation as a space-time diagram.",
    write: toShivizLog,
  },
  {
    id: "jepsen",
    name: "Jepsen EDN",
    ending: ".history.edn",
    description: "The clients' history in Jepsen's format, for Knossos and `fieldbook check`.",
    write: toJepsenEdn,
  },
];

/**
 * Exports a recorded run in the given format.
 *
 * @example
 * const { run } = runSystem(raftSystem, { seed: 1 }, { record: true });
 * const json = exportRun(run, "otlp");
 *
 * @param run A run with `{ record: true }`. With `{ causes: true }`, OTLP also links timers to the spans that set them.
 * @throws ExportError if the run wasn't recorded or the format is unknown.
 */
export function exportRun(run: Run, format: ExportFormatId): string {
  const match = exportFormats.find(({ id }) => id === format);
  if (match !== undefined) return match.write(run);
  const ids = exportFormats.map(({ id }) => id).join(", ");
  throw new ExportError(`unknown format "${format as string}"; formats: ${ids}`);
}
