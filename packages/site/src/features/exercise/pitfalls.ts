import { typescriptLanguage } from "@codemirror/lang-javascript";
import type { SyntaxNode } from "@lezer/common";

/** Code that's idiomatic in another language but silently means something else in JavaScript. */
export interface Pitfall {
  readonly line: number;
  readonly message: string;
}

const arrayComparisonMessage =
  "JavaScript compares arrays as strings, so [10] comes before [9]. Compare their elements one by one";
const sortMessage = "sort() puts 10 before 9, because it compares strings. For numbers, write sort((a, b) => a - b)";
const divisionMessage = "3 / 2 + 1 is 2.5, because JavaScript has no integer division. Use Math.floor(… / 2) + 1";

const isComparison = (operator: string): boolean => /^[<>]=?$/.test(operator);

function findPitfallAt(node: SyntaxNode, text: string): string | undefined {
  const source = text.slice(node.from, node.to);
  if (node.name === "CallExpression") return /\.(?:sort|toSorted)\(\s*\)$/.test(source) ? sortMessage : undefined;
  if (node.name !== "BinaryExpression") return undefined;
  const operator = node.getChild("CompareOp");
  if (
    operator !== null &&
    isComparison(text.slice(operator.from, operator.to)) &&
    node.getChild("ArrayExpression") !== null
  ) {
    return arrayComparisonMessage;
  }
  // Inside a call, it may be rounded by something like Math.floor.
  return /\.(?:length|size)\s*\/\s*2\s*\+\s*1$/.test(source) && node.parent?.name !== "ArgList"
    ? divisionMessage
    : undefined;
}

/** Finds pitfalls from the syntax alone. */
export function findPitfalls(text: string): readonly Pitfall[] {
  const pitfalls: Pitfall[] = [];
  typescriptLanguage.parser.parse(text).iterate({
    enter({ node, from }) {
      const message = findPitfallAt(node, text);
      if (message !== undefined) pitfalls.push({ line: text.slice(0, from).split("\n").length, message });
    },
  });
  return pitfalls.filter(
    (pitfall, index) =>
      pitfalls.findIndex(({ line, message }) => line === pitfall.line && message === pitfall.message) === index,
  );
}
