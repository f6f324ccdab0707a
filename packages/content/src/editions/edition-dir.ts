import { decodeForEditing, decodeForScanning, decodeText, EncodingError } from "@fieldbook/input/decode-text";
import { accessSync, constants, existsSync, lstatSync, readdirSync, readFileSync, statSync } from "node:fs";
import type { Stats } from "node:fs";
import { basename, join, posix, relative, resolve } from "node:path";
import { ContentError } from "../content-error.ts";

/** The directories whose files the site reads by listing them. */
const dataDirs = ["base", "drills", "evidence"];

const pageFile = /\.(?:mdx?|markdown)$/i;

/** Dotfiles, installed packages, and editors' backups. */
const isIgnored = (name: string): boolean => /^[.#]|~$|^node_modules$/.test(name);

/** A file isn't in an encoding that can be read or edited. */
export class UndecodableFileError extends ContentError {}

/** An edition's files. Nothing outside its directory, or behind a symlink, can be read through it. */
export class EditionDir {
  /** The local path. */
  readonly path: string;
  /** The directory's base name, used as a prefix in error messages. */
  readonly name: string;
  /** The path as the user gave it, for commands suggested in error messages. */
  readonly inputPath: string;

  constructor(path: string) {
    this.path = resolve(path);
    this.name = basename(this.path);
    this.inputPath = path;
  }

  /** Returns a file's path for error messages. */
  resolvePath(file: string): string {
    return posix.join(this.name, file);
  }

  /** @throws ContentError if the file exists but can't be read */
  has(file: string): boolean {
    if (this.#stat(file)?.isFile() !== true) return false;
    this.#assertAccess(join(this.path, file), constants.R_OK);
    return true;
  }

  /** Whether the file, or a directory on the way to it, is a symlink. */
  isSymlink(file: string): boolean {
    return this.#stat(file)?.isSymbolicLink() === true;
  }

  /** In bytes. */
  getSize(file: string): number {
    return this.#stat(file)?.size ?? 0;
  }

  /** @throws ContentError if the file doesn't exist, and UndecodableFileError if it isn't text */
  read(file: string): string {
    return this.#decode(file, decodeText);
  }

  /** Like `read`, but keeps a byte order mark, because the hashes that pins and reviews store cover it. */
  readToHash(file: string): string {
    return this.#decode(file, (bytes, path) => decodeText(bytes, path, { keepsMark: true }));
  }

  /** Like `read`, but keeps a byte order mark, and rejects UTF-16. */
  readToEdit(file: string): string {
    return this.#decode(file, decodeForEditing);
  }

  /** Reads a file in any encoding, to search it. The text may be garbled, so it must never be published. */
  scan(file: string): string {
    return this.#decode(file, decodeForScanning);
  }

  #decode(file: string, decode: (bytes: Uint8Array, path: string) => string): string {
    const path = this.resolvePath(file);
    if (!this.has(file)) {
      this.assertNoSymlink(file);
      throw new ContentError({ path, line: 1 }, "The file is missing.", "Create it.");
    }
    try {
      return decode(readFileSync(join(this.path, file)), path);
    } catch (error) {
      if (error instanceof EncodingError) throw new UndecodableFileError(error, error.problem, error.hint);
      throw error;
    }
  }

  /** @throws ContentError */
  assertNoSymlink(file: string): void {
    if (!this.isSymlink(file)) return;
    const problem = "An edition can't use files outside its directory.";
    throw new ContentError(
      { path: this.resolvePath(file), line: 1 },
      problem,
      "Copy the file here. Symlinks aren't allowed.",
    );
  }

  /** Lists a directory's entries in order, without the ignored ones. It's empty if there's no such directory. */
  list(dir: string): readonly string[] {
    if (this.#stat(dir)?.isDirectory() !== true) return [];
    this.#assertAccess(join(this.path, dir), constants.R_OK);
    const names = readdirSync(join(this.path, dir)).filter((name) => !isIgnored(name));
    return names.toSorted().map((name) => posix.join(dir, name));
  }

  /** Lists the text files in `answers/`, including any that are missing their `.md`. */
  listAnswers(): readonly string[] {
    return this.list("answers").filter(
      (file) => /(?:\.(?:mdx?|markdown|txt)|\/[^.]+)$/i.test(file) && this.#stat(file)?.isDirectory() !== true,
    );
  }

  /** Lists the Markdown files under `pages/`, the symlinks that might have led to more, and the other files. */
  listPages(): Readonly<Record<"pages" | "symlinks" | "others", readonly string[]>> {
    const pages: string[] = [];
    const symlinks: string[] = [];
    const others: string[] = [];
    const visit = (file: string): void => {
      // The walk has already checked the directories on the way.
      const stats = this.#statEntry(join(this.path, posix.dirname(file)), posix.basename(file));
      if (stats?.isDirectory() === true) for (const entry of this.list(file)) visit(entry);
      else if (stats?.isFile() === true) (pageFile.test(file) ? pages : others).push(file);
      else if (stats?.isSymbolicLink() === true && (pageFile.test(file) || posix.extname(file) === ""))
        symlinks.push(file);
    };
    visit("pages");
    return { pages, symlinks, others };
  }

  /**
   * Returns a file's metadata, or that of the first symlink in its path.
   *
   * @throws ContentError if a directory in the path can't be entered
   */
  #stat(file: string): Stats | undefined {
    let path = this.path;
    let stats: Stats | undefined;
    for (const name of posix.normalize(file).split("/")) {
      if (stats?.isDirectory() === false) return stats.isSymbolicLink() ? stats : undefined;
      stats = this.#statEntry(path, name);
      if (stats === undefined) return undefined;
      path = join(path, name);
    }
    if (stats?.isDirectory() === true) this.#assertAccess(path, constants.X_OK);
    return stats;
  }

  /** @throws ContentError if the directory can't be entered */
  #statEntry(dir: string, name: string): Stats | undefined {
    // The first would leave the edition, and the file system rejects the others with an error.
    if (name === ".." || name.includes("\0") || Buffer.byteLength(name) > 255) return undefined;
    try {
      return lstatSync(join(dir, name), { throwIfNoEntry: false });
    } catch (error) {
      this.#assertAccess(dir, constants.X_OK);
      throw error;
    }
  }

  #assertAccess(path: string, mode: number): void {
    try {
      accessSync(path, mode);
    } catch (error) {
      throw new ContentError(
        { path: this.resolvePath(relative(this.path, path)), line: 1 },
        `This can't be read (${(error as NodeJS.ErrnoException).code}).`,
        "Give the user who runs Fieldbook permission to read it.",
      );
    }
  }
}

