import { readCounterexample, writeCounterexample } from "@fieldbook/engine";
import type { Counterexample, Run } from "@fieldbook/engine";
import { UserError } from "@fieldbook/kernel";
import { renameFields } from "@fieldbook/kernel/internal";
import type { Clock, TestConfig } from "./config.ts";
import type { Recording } from "./harness.ts";
import { createNodeRenamer } from "./node-names.ts";

const format = "fieldbook test 2";
const firstFormat = "fieldbook test 1";

/** The parts of a recorded run that are needed to export it without the program. */
type SavedRun = Pick<
  Run,
  "history" | "traceHash" | "events" | "endedAt" | "endpoints" | "faults" | "trace" | "states" | "handled"
> & {
  readonly nodes: readonly { readonly name: string; readonly up: boolean }[];
};

/** The file that `fieldbook test --save` writes. It can be exported without the program and replayed with it. */
export interface SavedTest {
  readonly format: typeof format;
  /** Stored as is, so renaming a `TestConfig` field breaks saved files. */
  readonly request: TestConfig;
  readonly clock: Clock;
  readonly verdict: string;
  readonly message: string;
  /** Everything needed to replay the run, using the engine's node names. */
  readonly decisions: Counterexample;
  readonly run: SavedRun;
}

/** Returns the recorded run with the test's node names. */
export function withNodeNames({ config, result: { run } }: Recording): Run {
  const rename = createNodeRenamer(config.names);
  const faults: unknown = JSON.parse(JSON.stringify(run.faults), (_field, value: unknown) =>
    typeof value === "string" ? rename(value) : value,
  );
  return {
    ...run,
    endpoints: run.endpoints.map(rename),
    faults: faults as Run["faults"],
    nodes: run.nodes.map((node) => ({ ...node, name: rename(node.name) })),
  };
}

/** Serializes a run for `parseSavedTest`. */
export function formatSavedTest(recording: Recording): string {
  const { config, clock, system, result } = recording;
  const { history, traceHash, events, endedAt, endpoints, faults, trace, states, handled, nodes } =
    withNodeNames(recording);
  const saved: SavedTest = {
    format,
    request: config,
    clock,
    verdict: result.verdict,
    message: createNodeRenamer(config.names)(result.message),
    decisions: writeCounterexample(system, result, ""),
    run: {
      history,
      traceHash,
      events,
      endedAt,
      endpoints,
      faults,
      trace,
      states,
      handled,
      nodes: nodes.map(({ name, up }) => ({ name, up })),
    },
  };
  return `${JSON.stringify(saved)}\n`;
}

/**
 * Parses a saved test, or returns `undefined` if the text is in another format.
 *
 * @param path Used in error messages.
 * @throws UserError if the file is damaged.
 */
export function parseSavedTest(text: string, path: string): SavedTest | undefined {
  if (![format, firstFormat].some((name) => text.includes(`"${name}"`))) return undefined;
  // JSON stores Infinity as null.
  const times = new Set(["returned", "returnedAt"]);
  let saved: SavedTest;
  try {
    saved = JSON.parse(text, (field, value: unknown) =>
      times.has(field) && value === null ? Infinity : value,
    ) as SavedTest;
  } catch (error) {
    throw new UserError(
      `${path} was written by \`fieldbook test --save\` but isn't valid JSON: ${(error as Error).message}`,
    );
  }
  const missing = (["request", "clock", "decisions", "run"] as const).find((part) => saved[part] === undefined);
  if (missing !== undefined)
    throw new UserError(`${path} has no "${missing}". Save the run again with fieldbook test --save.`);
  return { ...upgrade(saved), decisions: readCounterexample(JSON.stringify(saved.decisions)) };
}

/** Converts a file in the first format. */
function upgrade(saved: { readonly format: string; readonly request: object; readonly run: SavedRun }): SavedTest {
  if (saved.format !== firstFormat) return saved as SavedTest;
  const request = renameFields(saved.request, { lasts: "duration" });
  const run = { ...saved.run, handled: saved.run.handled.map((event) => renameFields(event, { fate: "deliveryKey" })) };
  return { ...renameFields(saved, { says: "message" }), format, request, run } as unknown as SavedTest;
}

/** Returns a saved test's recorded run, for exporting. */
export const toRun = ({ run }: SavedTest): Run => ({
  ...run,
  ended: "quiescent",
  underWay: [],
  marks: new Map(),
  deliverySchedule: new Map(),
  situations: new Set(),
  nodes: run.nodes.map((node) => ({ ...node, state: {} })),
});
