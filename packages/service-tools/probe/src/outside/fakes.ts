// The user's own stand-ins for outside services.
import type { Server } from "node:http";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { NoVerdict } from "../backend.ts";
import type { Row } from "../data/effects.ts";
import type { Plan } from "../types.ts";

/** `readState` returns the fake's own data, which is then compared in place of the calls that it accepts. */
export type Fake = Server & { readonly readState?: () => unknown };
export type Fakes = ReadonlyMap<string, () => Fake>;

/** Makes one row of each item in the state's lists, maps, and sets, and of each other value. */
export function readRows(host: string, fake: Fake): Row[] {
  const state = fake.readState!();
  if (typeof state !== "object" || state === null || state instanceof Promise)
    throw new NoVerdict(`--fake ${host}: readState() has to return an object, such as { charges }, without awaiting.`);
  const isCollection = (value: unknown): value is { values(): Iterable<unknown> } =>
    Array.isArray(value) || value instanceof Map || value instanceof Set;
  return Object.entries(isCollection(state) ? { items: state } : state).flatMap(([name, value]) =>
    (isCollection(value) ? [...value.values()] : [value]).map(
      // The copy keeps the fake's later changes out of this snapshot.
      (item: unknown): Row => [host, JSON.parse(JSON.stringify({ [name]: item })) as Row[1]],
    ),
  );
}

export async function loadFakes({ fakes, cwd }: Pick<Plan, "fakes" | "cwd">): Promise<Fakes> {
  const loaded = new Map<string, () => Fake>();
  for (const [host, file] of Object.entries(fakes)) {
    const exports = (await import(pathToFileURL(resolve(cwd, file)).href).catch((error: unknown) => {
      throw new NoVerdict(`--fake: ${file} can't be loaded: ${error instanceof Error ? error.message : String(error)}`);
    })) as Record<string, unknown>;
    const create = exports["createFake"] ?? exports["default"];
    if (typeof create !== "function")
      throw new NoVerdict(`--fake: ${file} has to export createFake(), which returns an http.Server.`);
    loaded.set(host, create as () => Fake);
  }
  return loaded;
}
