import { quoteForShell } from "@fieldbook/kernel/internal";

/** Returns a command that writes a file, whatever its text contains. */
export const writeFile = (path: string, text: string): string =>
  `printf %s ${quoteForShell(text)} > ${quoteForShell(path)}`;
