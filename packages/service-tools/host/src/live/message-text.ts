/**
 * Serializes a message. Engine messages may contain Maps and Sets, which are encoded as `{ "#map": [[key, value]] }`
 * and `{ "#set": [value] }`.
 */
export const serializeMessage = (value: unknown): string =>
  JSON.stringify(value, (_name, item: unknown) => {
    if (item instanceof Map) return { "#map": [...item] };
    return item instanceof Set ? { "#set": [...item] } : item;
  });

/** @throws SyntaxError if the text isn't JSON. */
export const deserializeMessage = (text: string): unknown =>
  JSON.parse(text, (_name, item: unknown) => {
    if (item === null || typeof item !== "object") return item;
    if ("#map" in item) return new Map(item["#map"] as readonly (readonly [unknown, unknown])[]);
    return "#set" in item ? new Set(item["#set"] as readonly unknown[]) : item;
  });
