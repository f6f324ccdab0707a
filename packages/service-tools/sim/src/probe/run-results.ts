// Translates the simulator's results into the probe's terms.
import { NoVerdict } from "@fieldbook/probe";
import type { Plan } from "@fieldbook/probe";
import { NoVerdictError } from "../errors.ts";
import type { RunResult } from "../model.ts";
import { drawDiagram } from "../report/diagram.ts";

/** Returns the reason for no verdict, in this command's terms. Any other error is thrown again. */
export function readReason(error: unknown, { schemaHint }: Plan): string {
  if (error instanceof NoVerdict) return error.message;
  if (!(error instanceof NoVerdictError)) throw error;
  const advice = `Set missing variables with --env FILE, and pass arguments after --. ${schemaHint}`;
  const frames =
    error.cause instanceof Error
      ? (error.cause.stack?.match(/^ +at (?!.*(node:|\/(sim\/src|fieldbook\/lib)\/)).*\n/gm) ?? [])
      : [];
  return error.message
    .replace(/^No verdict: /, "")
    .replace(
      'Check its "env", "args", and "cwd", and start its dependencies first.',
      () => frames.slice(0, 3).join("") + advice,
    )
    .replace(", or start the child's entry file with sim.host()", ". If the child is the server, pass its entry file")
    .replace('the "schema" option', "--schema")
    .replace('the "migrate" option', "--migrate");
}

export function draw(run: RunResult): string {
  // The probe's own reads of the databases aren't part of the story.
  const trace = run.trace.filter((entry) => "note" in entry || !(entry.protocol && entry.id.startsWith("test>")));
  const hosts = new Set([
    "test",
    "app",
    ...trace.flatMap((entry) => ("note" in entry ? [entry.from] : [entry.from, entry.to])),
  ]);
  return drawDiagram({ ...run, trace, logs: new Map([...hosts].map((name) => [name, ""])) });
}

export function findCrash({ outcome, trace }: RunResult): string | undefined {
  if (outcome.kind === "no-verdict") return undefined;
  const died =
    outcome.kind === "fail" && /^(app|(worker|child)\d+) (died of an uncaught error|crashed)/.test(outcome.message);
  if (died) return outcome.message;
  const exit = trace.find((entry) => "note" in entry && entry.note.startsWith("exits"));
  return exit && "note" in exit ? `${exit.from} ${exit.note}` : undefined;
}
