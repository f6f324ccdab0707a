/** Matches the IDs of tagged elements. Chromium's numbers differ between runs, and so can their order. */
const nodeIdPattern = /\(node\d{8}\)/g;

/** Matches the PDF's ID tree, which Chromium writes as one list with its first and last ID as limits. */
const idTreePattern = /\/Limits \[\(node\d{8}\) \(node\d{8}\)\]\n\/Names \[([^\]]+)\]/;

function sortIdTree(names: string): string {
  const entries = names.split(/ (?=\(node)/).toSorted();
  const ids = entries.map((entry) => entry.split(" ")[0]!);
  return `/Limits [${ids[0]!} ${ids.at(-1)!}]\n/Names [${entries.join(" ")}]`;
}

/** Renumbers a PDF's element IDs in order of appearance. The length stays the same, which preserves byte offsets. */
export function renumberNodes(pdf: string): string {
  const ids = [...new Set(pdf.match(nodeIdPattern))];
  const newIds = new Map(ids.map((id, index) => [id, `(node${String(index).padStart(8, "0")})`]));
  // The PDF format requires the ID tree to be sorted.
  return pdf
    .replaceAll(nodeIdPattern, (id) => newIds.get(id)!)
    .replace(idTreePattern, (_, names: string) => sortIdTree(names));
}
