import { openMetrics } from "@fieldbook/load";
import type { GraphRun } from "@fieldbook/load";
import { ExportError } from "../export-error.ts";
import type { GraphExportOptions } from "./graph-otlp.ts";
import { formatGraphMetrics, formatGraphTraces } from "./graph-otlp.ts";
import { formatGraphPerfetto } from "./graph-perfetto.ts";

/** An export format for service graph runs. */
export interface GraphExportFormat {
  readonly id: string;
  /** The tool that opens it, and what it shows. */
  readonly description: string;
  readonly write: (run: GraphRun, options?: GraphExportOptions) => string;
}

export const graphExportFormats: readonly GraphExportFormat[] = [
  {
    id: "openmetrics",
    description: "Timestamped counters, gauges, and histograms. For promtool tsdb create-blocks-from openmetrics.",
    write: (run) => openMetrics(run),
  },
  {
    id: "otlp",
    description: "Traces of sampled requests. Upload the file on Jaeger's Search page.",
    write: formatGraphTraces,
  },
  { id: "otlp-metrics", description: "OpenTelemetry metrics, for a collector.", write: formatGraphMetrics },
  {
    id: "perfetto",
    description: "A timeline of per-service counters and sampled request spans. Opens in ui.perfetto.dev.",
    write: formatGraphPerfetto,
  },
];

/**
 * @param options Only the OTLP formats use these.
 * @throws ExportError for an unknown format
 */
export function exportGraphRun(run: GraphRun, format: string, options?: GraphExportOptions): string {
  const match = graphExportFormats.find(({ id }) => id === format);
  if (match !== undefined) return match.write(run, options);
  throw new ExportError(`unknown format "${format}"; formats: ${graphExportFormats.map(({ id }) => id).join(", ")}`);
}
