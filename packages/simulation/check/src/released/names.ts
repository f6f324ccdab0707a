/** @deprecated Use `HistoryVerdict`. */
export type { HistoryVerdict as Judgement } from "../verdicts/judge-text.ts";

/** @deprecated Use `TextLocation`. */
export type { TextLocation as Place } from "../history-error.ts";

/** @deprecated Use `PramVerdict`. */
export type { PramVerdict as WritersOrderVerdict } from "../pram.ts";
