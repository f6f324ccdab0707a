import type { Expression, Selector } from "../promql/expression.ts";
import { getChildren, collectSelectors } from "../promql/selectors.ts";

/** An error series may be missing because there were no errors. Every other series is required. */
export type Role = "needed" | "failures";

/** A selector that matches no series. */
export interface UnmetSelector {
  readonly selector: Selector;
  readonly role: Role;
}

const isAbsenceTest = (expression: Expression): boolean =>
  expression.kind === "call" && expression.name.startsWith("absent");

/** Returns the selectors inside `absent()` and `absent_over_time()`. */
export const collectAbsenceSelectors = (expression: Expression): readonly Selector[] =>
  isAbsenceTest(expression) ? collectSelectors(expression) : getChildren(expression).flatMap(collectAbsenceSelectors);

/** Returns the selectors whose absence can make a query return something, as in `a unless b` or `b or vector(0)`. */
export function collectNegatedSelectors(expression: Expression): readonly Selector[] {
  const nested = getChildren(expression).flatMap(collectNegatedSelectors);
  if (expression.kind !== "binary") return nested;
  const { operator, left, right } = expression;
  if (operator === "unless") return [...nested, ...collectSelectors(right)];
  return operator === "or" && !isCondition(right) ? [...nested, ...collectSelectors(left)] : nested;
}

/** Whether an expression is a filter that only returns something if a condition holds. */
function isCondition(expression: Expression): boolean {
  if (expression.kind === "aggregation") return isCondition(expression.of);
  if (expression.kind !== "binary") return isAbsenceTest(expression);
  const { operator, isBool, left, right } = expression;
  if (["and", "or", "unless"].includes(operator)) return isCondition(left) || isCondition(right);
  return !isBool && /^[<>=!]/.test(operator);
}

/** Returns the selectors that match no series, with the role each one plays in the query. */
export function findUnmet(
  expression: Expression,
  role: Role,
  exists: (selector: Selector) => boolean,
): readonly UnmetSelector[] {
  const findUnmetIn = (part: Expression, partRole = role): readonly UnmetSelector[] =>
    findUnmet(part, partRole, exists);
  switch (expression.kind) {
    case "number":
    case "text":
      return [];
    case "selector":
      return exists(expression) ? [] : [{ selector: expression, role }];
    case "subquery":
    case "aggregation":
      return findUnmetIn(expression.of);
    case "call":
      // `findEvents` checks these separately, because no other part of the query can stand in for them.
      if (isAbsenceTest(expression)) return [];
      return expression.args.flatMap((part) =>
        findUnmetIn(part, expression.name === "histogram_quantile" ? "needed" : role),
      );
    case "binary": {
      const { operator, left, right } = expression;
      // If the exceptions are missing, the query returns results that it shouldn't.
      if (operator === "unless") return [...findUnmetIn(left), ...findUnmetIn(right, "failures")];
      if (operator === "/") return [...findUnmetIn(left), ...findUnmetIn(right, "needed")];
      // In an error rate, the subtracted side counts good events.
      if (operator === "-")
        return [...findUnmetIn(left), ...findUnmetIn(right, role === "needed" ? "failures" : "needed")];
      const sides = [findUnmetIn(left), findUnmetIn(right)];
      // `a or b` usually lists two names for one metric, but not if it's `or vector(0)` or two conditions.
      const isChoice =
        operator === "or" && collectSelectors(right).length > 0 && !(isCondition(left) && isCondition(right));
      return isChoice && sides.some((side) => side.length === 0) ? [] : sides.flat();
    }
  }
}
