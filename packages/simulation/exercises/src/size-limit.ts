import type { Handlers } from "./exercise.ts";

/** The reference solutions keep at most 73 entries, and correct ones that log everything keep a few hundred. */
const maxEntries = 5_000;

/** Counts the entries in a field. */
function countEntries(value: unknown): number {
  if (typeof value !== "object" || value === null) return 0;
  if (value instanceof Map || value instanceof Set) return value.size;
  return Array.isArray(value) ? value.length : Object.keys(value).length;
}

/**
 * Wraps the handlers so that they throw if a state field grows without bound. Otherwise each event would be slower than
 * the last, and the reader would wait for minutes.
 */
export const withSizeLimit = (readerHandlers: Handlers): Handlers =>
  Object.fromEntries(
    Object.entries(readerHandlers).map(([name, handler]) => [
      name,
      (...args) => {
        const result: unknown = handler(...args);
        for (const [field, value] of Object.entries(Object(args[0]) as object)) {
          if (countEntries(value) > maxEntries) {
            throw new Error(`"${field}" grows without bound in "${name}": it has more than ${maxEntries} entries`);
          }
        }
        return result as void;
      },
    ]),
  );
