import { existsSync } from "node:fs";
import type { System } from "@fieldbook/engine";
import { findSystem } from "@fieldbook/systems";
import { importFile, LoadError } from "./import-file.ts";

/** Whether a system name is a file path rather than an ID. */
export const isFile = (name: string): boolean => /[./\\]/.test(name);

/**
 * Loads a system by ID ("raft") or path ("./my-system.ts"). If the file exports several, use "./my-system.ts#mySystem".
 *
 * @param fresh Whether to load a new module instance that shares no variables with the cached one.
 * @throws UnknownSystemError for an unknown ID.
 * @throws LoadError if the file is missing, unreadable, or doesn't export the system.
 */
export async function loadSystem(name: string, { fresh = false } = {}): Promise<System> {
  if (!isFile(name)) return findSystem(name);
  const [path = "", exportName] = name.split("#");
  if (!existsSync(path)) throw new LoadError(`No such file: ${path}. Pass the path of a file that exports a system.`);
  const module = await importFile(path, fresh ? "?fresh" : "");
  const candidates = Object.entries(module).filter(([, item]) => isSystem(item));
  const names = candidates.map(([id]) => id).join(", ");
  if (candidates.length === 0) {
    throw new LoadError(`${path} exports no system. Export one: export const mySystem = defineSystem({ … });`);
  }
  if (exportName === undefined && candidates.length > 1) {
    throw new LoadError(`${path} exports several systems: ${names}. Name one: ${path}#${candidates[0]![0]}`);
  }
  const system = exportName === undefined ? candidates[0]![1] : module[exportName];
  if (!isSystem(system)) throw new LoadError(`${path} exports no system "${exportName!}"; it exports ${names}.`);
  return system;
}

function isSystem(item: unknown): item is System {
  if (typeof item !== "object" || item === null) return false;
  const { id, plan, run } = item as Partial<System>;
  return typeof id === "string" && typeof plan === "function" && typeof run === "function";
}
