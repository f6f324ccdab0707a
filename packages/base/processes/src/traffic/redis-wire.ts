/** Moves the complete commands in `text` to `commands`, and returns the rest. */
export function splitCommands(text: string, commands: string[][]): string {
  for (let start = 0; ;) {
    let end = text.indexOf("\r\n", start);
    if (end < 0) return text.slice(start);
    const command: string[] = text[start] === "*" ? [] : (text.slice(start, end).match(/\S+/g) ?? []);
    for (let count = text[start] === "*" ? Number(text.slice(start + 1, end)) : 0; count > 0; count--) {
      const header = text.indexOf("\r\n", end + 2);
      end = header + 2 + Number(text.slice(end + 3, header));
      if (header < 0 || end + 2 > text.length) return text.slice(start);
      command.push(text.slice(header + 2, end));
    }
    if (command.length > 0) commands.push(command);
    start = end + 2;
  }
}
