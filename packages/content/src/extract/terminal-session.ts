/** Recognizes a code block that shows a terminal session, whose commands a rehearsal can run. */
export const sessionLanguages: ReadonlySet<string> = new Set([
  "console",
  "terminal",
  "shell-session",
  "sh-session",
  "shellsession",
]);

export const promptPattern = /^\s*\$(?:\s+|$)/u;

export const isSession = ({ language, code }: { readonly language: string; readonly code: string }): boolean =>
  (language === "" || sessionLanguages.has(language)) && code.split("\n").some((line) => promptPattern.test(line));
