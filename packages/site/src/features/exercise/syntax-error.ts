import { parse } from "acorn";

export interface ScriptError {
  readonly message: string;
  readonly line: number;
}

/** Converts a syntax error from Acorn or Sucrase, and rethrows anything else. */
export function toScriptError(error: unknown): ScriptError {
  const { message, loc } = error as SyntaxError & { readonly loc?: { readonly line: number } };
  if (loc === undefined) throw error;
  // The message ends with a position, whose column may be in generated code.
  return { message: `SyntaxError: ${message.replace(/ \(\d+:\d+\)$/, "")}`, line: loc.line };
}

/** Returns a script's first syntax error, including one that a module wouldn't have, such as a top-level `await`. */
export function findSyntaxError(script: string): ScriptError | undefined {
  try {
    parse(script, { ecmaVersion: "latest" });
    return undefined;
  } catch (error) {
    return toScriptError(error);
  }
}
