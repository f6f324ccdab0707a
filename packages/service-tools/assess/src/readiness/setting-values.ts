/** Reads the values of settings the way Kubernetes and Compose do. */
import { asText } from "../input/yaml-documents.ts";

/** Returns a value as text. A Compose variable with a default, such as `${MEM:-1g}`, counts as that default. */
export function readWithDefaults(value: unknown): string {
  const text = typeof value === "number" || typeof value === "boolean" ? String(value) : asText(value);
  const expanded = text.replaceAll(/\$\{\w+:?-([^${}]*)\}/g, "$1");
  // A default can contain another variable.
  return expanded === text ? text.trim() : readWithDefaults(expanded);
}

/** No container can start with less. A smaller limit either has the wrong unit or is zero, which means unlimited. */
const minLimitBytes = 2 ** 20;

const quantityUnits: Readonly<Record<string, number>> = {
  n: 1e-9,
  u: 1e-6,
  m: 1e-3,
  "": 1,
  ...Object.fromEntries(["k", "M", "G", "T", "P", "E"].map((unit, index) => [unit, 1_000 ** (index + 1)])),
  ...Object.fromEntries(["Ki", "Mi", "Gi", "Ti", "Pi", "Ei"].map((unit, index) => [unit, 1_024 ** (index + 1)])),
};

/** @param getFactor Returns a unit's size in bytes, or undefined if there's no such unit. */
function isUsableLimit(value: unknown, getFactor: (unit: string) => number | undefined): boolean {
  const text = readWithDefaults(value);
  const [, amount, unit] = /^([-+]?[\d.]+(?:e[-+]?\d+)?)([a-z ]*)$/i.exec(text) ?? [];
  // Anything else is a placeholder that gets its value at deploy time.
  return unit === undefined ? text !== "" : Number(amount) * (getFactor(unit) ?? 0) >= minLimitBytes;
}

/** Whether a value works as a memory limit in Kubernetes, where `512m` is half a byte and `512MB` is invalid. */
export const isKubernetesLimit = (value: unknown): boolean => isUsableLimit(value, (unit) => quantityUnits[unit]);

/** Whether a value works as a memory limit in Compose, where `512m` and `512MB` are both mebibytes. */
export const isComposeLimit = (value: unknown): boolean =>
  isUsableLimit(value, (unit) => {
    const prefix = /^ ?([kmgtp]?)i?b?$/.exec(unit.toLowerCase())?.[1];
    return prefix === undefined ? undefined : 1_024 ** ["", "k", "m", "g", "t", "p"].indexOf(prefix);
  });
