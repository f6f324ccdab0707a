import type { Recorder } from "./recording.ts";

/** Returns a function that records a mark the first time it's called with each name. */
export function markOnce(record: Recorder): (name: string, at: number) => void {
  const marked = new Set<string>();
  return (name, at) => {
    if (!marked.has(name)) record({ kind: "mark", at, name });
    marked.add(name);
  };
}
