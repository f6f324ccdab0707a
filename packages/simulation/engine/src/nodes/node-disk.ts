import { copyPlain, hashPlain } from "@fieldbook/kernel";
import type { KeyedRandom } from "@fieldbook/kernel";
import type { DiskData, DiskRecord } from "./disk.ts";
import { streams } from "../determinism/random-streams.ts";

type Fields = Record<string, unknown>;

type Write =
  | { readonly kind: "write"; readonly file: string; readonly index: number; readonly record: DiskRecord }
  | { readonly kind: "truncate"; readonly file: string; readonly length: number };

/**
 * A node's disk, which holds its durable fields and files. For durable fields, it only stores differences from the
 * node's in-memory state.
 */
export class NodeDisk {
  /** The persisted values of durable fields whose syncs were acknowledged but lost. */
  #unsynced: Fields | undefined;
  /** Stale values that remain on disk until the field is written again. */
  readonly #stale = new Map<string, { readonly expectedHash: number; readonly value: unknown }>();
  /** Corrupt fields, each with the hash of its previous value. Rewriting a field repairs it. */
  readonly #corrupted = new Map<string, number>();
  readonly #files = new Map<string, DiskRecord[]>();
  /** Writes since the last successful sync. */
  #cache: Write[] = [];
  /** The number of writes that have left the buffer through a sync or crash. */
  #flushed = 0;
  full = 0;
  lostSyncs = 0;

  /** Starts acknowledging syncs without persisting them. */
  beginLostSync(durable: Fields): void {
    this.lostSyncs += 1;
    this.#unsynced ??= durable;
  }

  endLostSync(): void {
    this.lostSyncs -= 1;
    if (this.lostSyncs === 0) this.#unsynced = undefined;
  }

