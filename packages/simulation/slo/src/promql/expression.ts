import { UserError } from "@fieldbook/kernel";

/** A label matcher, such as `code=~"5.."`. */
export interface Matcher {
  readonly label: string;
  readonly operator: "=" | "!=" | "=~" | "!~";
  readonly value: string;
}

/** A range of characters in a query. */
export interface TextSpan {
  readonly from: number;
  readonly to: number;
}

/** A selector, such as `http_requests_total{code="500"}[5m] offset 1h`. Times are in ms. */
export interface Selector {
  readonly kind: "selector";
  readonly matchers: readonly Matcher[];
  readonly range: number | undefined;
  readonly offset: number;
  /** The timestamp of the `@` modifier. */
  readonly pinnedAt?: number;
  /** The position of the name and labels. */
  readonly at: TextSpan;
  /** The position of the text between the brackets. */
  readonly rangeAt: TextSpan | undefined;
}

export interface Subquery {
  readonly kind: "subquery";
  readonly of: Expression;
  readonly range: number;
  /** Default: one minute. */
  readonly step: number | undefined;
  readonly offset: number;
  /** The timestamp of the `@` modifier. */
  readonly pinnedAt?: number;
}

export interface Aggregation {
  readonly kind: "aggregation";
  readonly operation: string;
  readonly of: Expression;
  /** The first argument of `topk`, `bottomk`, `quantile`, or `count_values`. */
  readonly parameter?: Expression;
  /** The `by` or `without` clause. Without one, all series form a single group. */
  readonly grouping: { readonly isWithout: boolean; readonly labels: readonly string[] } | undefined;
}

/** The vector matching clause of a binary operator. */
export interface Matching {
  readonly isOn: boolean;
  readonly labels: readonly string[];
  /** The "many" side of `group_left` or `group_right`. */
  readonly many: "left" | "right" | undefined;
  /** Labels to copy from the "one" side. */
  readonly include: readonly string[];
}

export interface Binary {
  readonly kind: "binary";
  readonly operator: string;
  readonly left: Expression;
  readonly right: Expression;
  /** Whether the comparison has the `bool` modifier. */
  readonly isBool: boolean;
  readonly matching: Matching;
}

/** A parsed PromQL expression, covering the subset that SLOs and alerts need. */
export type Expression =
  | { readonly kind: "number"; readonly value: number }
  | { readonly kind: "text"; readonly value: string }
  | Selector
  | Subquery
  | Aggregation
  | Binary
  | { readonly kind: "call"; readonly name: string; readonly args: readonly Expression[] };

/** A query that can't be parsed or evaluated. The message explains the problem and the fix. */
export class QueryError extends UserError {
  override readonly name = "QueryError";
}
