import { basename } from "node:path";
import { findDirectInputs } from "./direct-inputs.ts";
import type { DirectInputs } from "./direct-inputs.ts";
import type { Project } from "./project.ts";
import { commandTable, declaredCommands, isSharedInput, isTestCode, listSetupFiles } from "./rules.ts";

/** Everything that a suite may read. */
export interface Inputs {
  /** Maps each file to one that refers to it. */
  readonly files: ReadonlyMap<string, string>;
  readonly startsPrograms: boolean;
  /** The reason that `files` may be incomplete, if there is one. */
  readonly incompleteReason: string | undefined;
}

const isInCli = (file: string): boolean => file.startsWith("packages/cli/");

/** Finds a suite's inputs by following its imports, and every path that the imported modules mention. */
export class InputGraph {
  readonly #project: Project;
  readonly #direct = new Map<string, DirectInputs>();

  constructor(project: Project) {
    this.#project = project;
  }

  findInputs(suite: string): Inputs {
    const files = new Map([suite, ...listSetupFiles(suite)].map((file) => [file, suite]));
    this.#follow(files);
    if (files.has(commandTable)) {
      for (const command of this.#listCommands(suite, [...files.keys()])) files.set(command, commandTable);
      this.#follow(files);
    }
    const reached = [...files.keys()].map((file) => ({ file, ...this.#getDirect(file) }));
    for (const { file, dataFiles = [] } of reached) {
      for (const data of dataFiles) if (!files.has(data)) files.set(data, file);
    }
    for (const file of this.#project.files) if (isSharedInput(file) && !files.has(file)) files.set(file, suite);
    return {
      files,
      startsPrograms: reached.some(({ startsPrograms }) => startsPrograms === true),
      incompleteReason: reached.find(({ incompleteReason }) => incompleteReason !== undefined)?.incompleteReason,
    };
  }

  /** Adds everything that the files refer to. A Map's iterator also visits the entries that are added along the way. */
  #follow(files: Map<string, string>): void {
    for (const file of files.keys()) {
      for (const input of this.#getDirect(file).files) if (!files.has(input)) files.set(input, file);
    }
  }

  /**
   * Lists the modules of the CLI's commands that a suite may run. A test in `commands/probe` runs `probe`, and also
   * `replay` if it has a string such as "replay" or "fieldbook replay run.json". Any other caller may run every
   * command, unless it's in `declaredCommands`.
   */
  #listCommands(suite: string, reached: readonly string[]): string[] {
    const { strings = [] } = this.#getDirect(commandTable);
    const all = strings.flatMap((text) => this.#project.resolve(commandTable, text));
    const own = /^packages\/cli\/src\/commands\/([^/]+)\//.exec(suite)?.[1];
    const callers = reached.filter((file) => !isInCli(file) && this.#getDirect(file).files.some(isInCli));
    const isGeneralCliTest = isInCli(suite) && own === undefined;
    const hasUndeclaredCaller = callers.some((file) => !(file in declaredCommands));
    if (isGeneralCliTest || hasUndeclaredCaller) return all;
    const named = reached
      .filter((file) => isInCli(file) && isTestCode(file))
      .flatMap((file) => this.#getDirect(file).strings ?? [])
      .flatMap((text) => [...text.matchAll(/(?:fieldbook |help |^ ?)([a-z-]+)/g)].map(([, name]) => name));
    const names = new Set([own, ...named, ...callers.flatMap((file) => declaredCommands[file])]);
    return all.filter((file) => names.has(basename(file, ".ts")));
  }

  #getDirect(file: string): DirectInputs {
    if (!this.#direct.has(file)) this.#direct.set(file, findDirectInputs(this.#project, file));
    return this.#direct.get(file)!;
  }
}
