import { listKeys } from "./storage.ts";

export function createMemoryStorage(initial: Readonly<Record<string, string>> = {}): Storage {
  const entries = new Map(Object.entries(initial));
  return {
    get length() {
      return entries.size;
    },
    key: (index) => [...entries.keys()][index] ?? null,
    getItem: (key) => entries.get(key) ?? null,
    setItem: (key, value) => void entries.set(key, value),
    removeItem: (key) => void entries.delete(key),
    clear: () => entries.clear(),
  };
}

export const readAll = (storage: Storage): Record<string, string> =>
  Object.fromEntries(listKeys(storage).map((key) => [key, storage.getItem(key)!]));
