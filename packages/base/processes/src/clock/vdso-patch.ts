/** The writes that make an x64 vDSO return a stored time. Offsets are relative to the start of the vDSO. */
export interface VdsoPatch {
  /** Where the times are stored. */
  readonly timesAt: number;
  readonly writes: readonly (readonly [offset: number, code: Buffer])[];
}

/** Three pairs of 64-bit integers: wall clock (s, ns), monotonic clock (s, ns), and wall clock (s, µs). */
export const timesSize = 48;

/** clock_gettime(edi, rsi): serves the clocks we control from the times at byte 64, and asks the kernel for the rest. */
const clockGetTime = Buffer.from(
  "83ff07772fb8f30000000fa3f87325488d152a00000085ff740983ff0574044883c210488b02488906488b4208488946" +
    "0831c0c3b8e40000000f05c3" +
    "90909090",
  "hex",
);

/** gettimeofday(rdi) and time(rdi), each with the offset of its time. The address at byte 3 is filled in later. */
const otherFunctions = [
  ["__vdso_gettimeofday", Buffer.from("488d15000000004885ff740e488b02488907488b42084889470831c0c3", "hex"), 32],
  ["__vdso_time", Buffer.from("488b05000000004885ff7403488907c3", "hex"), 0],
] as const;

const jumpSize = 5;

/** Room for all three functions and the times. */
const spareSize = 160;

/**
 * Plans the patch for a vDSO image. Each function is overwritten in place if the new code fits. Some kernels export
 * only a jump to the real function, and then the new code goes in the zero padding at the end of the image.
 *
 * @returns `undefined` if there's no room.
 */
export function planVdsoPatch(image: Buffer): VdsoPatch | undefined {
  const symbols = readSymbols(image);
  const writes: (readonly [number, Buffer])[] = [];
  let spare = image.length - spareSize;
  const hasSpare = image.subarray(spare).every((byte) => byte === 0);
  const allocate = (symbol: ElfSymbol, size: number): number | undefined => {
    if (symbol.size >= size) return symbol.at;
    if (!hasSpare || symbol.size < jumpSize) return undefined;
    const jump = Buffer.from([0xe9, 0, 0, 0, 0]);
    jump.writeInt32LE(spare - (symbol.at + jumpSize), 1);
    writes.push([symbol.at, jump]);
    spare += size;
    return spare - size;
  };
  const main = symbols.get("__vdso_clock_gettime");
  const mainAt = main && allocate(main, clockGetTime.length + timesSize);
  if (mainAt === undefined) return undefined;
  const timesAt = mainAt + clockGetTime.length;
  writes.push([mainAt, clockGetTime]);
  for (const [name, template, offset] of otherFunctions) {
    const symbol = symbols.get(name);
    if (symbol === undefined) continue;
    const at = allocate(symbol, template.length);
    if (at === undefined) return undefined;
    const code = Buffer.from(template);
    code.writeInt32LE(timesAt + offset - (at + 7), 3);
    writes.push([at, code]);
  }
  return { timesAt, writes };
}

interface ElfSymbol {
  readonly at: number;
  readonly size: number;
  /** The offset of the symbol's entry in the symbol table. */
  readonly entry: number;
}

/** Reads an ELF image's dynamic symbols. */
export function readSymbols(image: Buffer): ReadonlyMap<string, ElfSymbol> {
  const readWord = (offset: number): number => Number(image.readBigUInt64LE(offset));
  const headers = Array.from({ length: image.readUInt16LE(56) }, (_, index) => readWord(32) + 56 * index);
  const dynamic = headers.find((offset) => image.readUInt32LE(offset) === 2)!;
  const tags = new Map<number, number>();
  for (let offset = readWord(dynamic + 8); readWord(offset) !== 0; offset += 16)
    tags.set(readWord(offset), readWord(offset + 8));
  const strings = tags.get(5)!;
  const table = tags.get(6)!;
  const symbols = new Map<string, ElfSymbol>();
  // The string table directly follows the symbol table.
  for (let entry = table; entry < strings; entry += 24) {
    const nameAt = strings + image.readUInt32LE(entry);
    const name = image.toString("latin1", nameAt, image.indexOf(0, nameAt));
    symbols.set(name, { at: readWord(entry + 8), size: readWord(entry + 16), entry });
  }
  return symbols;
}