/**
 * Opens an edition's directory. Files that the edition doesn't use are ignored.
 *
 * @throws ContentError if one of its data files is a symlink or can't be read
 */
export function openEditionDir(path: string): EditionDir {
  const dir = new EditionDir(path);
  if (!existsSync(dir.path) || !statSync(dir.path).isDirectory()) {
    const problem = existsSync(dir.path) ? "This isn't a directory." : "This directory doesn't exist.";
    const hint = `Pass an edition's directory, or create one: fieldbook edition new ${path}`;
    throw new ContentError({ path: dir.resolvePath(""), line: 1 }, problem, hint);
  }
  const dataFiles = dataDirs.flatMap((name) => dir.list(name));
  for (const file of ["glossary.yaml", "sources.yaml", "ledger.yaml", ...dataDirs, ...dataFiles])
    dir.assertNoSymlink(file);
  // The site reads these directly, so report an unreadable one here.
  for (const file of dataFiles) dir.has(file);
  // A drill's file name becomes its URL.
  const misnamed = dataFiles.find((file) => /^drills\/(?![A-Za-z0-9-]+\.drill\.yaml$).*\.drill\.yaml$/s.test(file));
  if (misnamed === undefined) return dir;
  const hint = "Use only letters, digits, and hyphens before .drill.yaml.";
  throw new ContentError({ path: dir.resolvePath(misnamed), line: 1 }, "This isn't a valid name for a drill.", hint);
}
