import { FileError } from "@fieldbook/kernel";
import { readDuration } from "@fieldbook/slo";
import type { Keys, YamlDocument } from "../input/yaml-documents.ts";

/** The keys that have been read from a document, and the warnings about it. */
interface ReadLog {
  readonly read: Set<string>;
  readonly warnings: string[];
  /** The warnings about settings that weren't applied. */
  readonly unapplied: Set<string>;
}

/** A value in a YAML document, with its location for error messages. */
export class Entry {
  readonly value: unknown;
  readonly #document: YamlDocument;
  readonly #keys: Keys;
  readonly #log: ReadLog;

  constructor(
    document: YamlDocument,
    keys: Keys,
    value: unknown,
    log: ReadLog = { read: new Set(), warnings: [], unapplied: new Set() },
  ) {
    this.#log = log;
    this.#document = document;
    this.#keys = keys;
    this.value = value;
  }

  get exists(): boolean {
    return this.value !== undefined && this.value !== null;
  }

  /** Returns the entry at a key or a path of keys. */
  at(...keys: readonly string[]): Entry {
    let value = this.value;
    for (const [index, key] of keys.entries()) {
      this.#log.read.add(JSON.stringify([...this.#keys, ...keys.slice(0, index + 1)]));
      const hasKey = typeof value === "object" && value !== null && Object.hasOwn(value, key);
      value = hasKey ? (value as Record<string, unknown>)[key] : undefined;
    }
    return new Entry(this.#document, [...this.#keys, ...keys], value, this.#log);
  }

  list(): readonly Entry[] {
    if (!this.exists) return [];
    if (!Array.isArray(this.value)) return this.reject("Expected a list.", "Start each item with a hyphen.");
    return this.value.map(
      (value: unknown, index) => new Entry(this.#document, [...this.#keys, index], value, this.#log),
    );
  }

  /** Returns a scalar as a string, or undefined if it's missing. */
  text(): string | undefined {
    if (!this.exists) return undefined;
    if (typeof this.value === "number" || typeof this.value === "boolean") return String(this.value);
    if (typeof this.value !== "string") return this.reject("Expected a string.", "Write it after the colon.");
    return this.value.trim() === "" ? undefined : this.value.trim();
  }

  requireText(): string {
    return this.text() ?? this.reject(`"${this.#name}" is missing.`, "Add it.");
  }

  /** Returns a number, which may be quoted. */
  number(): number | undefined {
    const text = this.text();
    if (text === undefined) return undefined;
    const value = Number(text.replace(/\s*%$/, ""));
    return Number.isFinite(value) ? value : this.reject(`"${text}" isn't a number.`, "Use a number such as 99.9.");
  }

  /** Returns a duration in minutes. OpenSLO's months, quarters, and years count as 30, 90, and 365 days. */
  minutes(): number | undefined {
    const text = this.text();
    if (text === undefined) return undefined;
    const calendarMatch = /^(\d+)([MQY])$/.exec(text);
    const days = { M: 30, Q: 90, Y: 365 };
    const ms =
      calendarMatch === null
        ? readDuration(text)
        : Number(calendarMatch[1]) * days[calendarMatch[2] as keyof typeof days] * 86_400_000;
    if (ms === undefined || ms === 0) {
      return this.reject(`"${text}" isn't a duration.`, "Use a number with its unit, such as 5m, 1h, or 30d.");
    }
    return ms / 60_000;
  }

  /** Returns a map of labels or annotations. */
  labels(): Readonly<Record<string, string>> {
    if (!this.exists) return {};
    if (typeof this.value !== "object" || Array.isArray(this.value)) {
      return this.reject("Expected a map of strings.", "Use one key: value pair per line.");
    }
    return Object.fromEntries(Object.keys(this.value as object).map((key) => [key, this.at(key).text() ?? ""]));
  }

  /** @throws FileError with the line of this value or, if it's missing, of its nearest parent. */
  reject(problem: string, hint: string): never {
    throw new FileError(this.location, problem, hint);
  }

  /** Whether this key has been read, without marking it as read. */
  hasRead(key: string): boolean {
    return this.#log.read.has(JSON.stringify([...this.#keys, key]));
  }

  /** Marks everything under this entry as read. */
  accept(): void {
    if (Array.isArray(this.value)) for (const item of this.list()) item.accept();
    else if (typeof this.value === "object") for (const key of Object.keys(this.value ?? {})) this.at(key).accept();
  }

  warn(warning: string): void {
    this.#log.warnings.push(`${this.location.path}:${this.location.line}: ${warning}`);
  }

  /** Warns about a setting that isn't applied, although it could change a backtest's verdict. */
  warnUnapplied(warning: string): void {
    this.warn(warning);
    this.#log.unapplied.add(this.#log.warnings.at(-1)!);
  }

  /** The whole document's warnings about settings that weren't applied. */
  get unapplied(): ReadonlySet<string> {
    return this.#log.unapplied;
  }

  /** The warnings for the whole document. */
  get warnings(): readonly string[] {
    return [...new Set(this.#log.warnings)];
  }

  /**
   * Warns about every key under this entry that was never read, so that a typo or an unsupported feature isn't silently
   * ignored.
   *
   * @param harmless Matches the keys that can't change a result.
   */
  warnAboutUnreadKeys(harmless: RegExp): void {
    if (Array.isArray(this.value)) for (const item of this.list()) item.warnAboutUnreadKeys(harmless);
    else if (typeof this.value === "object" && this.value !== null) {
      for (const key of Object.keys(this.value).filter((entry) => !harmless.test(entry))) {
        if (this.hasRead(key)) this.at(key).warnAboutUnreadKeys(harmless);
        else if (this.at(key).exists)
          this.at(key).warnUnapplied(`Ignored "${key}", which isn't supported or doesn't apply here.`);
      }
    }
  }

  get location(): { readonly path: string; readonly line: number } {
    const { data, locate } = this.#document;
    let parent: unknown = data;
    const existingKeys: (string | number)[] = [];
    for (const key of this.#keys) {
      parent =
        typeof parent === "object" && parent !== null ? (parent as Record<string | number, unknown>)[key] : undefined;
      if (parent === undefined) break;
      existingKeys.push(key);
    }
    return locate(existingKeys);
  }

  get #name(): string {
    return this.#keys.map((key) => (typeof key === "number" ? `[${key}]` : key)).join(".");
  }
}
