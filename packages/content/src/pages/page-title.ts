import { posix } from "node:path";

/** Turns a file or directory name into a title: "on-call_guide" becomes "On call guide". */
export const toTitle = (path: string): string =>
  posix
    .basename(path)
    .replaceAll(/(?<!\d)-|-(?!\d)|_/g, " ")
    .replace(/^./, (letter) => letter.toUpperCase());
