// Fills in REST Client's file, system, and request variables.
import { decodeText } from "@fieldbook/input/decode-text";
import { createHash } from "node:crypto";
import { dirname, join, resolve } from "node:path";
import { UserError } from "@fieldbook/kernel";
import { percentEncode, readNamedFile } from "./bytes.ts";
import { formatTime } from "./dates.ts";
import { parseDotenv } from "./dotenv.ts";
import { encodeAroundReferences, parsePath, readPagePath, responseReference, selectText } from "./references.ts";
import { quote } from "./request.ts";
import { parseBody } from "../responses.ts";
import type { Step, Variables } from "../types.ts";

interface Definition {
  readonly index: number;
  readonly value: string;
}

export const definition = /^\s*@([^\s=]+)\s*=(.*)$/s;
const placeholder = /\{\{([^{}\n]*)\}\}/g;
const escapes: Variables = { n: "\n", r: "\r", t: "\t" };
/** Variables that each use the previous one twice grow exponentially, and a file can be included many times. */
const maxAddedChars = 50_000_000;
const maxDepth = 100;

/** The variables and files that one file of requests can use. Every `index` is a line number that starts at 0. */
export class Scope {
  readonly #file: string;
  /** Without a time, every system variable gets a fixed stand-in. */
  readonly #nowMs: number | undefined;
  /** Each name's definitions, in file order. */
  readonly #definitions = new Map<string, Definition[]>();
  /** The named requests so far. */
  readonly #requests = new Map<string, object>();
  /** The file variables of the current request, so that a generated value is the same throughout it. */
  readonly #values = new Map<Definition, string>();
  readonly #open = new Set<Definition>();
  readonly #secrets = new Map<string, string>();
  #dotenv: Variables | undefined;
  #draws = 0;
  #addedChars = 0;

