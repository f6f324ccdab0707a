import { suggestNames } from "@fieldbook/input";
import { writeFileAtomically } from "@fieldbook/processes/atomic-write";
import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { isMap, parseDocument } from "yaml";
import { ContentError } from "../content-error.ts";
import { assembleEdition } from "./assemble-edition.ts";
import type { AssembleEditionOptions } from "./assemble-edition.ts";
import { readBasedOn, setBasedOn } from "./based-on.ts";
import { openEditionDir } from "./edition-dir.ts";
import type { Override } from "./override.ts";
import { matchesPin } from "./pins.ts";

/** An override that has been pinned to the current base. */
export interface PinnedOverride {
  readonly override: Override;
  readonly before: string | undefined;
  readonly pin: string;
}

/**
 * Pins overrides to the current base: writes each pin to `edition.yaml` or the answer's file, preserving comments, and
 * saves the base's text under `base/`. Writes nothing if there's an error.
 *
 * @param only The IDs of the overrides to pin. Default: all.
 * @throws ContentError
 */
export function pinEdition(
  path: string,
  options: AssembleEditionOptions,
  only?: ReadonlySet<string>,
): readonly PinnedOverride[] {
  const book = assembleEdition(path, { ...options, isPinning: true });
  const dir = openEditionDir(path);
  const document = parseDocument(dir.read("edition.yaml"));
  const overrides = book.overrides.filter(
    ({ location, entry, file }) =>
      location.path === dir.resolvePath(file ?? "edition.yaml") && (entry ?? file) !== undefined,
  );
  for (const id of only ?? []) {
    if (overrides.some((override) => override.id === id)) continue;
    const ids = overrides.map((override) => override.id);
    const hint = ids.length === 0 ? "There are none." : suggestNames(id, ids);
    throw new ContentError({ path: dir.resolvePath("edition.yaml"), line: 1 }, `Unknown override "${id}".`, hint);
  }
  const pinned: PinnedOverride[] = [];
  const snapshots = new Map<string, string>();
  /** The new text, by file. */
  const edits = new Map<string, string>();
  for (const override of overrides) {
    const { entry, file, now: current, action, id, baseThen, pin } = override;
    if (action === "add" && current === undefined) continue;
    const before = entry === undefined ? pin : (document.getIn([...entry, "pin"]) as string | undefined);
    const isSelected = only === undefined || only.has(id);
    if (current === undefined || !isSelected) {
      if (pin !== undefined && baseThen !== undefined) snapshots.set(pin, baseThen);
      continue;
    }
    snapshots.set(current.hash, current.text);
    if (before === current.hash) continue;
    if (file !== undefined) edits.set(file, setBasedOn(dir.readToEdit(file), current.hash));
    if (entry !== undefined) {
      document.setIn([...entry, "pin"], current.hash);
      followBlock(document.getIn(entry), override);
    }
    pinned.push({ override, before, pin: current.hash });
  }
  if (pinned.some(({ override }) => override.entry !== undefined)) {
    const mark = dir.readToEdit("edition.yaml").startsWith("\uFEFF") ? "\uFEFF" : "";
    edits.set("edition.yaml", mark + document.toString({ lineWidth: 0 }));
  }
  mkdirSync(join(dir.path, "base"), { recursive: true });
  for (const [hash, text] of snapshots) writeFileAtomically(join(dir.path, "base", `${hash}.txt`), text);
  for (const [file, text] of edits) writeFileAtomically(join(dir.path, file), text);
  // A draft's entry isn't applied, but it will need its snapshot once it's published.
  const plan = document.toString();
  const answerPins = new Set(dir.listAnswers().map((file) => dir.has(file) && readBasedOn(dir.scan(file))));
  for (const old of dir.list("base")) {
    const hash = /^base\/(.+)\.txt$/.exec(old)?.[1];
    // Only a file that's named after its own hash is a snapshot.
    if (
      hash !== undefined &&
      !snapshots.has(hash) &&
      !plan.includes(hash) &&
      !answerPins.has(hash) &&
      dir.has(old) &&
      matchesPin(hash, dir.scan(old))
    )
      rmSync(join(dir.path, old));
  }
  return pinned;
}

/** Updates an entry whose target block has a new hash-based ID. */
function followBlock(entry: unknown, { target, id, now: current, movedTo }: Override): void {
  // The passage's links and files are relative to the page that the entry names. An entry for a merged-away answer
  // keeps its old ID too, or it would start to cover the whole merged page.
  if (movedTo !== undefined) return;
  if (target !== "block" || current?.id === undefined || !isMap(entry)) return;
  const [page = ""] = id.split("#");
  for (const action of ["replace", "before", "after", "hide"]) {
    if (entry.get(action) === id) entry.set(action, `${page}#${current.id}`);
  }
}
