/** A file and its contents. */
export interface TextFile {
  readonly path: string;
  readonly text: string;
}