  constructor(lines: readonly string[], file: string, nowMs: number | undefined) {
    this.#file = file;
    this.#nowMs = nowMs;
    for (const [index, line] of lines.entries()) {
      const [, name, text = ""] = definition.exec(line) ?? [];
      if (name === undefined) continue;
      if (!this.#definitions.has(name)) this.#definitions.set(name, []);
      const value = text.trim().replaceAll(/\\(.)/g, (_escape, char: string) => escapes[char] ?? char);
      this.#definitions.get(name)!.push({ index, value });
    }
  }

  locate(index: number): string {
    return `${this.#file}:${index + 1}`;
  }

  /** Ends the current request, and returns the values that it took from the user's environment. */
  finishRequest({ name, headers, body }: Step): [placeholder: string, value: string][] {
    if (name !== undefined) this.#requests.set(name, { headers: Object.fromEntries(headers), body: parseBody(body) });
    const secrets = [...this.#secrets];
    this.#values.clear();
    this.#secrets.clear();
    return secrets;
  }

  readFile(path: string, index: number): Buffer {
    const bytes = readNamedFile(resolve(dirname(this.#file), path), this.locate(index));
    this.#charge(bytes.length, index);
    return bytes;
  }

  /** Fills in everything but references to responses and unknown names. */
  fill(text: string, index: number): string {
    return text.replaceAll(placeholder, (whole, inner: string) => {
      const isEncoded = inner.trim().startsWith("%");
      const value = this.#evaluate(inner.trim().slice(isEncoded ? 1 : 0), index);
      if (value === undefined) return whole;
      this.#charge(value.length, index);
      return isEncoded ? encodeAroundReferences(value, percentEncode) : value;
    });
  }

  /** @throws UserError if filled-in text has a placeholder that won't get a value when it's sent. */
  assertFilled(text: string, index: number): void {
    const unset = /\{\{[^{}"]*\}\}/.exec(text.replaceAll(responseReference, ""))?.[0];
    if (unset !== undefined)
      throw new UserError(
        `${this.locate(index)}: ${quote(unset).slice(1, -1)} has no value. Define it with "@name = value". ` +
          "The probe doesn't prompt for values or read an editor's environments.",
      );
    for (const [, name] of text.matchAll(responseReference)) this.#findRequest(name!, index);
  }

  #charge(chars: number, index: number): void {
    this.#addedChars += chars;
    if (this.#addedChars > maxAddedChars)
      throw new UserError(`${this.locate(index)}: Variables and files add more than 50 MB. Use smaller samples.`);
  }

  #findRequest(name: string, index: number): object {
    const request = this.#requests.get(name);
    if (request !== undefined) return request;
    throw new UserError(
      `${this.locate(index)}: No earlier request is named "${name}". Put "# @name ${name}" above one.`,
    );
  }

  #evaluate(expression: string, index: number): string | undefined {
    if (expression.startsWith("$")) return this.#generate(expression, index);
    const [, name, side, path = ""] = /^([\w-]+)\.(request|response)\.(.*)$/.exec(expression) ?? [];
    if (name === undefined) return this.#readVariable(expression, index);
    if (/\s/.test(path) || (readPagePath(path) ?? parsePath(path)) === undefined)
      throw new UserError(
        `${this.locate(index)}: ${quote(path)} isn't supported. Use a JSONPath such as body.$.items[0].id, ` +
          "without XPath, filters, slices, or spaces.",
      );
    if (side === "response") return undefined;
    const value = selectText(this.#findRequest(name, index), path);
    if (value !== undefined) return value;
    throw new UserError(`${this.locate(index)}: The request "${name}" has no ${quote(path)}. Check the path.`);
  }

  /** Uses the nearest definition above the line, or else the file's last. */
  #readVariable(name: string, index: number): string | undefined {
    const all = this.#definitions.get(name) ?? [];
    let [low, high] = [0, all.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      [low, high] = all[middle]!.index < index ? [middle + 1, high] : [low, middle];
    }
    const found = all.at(low - 1);
    if (found === undefined || this.#values.has(found)) return found && this.#values.get(found);
    if (this.#open.has(found) || this.#open.size === maxDepth)
      throw new UserError(
        `${this.locate(found.index)}: @${name} depends on itself, or on over ${maxDepth} levels of variables. Give it a value.`,
      );
    this.#charge(found.value.length, index);
    this.#open.add(found);
    this.#values.set(found, this.fill(found.value, found.index));
    this.#open.delete(found);
    return this.#values.get(found);
  }

  /** Returns 32 hex digits. They're the same in every run, so that `--case` reruns the same request. */
  #draw(): string {
    return createHash("sha256")
      .update(String(this.#draws++))
      .digest("hex")
      .slice(0, 32);
  }

  #generate(expression: string, index: number): string {
    if (this.#nowMs === undefined) return String(createHash("sha256").update(expression).digest().readUInt32BE());
    const [name = "", ...args] = expression.split(/\s+/);
    const where = this.locate(index);
    if (expression === "$guid") return this.#draw().replace(/^(.{8})(.{4}).(.{3}).(.{3})/, "$1-$2-4$3-a$4-");
    if (/^\$(timestamp|datetime|localDatetime)$/.test(name)) return formatTime(expression, this.#nowMs, where);
    if (/^\$(processEnv|dotenv)$/.test(name) && args.length === 1) return this.#readEnvironment(name, args[0]!, index);
    const [min, max] = args.map((arg) => (/^-?\d{1,30}$/.test(arg) ? BigInt(arg) : undefined));
    if (name === "$randomInt" && args.length === 2 && min !== undefined && max !== undefined && min < max)
      return String(min + (BigInt(`0x${this.#draw()}`) % (max - min)));
    throw new UserError(
      `${where}: ${quote(`{{${expression}}}`)} isn't supported. Write the value, or use $guid, $randomInt MIN MAX, ` +
        "$timestamp, $datetime FORMAT, $localDatetime FORMAT, $processEnv NAME, or $dotenv NAME.",
    );
  }

  #readEnvironment(source: string, key: string, index: number): string {
    const name = key.startsWith("%") ? (this.#readVariable(key.slice(1), index) ?? key) : key;
    const env =
      source === "$dotenv"
        ? (this.#dotenv ??= parseDotenv(decodeText(this.readFile(".env", index), join(dirname(this.#file), ".env"))))
        : process.env;
    if (!Object.hasOwn(env, name)) {
      const location = source === "$dotenv" ? "the .env file beside the file of requests" : "your environment";
      throw new UserError(`${this.locate(index)}: ${quote(name)} isn't set. Set it in ${location}.`);
    }
    this.#secrets.set(`{{${source} ${name}}}`, env[name]!);
    return env[name]!;
  }
}
