import { TraceKind } from "@fieldbook/engine";
import type { Run } from "@fieldbook/engine";
import type { Recording, Report } from "@fieldbook/host";
import { withNodeNames, createNodeRenamer } from "@fieldbook/host";
import { visualizeSystem } from "@fieldbook/lab";
import { drawVisualization, escapeHtml, readFigureStyles } from "@fieldbook/site/figures";

/** The maximum number of events that a diagram can show legibly. Longer runs are cropped. */
const maxEvents = 400;

const style = `
:root { color-scheme: light dark; }
body { font: 16px/1.5 system-ui, sans-serif; color: light-dark(#1d1b18, #ece8e0); background: light-dark(#fdfcf9, #1a1917);
  max-width: 70rem; margin: 2rem auto; padding: 0 1rem; }
/* A program's internal state isn't visible to us. */
.figure-initial-states { display: none; }
pre { white-space: pre-wrap; overflow-wrap: anywhere; font-size: 13px; line-height: 1.45; } summary { cursor: pointer; }
`;

/**
 * Renders a self-contained page with the verdict, timeline, diagram, and each program's log.
 *
 * @param text The report that the command prints.
 */
export function renderHtmlReport(recording: Recording, verdict: Report["verdict"], text: string): string {
  const { config, system, result } = recording;
  const rename = createNodeRenamer(config.names);
  const fullRun = withNodeNames(recording);
  const span = pickTimeWindow(fullRun, result.operations);
  const run = crop(fullRun, span);
  const formatSeconds = (time: number): string => (time / 1e6).toFixed(1);
  const cropNote =
    run.trace.length === fullRun.trace.length
      ? ""
      : `<p>The diagram covers ${formatSeconds(span.from)} s to ${formatSeconds(span.until)} s.</p>`;
  // For a scripted plan, the diagram only shows the clients that take part.
  const plan = { ...result.plan, script: result.plan.script ?? [] };
  const operations = result.operations.filter((index) => index < run.history.length);
  const diagram = visualizeSystem(system, { ...result, plan, run, operations, message: rename(result.message) });
  const logs = recording.logs.map(({ name, text: log }, index, all) => {
    const starts = all.slice(0, index).filter((other) => other.name === name).length;
    const label = `Log of ${rename(name)}${starts === 0 ? "" : ` after restart ${starts}`}`;
    return `<details><summary>${escapeHtml(label)}</summary><pre>${escapeHtml(log) || "The log is empty."}</pre></details>`;
  });
  const title = `${system.title}: ${verdict}`;
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${escapeHtml(title)}</title>
<style>${readFigureStyles()}${style}</style>
<h1>${escapeHtml(title)}</h1>
<pre>${escapeHtml(text)}</pre>
${cropNote}${drawVisualization(diagram, "run")}
<h2>Logs</h2>
${logs.join("\n")}
</html>
`;
}

/** Picks the time window for a long run: the violating operations if there are any, or else the beginning. */
function pickTimeWindow(
  { trace, history, endedAt }: Run,
  violating: readonly number[],
): { from: number; until: number } {
  const firstOverflow = trace[maxEvents];
  if (firstOverflow === undefined) return { from: 0, until: endedAt };
  const operations = violating.map((index) => history[index]!);
  if (operations.length === 0) return { from: 0, until: firstOverflow.time };
  const until = Math.max(...operations.map(({ returnedAt }) => Math.min(returnedAt, endedAt)));
  return { from: Math.min(...operations.map(({ calledAt }) => calledAt)), until };
}

const messageKinds: ReadonlySet<number> = new Set([
  TraceKind.send,
  TraceKind.duplicate,
  TraceKind.deliver,
  TraceKind.drop,
]);

/** Crops a run to a time window. If it has too many messages, the last ones are kept. */
function crop(run: Run, { from, until }: { readonly from: number; readonly until: number }): Run {
  const events = run.trace.filter(({ time }) => time <= until);
  const messages = events.filter(({ kind, time }) => messageKinds.has(kind) && time >= from);
  const visible = new Set(messages.slice(-maxEvents));
  return {
    ...run,
    endedAt: until,
    trace: events.filter((event) => !messageKinds.has(event.kind) || visible.has(event)),
    history: run.history.filter(({ calledAt }) => calledAt <= until),
    states: run.states.filter(({ at }) => at <= until),
    faults: run.faults.filter(({ at }) => at <= until),
  };
}
