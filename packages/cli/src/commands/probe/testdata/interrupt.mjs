// Preloaded into the command, to press Ctrl-C as soon as it prints a finding.
const write = process.stderr.write.bind(process.stderr);

process.stderr.write = (/** @type {string} */ text) => {
  if (text.startsWith("Found: ")) process.emit("SIGINT", "SIGINT");
  return write(text);
};
