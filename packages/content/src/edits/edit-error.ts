import { UserError } from "@fieldbook/kernel";
import { ContentError } from "../content-error.ts";
import type { SourceLocation } from "../content-error.ts";

/** A suggestion can't be applied. Any reader may see the message, so it never quotes the source. */
export class EditError extends UserError {
  override readonly name = "EditError";
}

export const createGeneratedTextError = (): EditError =>
  new EditError("This text is generated, so a suggestion can't change it.");

/** Adds the file and line to any `EditError`, for someone who can edit that file. */
export function withLocation<Result>(location: SourceLocation, action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    throw error instanceof EditError ? new ContentError(location, error.message, "Edit the file by hand.") : error;
  }
}

export const createChangedTextError = (): EditError =>
  new EditError(
    "The text has changed in Git since this page was published. " +
      "If that was an edit to another part of the same paragraph, list, or table, try again once the page shows it.",
  );
