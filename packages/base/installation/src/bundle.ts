/** The facts that only the package's bundler knows. */
interface Bundle {
  /** The URL of a module in the package's `lib` directory. */
  readonly url: string;
  /** Loaders for the modules that are found by listing a directory, by their path in the repository. */
  readonly modules: Readonly<Record<string, () => Promise<Record<string, unknown>>>>;
}

/** Returns `undefined` in a clone. This is the only module that the package's build replaces. */
export const getBundle = (): Bundle | undefined => undefined;
