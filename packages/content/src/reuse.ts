/** Results are stored in one file per group, so that a command only loads the groups it needs. */
export type ResultGroup = "book" | "text" | "html" | "pages" | "scripts" | "history" | "incidents";

/** Keeps results from one build to the next. */
export interface ResultStore {
  reuse<Result>(group: ResultGroup, inputs: readonly unknown[], compute: () => Result): Result;
}

let store: ResultStore | undefined;

export const hasResultStore = (): boolean => store !== undefined;

/** Makes `reuse` use this store in the whole process. Without one, every result is computed. */
export function useResultStore(next: ResultStore | undefined): void {
  store = next;
}

/**
 * Returns the stored result for exactly these inputs, or else computes it. The caller may mutate it.
 *
 * @param inputs The step's name, and everything that `compute` reads other than Fieldbook's own code and files. An input
 * that's missing here would publish the stock text in place of an edition's.
 * @param compute Returns plain data or a promise of it, and has no side effects.
 */
export const reuse = <Result>(group: ResultGroup, inputs: readonly unknown[], compute: () => Result): Result =>
  store === undefined ? compute() : store.reuse(group, inputs, compute);
