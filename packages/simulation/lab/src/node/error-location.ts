/** Whether a path is outside this project. */
export const isUserFile = (path: string): boolean => !/\/(packages|node_modules)\//.test(path);

const parseStackLocations = ({ stack = "" }: Error): readonly string[] =>
  [...stack.matchAll(/(?:^|file:\/\/)(\/[^\n()]+?:\d+)/gm)].map(([, location]) => location!);

/** Whether an error was thrown in user code, rather than in Fieldbook code that it called. */
export function isFromUserCode(error: unknown): error is Error {
  const [first] = error instanceof Error ? parseStackLocations(error) : [];
  return first !== undefined && isUserFile(first);
}

/** Returns the first stack location in user code, such as " (…/tickets.ts:12)", or "". */
export function placeOf(error: unknown): string {
  if (!(error instanceof Error)) return "";
  // An error's cause is closer to the bug.
  const inner = placeOf(error.cause);
  if (inner !== "") return inner;
  const location = parseStackLocations(error).find(isUserFile);
  return location === undefined ? "" : ` (${location})`;
}
