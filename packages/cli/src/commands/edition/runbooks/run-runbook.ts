/** Runs one of an edition's runbooks as `fieldbook rehearse --runbook` would, natively or in a container. */
import { bookDir } from "@fieldbook/book/dir";
import { ContentError } from "@fieldbook/content";
import { loadTestIncident } from "@fieldbook/content/runbook-tests";
import type { EditionDir, ValidTest } from "@fieldbook/content/runbook-tests";
import {
  assertCanRun,
  findSyntaxErrors,
  loadIncident,
  UnavailableProgramError,
  UnsupportedMachineError,
} from "@fieldbook/rehearse";
import type { Environment } from "../../../command-line.ts";
import { describeError, isUserError } from "../../../terminal.ts";
import type { Terminal } from "../../../terminal.ts";
import type { FetchOptions } from "../../rehearse/archives/fetch-options.ts";
import { prepareArchives } from "../../rehearse/archives/prepare-archives.ts";
import { runInContainer } from "../../rehearse/container/rehearse-in-container.ts";
import type { Result, Task } from "../../rehearse/container/protocol.ts";
import { parseRunbookSource } from "../../rehearse/runbook-source.ts";
import { testRunbook } from "../../rehearse/run-rehearsal.ts";

export type RunResult = Pick<Result, "json" | "error" | "isUnsupported">;

interface RunOptions extends FetchOptions {
  readonly container?: true;
  /** The user's command line, with `--fetch`. */
  readonly fetchCommand: string;
}

async function runNatively(
  { seeds, options, runbook, ...task }: Required<Task>,
  terminal: Terminal,
): Promise<RunResult> {
  let json: object | undefined;
  try {
    const incident = loadIncident(task.incident);
    const parsed = parseRunbookSource(incident, runbook);
    assertCanRun(incident);
    const onResult = (result: object): void => void (json = result);
    await testRunbook(incident, parsed, { ...options, seeds }, { terminal, isJson: false, onResult });
    return { json };
  } catch (error) {
    if (!(error instanceof UnsupportedMachineError)) return { error: describeError(error) };
    const advice = error instanceof UnavailableProgramError ? "" : "\nTo run it in Podman or Docker, add --container.";
    return { error: error.message + advice, isUnsupported: true };
  }
}

/** Prints the report on each variation as it ends. */
export async function runRunbook(
  dir: EditionDir,
  { file, incident, markdown }: ValidTest & { readonly markdown: string },
  options: RunOptions,
  terminal: Terminal,
  environment: Environment,
): Promise<RunResult> {
  let source: Task["incident"];
  try {
    source = loadTestIncident(dir, bookDir, incident);
  } catch (error) {
    if (!(error instanceof ContentError)) throw error;
    return { error: error.message };
  }
  const [syntaxError] = typeof source === "string" ? [] : findSyntaxErrors(source);
  if (syntaxError !== undefined) return { error: syntaxError.message };
  const loaded = loadIncident(source);
  const seeds = [...loaded.complications.keys()];
  const task = { incident: source, seeds, options: { hasTraffic: false }, runbook: { name: file, markdown } };
  try {
    await prepareArchives(loaded.file, options, options.fetchCommand, terminal);
    if (options.container !== true) return await runNatively(task, terminal);
    return await runInContainer(task, { terminal, isJson: false }, environment);
  } catch (error) {
    if (!isUserError(error)) throw error;
    // These only throw before the sandbox or the container has started.
    return { error: error.message, isUnsupported: true };
  }
}
