/**
 * An error that the user can fix. Only the message is shown, so it should say what went wrong and what to do.
 *
 * @example
 * throw new UserError(`--runs takes a positive integer; got "${text}".`);
 */
export class UserError extends Error {
  override readonly name: string = "UserError";
  readonly isUserError = true;
}

/** Checks for a `UserError`. Unlike `instanceof`, this works when several copies of this module are loaded. */
export const isUserError = (error: unknown): error is UserError =>
  error instanceof Error && "isUserError" in error && error.isUserError === true;
