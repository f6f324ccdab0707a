import type { Comparison } from "@fieldbook/exercises/course";
import { make } from "../../shared/dom.ts";

export interface ComparisonInput {
  readonly comparison: Comparison;
  readonly text: string;
  readonly solution: string;
  readonly explanation: string;
}

/** Renders the cost comparison and a diff against the reference solution, collapsed by default. */
export function renderComparison({
  comparison: { message, measures },
  text,
  solution,
  explanation,
}: ComparisonInput): HTMLElement {
  const createRow = ({ name, yours, handbook }: Comparison["measures"][number]): HTMLElement =>
    make("tr", {}, make("th", { scope: "row" }, name), make("td", {}, yours), make("td", {}, handbook));
  const headerRow = make(
    "tr",
    {},
    make("td"),
    make("th", { scope: "col" }, "Yours"),
    make("th", { scope: "col" }, "Handbook"),
  );
  const differing = measures.filter(({ yours, handbook }) => yours !== handbook);
  const table = make(
    "table",
    {},
    make("thead", {}, headerRow),
    make("tbody", {}, ...differing.map((item) => createRow(item))),
  );
  return make(
    "details",
    { class: "ex-comparison" },
    make("summary", {}, `Compare it with the handbook’s solution. ${message}`),
    ...(differing.length === 0 ? [make("p", {}, "All costs are the same.")] : [table]),
    make("p", {}, explanation),
    ...renderDiff(text, solution),
  );
}

/** Renders the reader's code with the lines that differ highlighted, or nothing if none do. */
function renderDiff(text: string, solution: string): HTMLElement[] {
  const userLines = text.trimEnd().split("\n");
  const common = findCommonLines(userLines, solution.trimEnd().split("\n"));
  const isChanged = userLines.map((line, index) => !common.has(index) && line.trim() !== "");
  if (!isChanged.includes(true)) return [];
  const lines = userLines.map((line, index) => make(isChanged[index] === true ? "mark" : "span", {}, `${line}\n`));
  return [
    make("p", {}, "The highlighted lines appear only in your code:"),
    make("pre", { tabindex: 0, role: "region", "aria-label": "Your code, with differences highlighted" }, ...lines),
  ];
}

/** Returns the indexes in `a` of the longest common subsequence of `a` and `b`. */
function findCommonLines(a: readonly string[], b: readonly string[]): ReadonlySet<number> {
  const lengths = Array.from({ length: a.length + 1 }, () => new Uint16Array(b.length + 1));
  for (let i = a.length - 1; i >= 0; i -= 1) {
    for (let j = b.length - 1; j >= 0; j -= 1) {
      lengths[i]![j] =
        a[i]!.trim() === b[j]!.trim()
          ? lengths[i + 1]![j + 1]! + 1
          : Math.max(lengths[i + 1]![j]!, lengths[i]![j + 1]!);
    }
  }
  const common = new Set<number>();
  for (let i = 0, j = 0; i < a.length && j < b.length;) {
    if (a[i]!.trim() === b[j]!.trim()) {
      common.add(i);
      i += 1;
      j += 1;
    } else if (lengths[i + 1]![j]! >= lengths[i]![j + 1]!) i += 1;
    else j += 1;
  }
  return common;
}
