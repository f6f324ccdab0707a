import { UserError } from "@fieldbook/kernel";

/** A position in a file. Lines and columns start at 1. */
export interface Position {
  readonly line: number;
  readonly column: number;
  /** If the value came from an edit rather than the file, the path that was set. */
  readonly setAt?: string;
}

/** One error in a declaration, with its location and fix. */
export interface DeclarationProblem extends Position {
  readonly file: string;
  /** A path such as "services.shop.steps[0].call.timeout", or empty for the whole file. */
  readonly path: string;
  /** One sentence on what was found and what was expected. */
  readonly message: string;
  /** One sentence on how to fix it. */
  readonly hint: string;
}

/** An invalid declaration. `problems` lists every error in file order. */
export class DeclarationError extends UserError {
  override readonly name = "DeclarationError";
  readonly problems: readonly DeclarationProblem[];

  constructor(problems: readonly DeclarationProblem[]) {
    super(formatProblems(problems));
    this.problems = problems;
  }
}

const formatProblems = (problems: readonly DeclarationProblem[]): string => {
  const text = problems.map(formatProblem).join("\n");
  if (problems.length === 1) return text;
  return `${problems.length} problems found.\n${text}`;
};

/** Formats a problem as "shop.yaml:12:9: services.shop.instances: …", which editors turn into a link. */
function formatProblem({ file, line, column, setAt, path, message, hint }: DeclarationProblem): string {
  const location = setAt === undefined ? `${file}:${line}:${column}: ` : "In --set or --without: ";
  return `${location}${path === "" ? "" : `${path}: `}${message} ${hint}`;
}
