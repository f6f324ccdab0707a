/** A command line and its inputs. It runs in a temporary directory. */
export interface Case {
  /** The arguments, separated by spaces. Use single quotes around one that has a space. `{port}` is a free port. */
  readonly run: string;
  /** A directory to copy files from, relative to `testdata/inputs`. Files that end in `.gz` are unpacked. */
  readonly inputs?: string;
  /** Command lines that prepare the directory. One that ends in `> FILE` saves its output. */
  readonly before?: readonly string[];
  /** Creates a Git repository with one commit for each tag, three days apart from 2026-11-10. */
  readonly tags?: readonly string[];
  /** Installed packages that the inputs import. */
  readonly packages?: readonly string[];
  /** Environment variables. `{dir}` is the temporary directory. */
  readonly env?: Readonly<Record<string, string>>;
  readonly stdin?: string;
  /** The file to read the result from, instead of stdout. */
  readonly output?: string;
  /** Paths to request from a server before stopping it. The result maps each path to its `status` and `body`. */
  readonly get?: readonly string[];
  /** JSON paths whose values are recorded, in addition to the usual identifiers in `summary.ts`. */
  readonly values?: readonly string[];
  /** JSON paths where only the type is recorded, because the contents depend on a random run or on the book. */
  readonly opaque?: readonly string[];
  /** Named patterns whose matches are recorded as identifiers, for results that aren't JSON. */
  readonly patterns?: Readonly<Record<string, RegExp>>;
  /** Programs that must be on the `PATH`. */
  readonly needs?: readonly string[];
}

/** Cases by name. */
export type Cases = Readonly<Record<string, Case>>;

/** Returns the `inputs` for a directory of stored data, whose contents `tests/stored-data` checks. */
export const storedData = (dir: string): string => `../../../stored-data/files/testdata/${dir}`;

export const splitArguments = (line: string): string[] =>
  [...line.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
