import type { Expression, Selector } from "./expression.ts";

/** Returns an expression's direct children. */
export function getChildren(expression: Expression): readonly Expression[] {
  switch (expression.kind) {
    case "number":
    case "text":
    case "selector":
      return [];
    case "binary":
      return [expression.left, expression.right];
    case "call":
      return expression.args;
    case "subquery":
      return [expression.of];
    case "aggregation":
      return expression.parameter === undefined ? [expression.of] : [expression.parameter, expression.of];
  }
}

/** Returns every selector in an expression, in source order. */
export const collectSelectors = (expression: Expression): readonly Selector[] =>
  expression.kind === "selector" ? [expression] : getChildren(expression).flatMap(collectSelectors);

/** Returns a selector's metric name, if it has one. */
export const getMetricName = ({ matchers }: Selector): string | undefined =>
  matchers.find(({ label, operator }) => label === "__name__" && operator === "=")?.value;

/** Returns each function call on a range selector, such as `rate(requests_total[5m])`. */
export function collectRangeCalls(
  expression: Expression,
): readonly { readonly name: string; readonly selector: Selector }[] {
  const nested = getChildren(expression).flatMap(collectRangeCalls);
  if (expression.kind !== "call") return nested;
  const rangeArgs = expression.args.filter(
    (part): part is Selector => part.kind === "selector" && part.range !== undefined,
  );
  return [...rangeArgs.map((selector) => ({ name: expression.name, selector })), ...nested];
}
