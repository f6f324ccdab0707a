import { parse } from "acorn";

export interface ScriptError {
  readonly message: string;
  readonly line: number;
}

/** Returns a script's first syntax error, including one that the editor's parser accepts, such as a duplicate name. */
export function findSyntaxError(script: string): ScriptError | undefined {
  try {
    parse(script, { ecmaVersion: "latest" });
    return undefined;
  } catch (error) {
    const { message, loc } = error as SyntaxError & { readonly loc?: { readonly line: number } };
    if (loc === undefined) throw error;
    // The message ends with a position in the generated script.
    return { message: `SyntaxError: ${message.replace(/ \(\d+:\d+\)$/, "")}`, line: loc.line };
  }
}
