import type { Nodes, RootContent } from "mdast";
import { ContentError } from "../content-error.ts";
import type { HtmlElement } from "../parse/markdown.ts";
import { reuse } from "../reuse.ts";
import { indexWarnings } from "./warning-index.ts";

const maxWarningsPerGroup = 3;
const maxNamedPlaces = 5;

/** Names the other places that share a warning. */
export function describeRest(places: readonly string[], count = places.length): string {
  const more = count > maxNamedPlaces ? `, and ${count - maxNamedPlaces} more` : "";
  return count === 0 ? "" : ` The same goes for ${places.slice(0, maxNamedPlaces).join(", ")}${more}.`;
}

/** A recorded call to one of the warning methods, which `reuse` can replay. */
type WarningCall =
  | readonly ["warn", [line: number, problem: string, hint: string]]
  | readonly ["warnGrouped", Parameters<PageSource["warnGrouped"]>];

/** The page that's being read, and the problems found in it so far. */
export class PageSource {
  /** The path in the edition, such as "pages/runbooks/failover.md". */
  readonly file: string;
  /** The path for messages. */
  readonly path: string;
  readonly #warnings: ContentError[];
  readonly #calls: WarningCall[] = [];

  /** @param warnings The edition's list, which this adds to. */
  constructor(file: string, path: string, warnings: ContentError[]) {
    this.file = file;
    this.path = path;
    this.#warnings = warnings;
  }

  warn(at: Nodes | number, problem: string, hint: string): void {
    const line = typeof at === "number" ? at : (at.position?.start.line ?? 1);
    this.#calls.push(["warn", [line, problem, hint]]);
    this.#warnings.push(new ContentError({ path: this.path, line }, problem, hint));
  }

  /** Reports a problem that a whole collection can have, once per page. After a few pages, one warning covers the rest. */
  warnGrouped(line: number, problem: string, hint: string, key = problem): void {
    this.#calls.push(["warnGrouped", [line, problem, hint, key]]);
    const { groups, grouped } = indexWarnings(this.#warnings);
    const last = groups.get(key);
    if (last?.lastPath === this.path) return;
    const { path } = this;
    const fresh = { problem, first: { path, line }, others: [], otherCount: 0, position: this.#warnings.length };
    const group =
      last === undefined || last.warningCount < maxWarningsPerGroup
        ? { ...fresh, warningCount: (last?.warningCount ?? 0) + 1 }
        : {
            ...last,
            others: [...last.others, `${path}:${line}`].slice(0, maxNamedPlaces),
            otherCount: last.otherCount + 1,
          };
    groups.set(key, { ...group, lastPath: path });
    const text = group.problem + describeRest(group.others, group.otherCount);
    const warning = new ContentError(group.first, text, hint);
    grouped.add(warning);
    this.#warnings[group.position] = warning;
  }

  /** Returns the lines that already have their own warning. */
  listWarnedLines(): Set<number> {
    return new Set(indexWarnings(this.#warnings).lines.get(this.path));
  }

  /** Runs a step, or returns its stored result and replays its warnings. Warnings from `attempt` aren't recorded. */
  reuse<Result>(inputs: readonly unknown[], step: () => Result): Result {
    const start = this.#calls.length;
    const { result, calls } = reuse("pages", [...inputs, this.path, this.listWarnedLines()], () => ({
      result: step(),
      calls: this.#calls.slice(start),
    }));
    // If the step ran just now, it has already added its warnings.
    if (this.#calls.length > start) return result;
    for (const [method, args] of calls) {
      if (method === "warnGrouped") this.warnGrouped(...args);
      else this.warn(...args);
    }
    return result;
  }

  /** Runs a step. If the page's text makes it fail, this records a warning and returns `undefined`. */
  attempt<Result>(step: () => Result): Result | undefined {
    try {
      return step();
    } catch (error) {
      if (!(error instanceof ContentError)) throw error;
      this.#warnings.push(error);
      return undefined;
    }
  }
}

/** Creates a node for an HTML element that Markdown has no syntax for. */
export const htmlElement = (
  tagName: string,
  properties: HtmlElement["properties"],
  children: readonly RootContent[],
): HtmlElement => ({ type: "htmlElement", tagName, properties, children: [...children] });

/** Replaces each node below `parent` with the result of `convert`, children first. */
export function rewriteNodes(
  parent: Nodes,
  convert: (node: RootContent, parent: Nodes) => readonly RootContent[],
): void {
  if (!("children" in parent)) return;
  (parent as { children: RootContent[] }).children = (parent.children as RootContent[]).flatMap((node) => {
    rewriteNodes(node, convert);
    return convert(node, parent);
  });
}
