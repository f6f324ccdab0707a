/** A record's contents: any JSON value. */
export type DiskData = null | boolean | number | string | readonly DiskData[] | { readonly [field: string]: DiskData };

/** The result of a read or sync. */
export interface DiskResult {
  /** False when the disk is full or the file doesn't exist. */
  readonly ok: boolean;
  /** The records in order for a read. Empty for a sync. */
  readonly records: readonly DiskRecord[];
}

/** A record as read from disk. */
export interface DiskRecord {
  /** The stored data. If the record is corrupt, this differs from what was written. */
  readonly data: DiskData;
  /** The intended location, from the record's header. Use it to detect misdirected writes. */
  readonly file: string;
  readonly index: number;
}

/**
 * A disk with named files, each a sequence of records. Writes are buffered and only become durable when a later `fsync`
 * completes. A crash may lose any buffered write. Results are delivered to `definition.disk[continuation]`.
 */
export interface Disk {
  append(file: string, data: DiskData): void;
  /** Overwrites record `index`, or appends if `index` is the file's length. */
  write(file: string, index: number, data: DiskData): void;
  /** Truncates the file to `length` records. */
  truncate(file: string, length: number): void;
  read(file: string, continuation: string, data?: number): void;
  fsync(continuation: string, data?: number): void;
}