  /** Corrupts the durable field or file record chosen by `pick`. */
  rot(pick: number, durable: Fields): string {
    const fields = Object.keys(durable);
    const records = [...this.#files.values()].flat();
    const candidates = fields.length + records.length;
    if (candidates === 0) return "";
    const index = pick % candidates;
    const field = fields[index];
    if (field !== undefined) {
      this.#corrupted.set(field, hashPlain(durable[field]));
      return field;
    }
    const record = records[index - fields.length]!;
    const file = this.#files.get(record.file)!;
    file[file.indexOf(record)] = { ...record, data: corrupt(record.data, pick) };
    return `${record.file}[${record.index}]`;
  }

  /** Misdirects a write. `field` keeps its old value, and another record is corrupted. */
  misdirect(field: string, before: Fields, after: Fields, pick: number): void {
    this.#stale.set(field, { expectedHash: hashPlain(after[field]), value: before[field] });
    const others = Object.keys(after).filter((other) => other !== field);
    const victim = others[pick % Math.max(1, others.length)];
    if (victim !== undefined) this.#corrupted.set(victim, hashPlain(after[victim]));
  }

  /** Returns the durable fields that a restart reads, and the names of the unreadable ones. */
  recover(durable: Fields): { readonly fields: Fields; readonly lost: string[] } {
    const fields: Fields = {};
    const lost: string[] = [];
    for (const [field, value] of Object.entries(this.#unsynced ?? durable)) {
      const stale = this.#stale.get(field);
      if (this.#corrupted.get(field) === hashPlain(value)) lost.push(field);
      else if (stale !== undefined && stale.expectedHash === hashPlain(value)) fields[field] = stale.value;
      else fields[field] = value;
    }
    this.#corrupted.clear();
    this.#stale.clear();
    if (this.lostSyncs > 0) this.#unsynced = copyPlain(fields, "The durable state");
    return { fields, lost };
  }

  wipe(): void {
    this.#files.clear();
    this.#drop(this.#cache.length);
    this.#stale.clear();
    this.#corrupted.clear();
  }

  /** Loses the most recent unsynced writes, and may tear the one in progress. */
  crash(random: KeyedRandom, node: number, crash: number): void {
    const persisted = random.below(this.#cache.length + 1, streams.disk, node, crash, 0);
    const torn = this.#cache[persisted];
    for (const write of this.#cache.slice(0, persisted)) apply(this.#files, write);
    if (torn?.kind === "write" && random.below(2, streams.disk, node, crash, 1) === 1) {
      const pick = random.below(0x1000_0000, streams.disk, node, crash, 2);
      apply(this.#files, { ...torn, record: { ...torn.record, data: corrupt(torn.record.data, pick) } });
    }
    this.#drop(this.#cache.length);
  }

  append(file: string, data: DiskData): void {
    this.write(file, this.#length(file), data);
  }

  /** @throws RangeError if the index is past the end of the file. */
  write(file: string, index: number, data: DiskData): void {
    if (!Number.isInteger(index) || index < 0 || index > this.#length(file)) {
      throw new RangeError(`can't write record ${index} of "${file}", because its length is ${this.#length(file)}`);
    }
    if (this.full > 0) return;
    const record = { data: copyPlain(data, `A record of ${file}`), file, index };
    this.#cache.push({ kind: "write", file, index, record });
  }

  truncate(file: string, length: number): void {
    if (this.full === 0) this.#cache.push({ kind: "truncate", file, length });
  }

  /** Reads a file, including buffered writes. */
  read(file: string): readonly DiskRecord[] | undefined {
    const files = new Map([...this.#files].map(([name, records]) => [name, [...records]]));
    for (const write of this.#cache) apply(files, write);
    return files.get(file)?.map((record) => copyPlain(record, "A record"));
  }

  /** The number of writes so far, all of which a sync issued now would cover. */
  get written(): number {
    return this.#flushed + this.#cache.length;
  }

  /** Persists the first `written` writes, unless syncs are being lost. */
  sync(written: number): void {
    if (this.lostSyncs > 0) return;
    const writes = Math.max(0, written - this.#flushed);
    for (const write of this.#cache.slice(0, writes)) apply(this.#files, write);
    this.#drop(writes);
  }

  #drop(writes: number): void {
    this.#flushed += Math.min(writes, this.#cache.length);
    this.#cache = this.#cache.slice(writes);
  }

  #length(file: string): number {
    let length = this.#files.get(file)?.length ?? 0;
    for (const write of this.#cache) {
      if (write.file !== file) continue;
      length = write.kind === "truncate" ? Math.min(length, write.length) : Math.max(length, write.index + 1);
    }
    return length;
  }
}

function apply(files: Map<string, DiskRecord[]>, write: Write): void {
  const records = files.get(write.file) ?? [];
  files.set(write.file, records);
  if (write.kind === "truncate") records.length = Math.min(records.length, write.length);
  else records[write.index] = write.record;
}

/** Corrupts one number, character, or boolean in the data, chosen by `pick`. */
function corrupt(data: DiskData, pick: number): DiskData {
  if (typeof data === "number") return Number.isInteger(data) ? data ^ (1 << (pick % 20)) : -data;
  if (typeof data === "boolean") return !data;
  if (typeof data === "string") {
    const at = pick % Math.max(1, data.length);
    return `${data.slice(0, at)}${data.charAt(at) === "?" ? "!" : "?"}${data.slice(at + 1)}`;
  }
  const items = Object.entries(data ?? {});
  if (items.length === 0) return 0;
  const at = pick % items.length;
  const corruptEntry = ([key, item]: (typeof items)[number], index: number): (typeof items)[number] =>
    index === at ? [key, corrupt(item, Math.floor(pick / items.length))] : [key, item];
  const corrupted = items.map((item, index) => corruptEntry(item, index));
  return Array.isArray(data) ? corrupted.map(([, item]) => item) : Object.fromEntries(corrupted);
}

/**
 * Returns the result of a torn write. Each changed field has either its old or its new value, and an array that grew
 * keeps some of its new records.
 */
export function tear(before: Fields, after: Fields, pick: number): Fields {
  const result: Fields = {};
  let bits = pick;
  for (const [field, value] of Object.entries(after)) {
    const old = before[field];
    if (hashPlain(old) === hashPlain(value)) {
      result[field] = value;
      continue;
    }
    const grown = Array.isArray(value) && Array.isArray(old) && value.length > old.length;
    if (grown && hashPlain(value.slice(0, old.length)) === hashPlain(old)) {
      result[field] = value.slice(0, old.length + (bits % (value.length - old.length + 1)));
    } else {
      result[field] = bits % 2 === 0 ? old : value;
    }
    bits = Math.floor(bits / 2);
  }
  return result;
}
