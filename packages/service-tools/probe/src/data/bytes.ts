import { isUtf8 } from "node:buffer";

/** Reads a string with one character per byte as UTF-8. Binary data gets escapes instead, so that no byte is lost. */
export function decodeBytes(latin1: string): string {
  const bytes = Buffer.from(latin1, "latin1");
  if (isUtf8(bytes)) return bytes.toString();
  return latin1.replaceAll(/[\\\u0080-\u00FF]/g, (char) => `\\x${char.codePointAt(0)!.toString(16)}`);
}
