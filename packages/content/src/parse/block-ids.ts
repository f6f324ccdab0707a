/** Converts heading text to a URL slug: "Limits & bounds" becomes "limits-bounds". */
export function slugify(text: string): string {
  const slug = text
    .normalize("NFKD")
    .replace(/\p{M}/gu, "")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-|-$/g, "");
  return slug === "" ? "section" : slug;
}

/** Allocates unique IDs within a page. The first duplicate gets the suffix `-2`. */
export class BlockIds {
  readonly #taken = new Set<string>();

  take(preferred: string): string {
    let id = preferred;
    for (let count = 2; this.#taken.has(id); count += 1) id = `${preferred}-${count}`;
    this.#taken.add(id);
    return id;
  }
}

/** Allocates a manual's heading IDs as GitHub does, so the same link works in the repository and on the site. */
export function createManualIds(): (heading: string) => string {
  const counts = new Map<string, number>();
  return (heading) => {
    const base = heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N} _-]/gu, "")
      .replaceAll(" ", "-");
    const count = counts.get(base) ?? 0;
    counts.set(base, count + 1);
    return count === 0 ? base : `${base}-${count}`;
  };
}
