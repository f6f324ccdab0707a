import { UserError } from "@fieldbook/kernel";

/** One error in a graph. */
export interface GraphProblem {
  /** A path such as "services.shop.steps[1].call.to". */
  readonly path: string;
  readonly message: string;
  readonly hint: string;
}

/** An invalid service graph. `problems` lists every error. */
export class GraphError extends UserError {
  override readonly name = "GraphError";
  readonly problems: readonly GraphProblem[];

  constructor(problems: readonly GraphProblem[]) {
    super(problems.map(({ path, message, hint }) => `${path}: ${message} ${hint}`).join("\n"));
    this.problems = problems;
  }
}
