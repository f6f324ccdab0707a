/// <reference lib="webworker" />
import { judgeText } from "@fieldbook/check";
import type { AnyModelName } from "@fieldbook/check";
import { buildHistoryDiagram } from "./history-diagram.ts";
import type { HistoryDiagram } from "./history-diagram.ts";

/** A request to check a history. Unselected options are empty strings. */
export interface CheckRequest {
  readonly text: string;
  readonly model: string;
  readonly consistency: string;
  /** Declares that no unrecognized field is the key. */
  readonly singleKey?: true;
}

export type CheckResponse =
  | { readonly picture: HistoryDiagram; readonly model: string }
  /** A progress update before the result. */
  | { readonly progress: string }
  /** The text can't be parsed, or can't be checked with these options. */
  | { readonly problem: string };

self.addEventListener("message", ({ data }: MessageEvent<CheckRequest>) => {
  const send = (response: CheckResponse): void => self.postMessage(response);
  let reportedAt = performance.now();
  const isOver = (activity = "Searching for a valid order"): boolean => {
    if (performance.now() - reportedAt > 500) {
      reportedAt = performance.now();
      send({ progress: activity });
    }
    return false;
  };
  try {
    const historyVerdict = judgeText(data.text, {
      isOver,
      model: data.model === "" ? undefined : (data.model as AnyModelName),
      consistency: data.consistency || undefined,
      singleKey: data.singleKey,
    });
    const message = historyVerdict.ambiguity?.replace(
      "use --single-key (the singleKey option)",
      "set “Keys” to “Single key”",
    );
    const shown =
      message === undefined ? historyVerdict : { ...historyVerdict, verdict: { verdict: "unknown", message } as const };
    send({ picture: buildHistoryDiagram(shown), model: historyVerdict.model });
  } catch (error) {
    send({ problem: error instanceof Error ? error.message.replace(/^--consistency/, "“Check for”") : String(error) });
  }
});
