/** A message to the builder process. */
export type BuilderRequest =
  /** Build this file next, such as "lab/index.html". */
  | { readonly id: number; readonly path: string }
  /** A source file changed. The builder exits with code 0 if it has to be restarted. */
  | { readonly changed: string };

/** Whether the site has the file, or the reason it couldn't be built. */
export type FileResult = { readonly exists: boolean } | { readonly error: string };

/** A message from the builder process. */
export type BuilderMessage =
  | { readonly id: number; readonly result: FileResult }
  /** The background build has ended, with an error if it failed. */
  | { readonly finished: true; readonly error?: string };

/** The files that an edit changed, relative to the site, and the edited pages' warnings. */
export interface SiteUpdate {
  readonly written: readonly string[];
  readonly removed: readonly string[];
  readonly warnings: readonly string[];
}

/** The editor process's response. Without an update, the edits need a full build. */
export type EditResult = { readonly update?: SiteUpdate | undefined } | { readonly error: string };
