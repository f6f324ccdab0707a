/** One thing that the reader's code did with its arguments. */
export interface Access {
  readonly kind: "read" | "change" | "send";
  /** The fields that lead to the data, such as ["state", "account", "balance"]. */
  readonly path: readonly string[];
  /** An error whose stack points at the line. */
  readonly location: Error;
}

/** Picks the line to blame from everything that one handler call did, in order. */
export type Blame = (accesses: readonly Access[]) => Access | undefined;

const blameLast =
  (wanted: Access["kind"], fields: readonly string[]): Blame =>
  (accesses) =>
    accesses.findLast(
      ({ kind, path }) => kind === wanted && (fields.length === 0 || fields.some((field) => path.includes(field))),
    );

/** Blames the last change to one of the fields, or to anything if there are none. */
export const blameChange = (...fields: readonly string[]): Blame => blameLast("change", fields);

/** Blames the last read of one of the fields, which is usually the condition that let the call go wrong. */
export const blameRead = (...fields: readonly string[]): Blame => blameLast("read", fields);

/** Blames the call's effect. If it had none, its last read is where it decided to do nothing. */
export const blameEffect: Blame = (accesses) =>
  blameLast("send", [])(accesses) ?? accesses.find(({ kind }) => kind === "change") ?? blameRead()(accesses);
