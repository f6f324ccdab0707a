import { isPassDay, undatedPass } from "@fieldbook/content/progress";
import type { AnyIncident } from "@fieldbook/rehearse";
import { randomInt } from "node:crypto";
import { readFileSync } from "node:fs";
import { isAbsolute, join } from "node:path";
import type { Environment } from "../../command-line.ts";
import { hashText, writePrivateFile } from "../docs/private-files.ts";

/** The names of the variations passed, by incident. Another version may have written other entries, which are kept. */
type Passes = Readonly<Record<string, unknown>>;

/** The entry that has the day of each variation's latest pass, by incident. No incident has this name. */
const daysKey = "passedOn";

const toRecord = (value: unknown): Passes => (typeof value === "object" ? { ...value } : {});

/** Formats a date by this machine's time zone, as in "2027-01-05". */
const formatDay = (date: Date): string =>
  new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);

function locateFile({ XDG_STATE_HOME: stateHome = "", HOME: home = "" }: Environment): string | undefined {
  const dir = [stateHome, join(home, ".local", "state")].find((path) => isAbsolute(path));
  return dir === undefined ? undefined : join(dir, "fieldbook", "rehearsals.json");
}

interface ProgressFile {
  readonly passes: Passes;
  readonly content: Buffer;
  /** Set if the content can't be parsed. It may still have passes that a person can recover. */
  readonly isCorrupt?: true;
}

function parseProgressFile(content: Buffer): ProgressFile {
  const text = content.toString().trim();
  if (text === "") return { passes: {}, content };
  try {
    const value: unknown = JSON.parse(text);
    if (typeof value === "object" && value !== null && !Array.isArray(value)) return { passes: { ...value }, content };
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  return { passes: {}, content, isCorrupt: true };
}

/** A missing file has no passes. One that can't be read may have some, so that returns `undefined`. */
function readProgressFile(file: string): ProgressFile | undefined {
  try {
    return parseProgressFile(readFileSync(file));
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ENOENT" ? parseProgressFile(Buffer.alloc(0)) : undefined;
  }
}

/** Returns an incident's key in the file. A Markdown file only has one if it's stock, or an edition's page. */
const findKey = ({ name, file }: AnyIncident): string | undefined => (file === undefined ? name : file.page?.key);

function listPassed(passes: Passes | undefined, incident: AnyIncident): readonly unknown[] {
  const key = findKey(incident);
  const entry = key === undefined ? undefined : passes?.[key];
  return Array.isArray(entry) ? entry : [];
}

/** The variations that a person has passed. No problem with its file is ever an error. */
export class Progress {
  readonly #file: string | undefined;
  #passes: Passes | undefined;

  constructor(environment: Environment) {
    this.#file = locateFile(environment);
    this.#passes = this.#read()?.passes;
  }

  /** The saved record, for a container that can't read its file. */
  get passes(): Passes {
    return this.#passes ?? {};
  }

  countPassed(incident: AnyIncident): number {
    return incident.complications.length - this.#listRemaining(incident).length;
  }

  /** Returns the day of each passed variation's latest pass, by its name. */
  listDays(incident: AnyIncident): ReadonlyMap<string, string> {
    const days = toRecord(toRecord(this.#passes?.[daysKey])[findKey(incident) ?? ""]);
    const passed = listPassed(this.#passes, incident);
    const names = incident.complications.map(({ name }) => name).filter((name) => passed.includes(name));
    return new Map(names.map((name) => [name, isPassDay(days[name]) ? days[name] : undatedPass]));
  }

  /** Picks a variation that hasn't been passed, or any of them if they all have. */
  chooseSeed(incident: AnyIncident): number {
    const remaining = this.#listRemaining(incident);
    const { length } = incident.complications;
    const index = remaining.length === 0 ? randomInt(length) : remaining[randomInt(remaining.length)]!;
    // Each variation has many seeds, so that people don't learn to recognize one by its number.
    return index + length * randomInt(100);
  }

  /** Records a pass at a stock incident or an edition's. Returns a warning if it couldn't be saved, or if it replaced a corrupt file. */
  recordPass(incident: AnyIncident, variation: string): string | undefined {
    const key = findKey(incident);
    if (key === undefined) return undefined;
    // A rehearsal in another terminal may have ended since this one began.
    const saved = this.#read();
    const days = toRecord(saved?.passes[daysKey]);
    this.#passes = {
      ...saved?.passes,
      [daysKey]: { ...days, [key]: { ...toRecord(days[key]), [variation]: formatDay(new Date()) } },
      [key]: [...new Set([...listPassed(saved?.passes, incident), variation])],
    };
    const warning = "Warning: your progress wasn't saved.";
    if (this.#file === undefined) return `${warning} Set HOME or XDG_STATE_HOME.`;
    if (saved === undefined) return `${warning} Can't read ${this.#file}.`;
    const isCorrupt = saved.isCorrupt === true || !Array.isArray(saved.passes[key] ?? []);
    // It's named after its content, so that it can't replace an earlier backup.
    const backup = `${this.#file}.${hashText(saved.content.toString("latin1")).slice(0, 8)}.bak`;
    try {
      if (isCorrupt) writePrivateFile(backup, saved.content);
      writePrivateFile(this.#file, `${JSON.stringify(this.#passes, null, 2)}\n`);
      return isCorrupt
        ? `Warning: ${this.#file} was corrupt, so it may be missing earlier passes. To get them back, copy them from ${backup}.`
        : undefined;
    } catch (error) {
      return `${warning} ${(error as Error).message}`;
    }
  }

  #read(): ProgressFile | undefined {
    return this.#file === undefined ? undefined : readProgressFile(this.#file);
  }

  #listRemaining(incident: AnyIncident): readonly number[] {
    const passed = listPassed(this.#passes, incident);
    return incident.complications.flatMap(({ name }, index) => (passed.includes(name) ? [] : [index]));
  }
}
