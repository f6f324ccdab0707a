import { TraceKind } from "@fieldbook/engine";
import { formatSavedTest, createNodeRenamer, runTest } from "@fieldbook/host";
import type { Report, TestRequest } from "@fieldbook/host";
import { toExitCode } from "@fieldbook/kernel/verdict";
import type { ExitCode } from "../../command-line.ts";
import { assertWritable, writeFile } from "../../files.ts";
import type { Terminal } from "../../terminal.ts";
import { createProgressLine } from "../../terminal.ts";
import { formatJson, formatReport } from "./format-report.ts";

export interface OutputOptions {
  readonly save?: string | undefined;
  readonly html?: string | undefined;
  readonly force?: boolean | undefined;
  readonly json?: true | undefined;
  readonly logStderr?: true | undefined;
  readonly logNetSend?: true | undefined;
  readonly logNetRecv?: true | undefined;
}

/** Runs a test, prints its report, writes any requested files, and returns the exit code. */
export async function runAndReport(
  request: TestRequest,
  options: OutputOptions,
  terminal: Terminal,
): Promise<ExitCode> {
  const { save, html, force = false } = options;
  // Check before a test that may take minutes, not after it.
  for (const file of [save, html]) if (file !== undefined) assertWritable(file, force);
  const status = createProgressLine(terminal);
  const listener = {
    progress: (text: string) => status.show(text),
    notice(text: string) {
      status.clear();
      terminal.err(`${text}\n`);
    },
  };
  const keepLogs = html !== undefined || options.logStderr === true;
  const report = await runTest({ ...request, keepLogs, listener }).finally(() => status.clear());
  printLogs(report, options, terminal);
  const text = formatReport(report, request.workload.name);
  await writeFiles(report, text, options, terminal);
  terminal.out(options.json === true ? formatJson(report) : text);
  return toExitCode(report.verdict);
}

async function writeFiles(report: Report, text: string, options: OutputOptions, { err }: Terminal): Promise<void> {
  const { save, html, force = false } = options;
  if (save === undefined && html === undefined) return;
  const run = report.counterexample?.recording ?? report.run;
  if (run.result === undefined) return err("Nothing was written, because the test didn't run.\n");
  const recording = { ...run, result: run.result };
  if (save !== undefined) {
    writeFile(save, formatSavedTest(recording), force);
    err(`Wrote ${save}. To replay it: fieldbook replay ${save}\n`);
  }
  if (html !== undefined) {
    const { renderHtmlReport } = await import("./html-report.ts");
    writeFile(html, renderHtmlReport(recording, report.verdict, text), force);
    err(`Wrote ${html}\n`);
  }
}

/** Prints the nodes' stderr and network messages, if requested. */
function printLogs({ run }: Report, { logStderr, logNetSend, logNetRecv }: OutputOptions, { err }: Terminal): void {
  const rename = createNodeRenamer(run.config.names);
  if (logStderr === true) {
    for (const { name, text } of run.logs) {
      for (const line of text.split("\n").filter(Boolean)) err(`${rename(name)}: ${line}\n`);
    }
  }
  if (run.result === undefined || (logNetSend !== true && logNetRecv !== true)) return;
  const endpoints = run.result.run.endpoints.map(rename);
  const types = new Map<number, string>();
  for (const { kind, time, a: from, b: to, c: id, label } of run.result.run.trace) {
    const at = `${(time / 1_000).toFixed(1).padStart(9)} ms`;
    if (kind === TraceKind.send) {
      types.set(id, label);
      if (logNetSend === true) err(`${at}  ${endpoints[from]} sends ${label} to ${endpoints[to]}\n`);
    } else if (kind === TraceKind.deliver && logNetRecv === true) {
      err(`${at}  ${endpoints[to]} receives ${types.get(id) ?? ""} from ${endpoints[from]}\n`);
    }
  }
}
