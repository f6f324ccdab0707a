import { createViolation } from "@fieldbook/engine";
import type { TimedOperation as Operation, Violation } from "@fieldbook/engine";

const isRemovalOf = (operation: Operation, element: unknown): boolean =>
  operation.f === "remove" && operation.input === element && operation.outcome !== "fail";

/** Whether the history shows that a removal observed an addition. One with no response might have. */
function mayHaveRemoved(removal: Operation, { output: tag, called }: Operation): boolean {
  if (removal.returned < called) return false;
  return removal.outcome === "open" || (Array.isArray(removal.output) && removal.output.includes(tag ?? null));
}

/** Whether a removal definitely covered an addition: it returned the tag, or its replica had already acked the add. */
function isDefinitelyRemoved(removal: Operation, addition: Operation): boolean {
  if (removal.outcome !== "ok") return false;
  if (addition.outcome === "ok" && mayHaveRemoved(removal, addition)) return true;
  return addition.outcome === "ok" && addition.key === removal.key && addition.returned < removal.called;
}

/** Explains why `result` is invalid, given the operations that the replica must have seen and may have seen. */
export function findReadViolation(
  subject: string,
  history: readonly Operation[],
  result: readonly number[],
  mustSee: (operation: Operation) => boolean,
  maySee: (operation: Operation) => boolean,
): Violation | undefined {
  const additions = history.filter(({ f, outcome }) => f === "add" && outcome !== "fail");
  for (const addition of additions) {
    const { input, output, outcome } = addition;
    if (outcome !== "ok" || !mustSee(addition) || result.includes(Number(input))) continue;
    const isRemoved = history.some(
      (removal) => isRemovalOf(removal, input) && maySee(removal) && mayHaveRemoved(removal, addition),
    );
    if (!isRemoved)
      return createViolation(
        "element-missing",
        "{subject} lacks {element}, added as {tag}, which no removal has observed.",
        { subject, element: String(input), tag: String(output) },
      );
  }
  for (const element of result) {
    const isPresent = additions.some(
      (addition) =>
        addition.input === element &&
        maySee(addition) &&
        !history.some(
          (removal) => isRemovalOf(removal, element) && mustSee(removal) && isDefinitelyRemoved(removal, addition),
        ),
    );
    if (!isPresent)
      return createViolation(
        "element-resurrected",
        "{subject} shows {element}, of which every addition had been removed.",
        { subject, element },
      );
  }
  return undefined;
}
