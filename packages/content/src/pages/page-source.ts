import type { Nodes, RootContent } from "mdast";
import { ContentError } from "../content-error.ts";
import type { HtmlElement } from "../parse/markdown.ts";
import type { SourceLocation } from "../content-error.ts";
import { reuse } from "../reuse.ts";
import { Advisory } from "./advisory.ts";

interface WarningGroup {
  readonly key: string;
  readonly problem: string;
  readonly locations: readonly SourceLocation[];
}

const groups = new WeakMap<ContentError, WarningGroup>();

const maxWarningsPerGroup = 3;

/** Names the other places that share a warning. */
export function describeRest(places: readonly string[]): string {
  const more = places.length > 5 ? `, and ${places.length - 5} more` : "";
  return places.length === 0 ? "" : ` The same goes for ${places.slice(0, 5).join(", ")}${more}.`;
}

/** A recorded call to one of the warning methods, which `reuse` can replay. */
type WarningCall =
  | readonly ["warn" | "advise", [line: number, problem: string, hint: string]]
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

  advise(line: number, problem: string, hint: string): void {
    this.#calls.push(["advise", [line, problem, hint]]);
    this.#warnings.push(new Advisory({ path: this.path, line }, problem, hint));
  }

  /** Reports a problem that a whole collection can have, once per page. After a few pages, one warning covers the rest. */
  warnGrouped(line: number, problem: string, hint: string, { key = problem, isAdvisory = false } = {}): void {
    this.#calls.push(["warnGrouped", [line, problem, hint, { key, isAdvisory }]]);
    const earlier = this.#warnings.filter(
      (warning) => groups.get(warning)?.key === key && warning instanceof Advisory === isAdvisory,
    );
    const last = earlier.length === 0 ? undefined : groups.get(earlier.at(-1)!);
    if (last?.locations.at(-1)?.path === this.path) return;
    const shared = earlier.length < maxWarningsPerGroup ? undefined : last;
    const locations = [...(shared?.locations ?? []), { path: this.path, line }];
    const group = { key, problem: shared?.problem ?? problem, locations };
    const rest = describeRest(locations.slice(1).map((other) => `${other.path}:${other.line}`));
    const warning = new (isAdvisory ? Advisory : ContentError)(locations[0]!, group.problem + rest, hint);
    groups.set(warning, group);
    if (shared === undefined) this.#warnings.push(warning);
    else this.#warnings[this.#warnings.indexOf(earlier.at(-1)!)] = warning;
  }

  /** Returns the lines that already have their own warning. */
  listWarnedLines(): Set<number> {
    return new Set(
      this.#warnings.filter((warning) => warning.path === this.path && !groups.has(warning)).map(({ line }) => line),
    );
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
      else this[method](...args);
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
