import { UserError } from "@fieldbook/kernel";
import type { ServiceGraph } from "@fieldbook/load";
import { DeclarationError, readServiceGraph } from "@fieldbook/load";

/** A change that can't be made. The message says why, and what to do instead. */
export class ChangeError extends UserError {
  override readonly name = "ChangeError";
}

/** Parses a document. A blank one has no graph yet. */
export const parseGraph = (text: string): ServiceGraph | undefined =>
  text.trim() === "" ? undefined : readServiceGraph(text, "graph.yaml");

/** Returns the changed text if it's a valid graph. Errors omit line numbers, because the user never sees this text. */
export function assertValid(text: string): string {
  try {
    parseGraph(text);
    return text;
  } catch (error) {
    if (!(error instanceof DeclarationError)) throw error;
    const { message, hint } = error.problems[0]!;
    throw new ChangeError(`${message} ${hint}`);
  }
}

/** Turns typed text into a name, with hyphens for spaces. */
export function toName(input: string): string {
  const name = input.trim().replaceAll(/[\s./]+/g, "-");
  if (name === "") throw new ChangeError("The name is empty. Type one, such as orders.");
  if (!/^[a-z][\w-]{0,62}$/i.test(name)) {
    const rule = "Start with a letter, and use up to 63 letters (A to Z), digits, hyphens, and underscores.";
    throw new ChangeError(`"${input.trim().slice(0, 80)}" isn't a valid name. ${rule}`);
  }
  if (name in Object.prototype) throw new ChangeError(`"${name}" is a reserved name. Try ${name}-service.`);
  return name;
}
