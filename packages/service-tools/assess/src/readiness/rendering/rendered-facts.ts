/** Reads the output of Helm or Kustomize, or stands in for it if there's none. */
import { FileError } from "@fieldbook/kernel";
import type { FileLocation } from "@fieldbook/kernel";
import { toUnreadAlert } from "../alert-facts.ts";
import type { Fact } from "../fact.ts";
import { distances, settingKinds } from "../fact.ts";
import type { FileFacts } from "../facts.ts";
import { readFacts } from "../facts.ts";
import type { Rendering } from "./run-renderer.ts";

export interface RenderedFacts extends FileFacts {
  readonly isRendered: boolean;
}

/** A chart or a Kustomization. */
export interface Source {
  /** Its path as it should appear in locations. */
  readonly label: string;
  readonly command: "helm template" | "kustomize build";
  /** Returns the file that produced a line of the output. Default: the source itself. */
  readonly findFile?: (line: number) => string | undefined;
}

/** Nothing shows which services an unrendered source deploys, so it keeps all of them from passing on other files. */
function toUnrendered({ label, command }: Source, problem: string): RenderedFacts {
  const location = { path: label, line: 1 };
  const fix = `list rendered manifests instead, from ${command}`;
  const value = `${label} wasn't rendered; ${fix}`;
  const settings = [...settingKinds, "runbook" as const].map((kind): Fact => ({
    kind,
    service: "",
    appliesTo: () => true,
    value,
    location,
    distance: distances.name,
    mayBeUnmet: true,
    isUnrendered: true,
  }));
  const unreadRule = { ...toUnreadAlert(location), isUnrendered: true };
  return {
    isRendered: false,
    facts: [...settings, { ...unreadRule, value }, { ...unreadRule, kind: "objective" }],
    coveredKinds: new Set(),
    skipped: [{ path: label, reason: `wasn't rendered, because ${problem}; ${fix}` }],
  };
}

export function readRendering(rendering: Rendering, source: Source): RenderedFacts {
  if ("problem" in rendering) return toUnrendered(source, rendering.problem);
  let read: FileFacts;
  try {
    read = readFacts(rendering.text, source.label);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return toUnrendered(source, `line ${error.line} of its output is invalid (${error.problem})`);
  }
  // The user has no file with the output's line numbers. An object's facts still share one location, which identifies it.
  const locations = new Map<FileLocation, FileLocation>(
    read.facts.map(({ location }) => [location, { path: source.findFile?.(location.line) ?? source.label, line: 1 }]),
  );
  const facts = read.facts.map((fact) => ({ ...fact, location: locations.get(fact.location)! }));
  return { ...read, facts, isRendered: true };
}
