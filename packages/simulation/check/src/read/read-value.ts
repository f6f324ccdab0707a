import { HistoryError } from "../history-error.ts";
import type { Value } from "../history.ts";
import { EdnReader } from "./edn.ts";
import { JsonReader } from "./json.ts";

/** Parses one JSON or EDN value, such as `0`, `"abc"`, `[1 2]`, `{"a": 10}`, or `nil`. */
export function readValue(text: string): Value {
  for (const reader of [new JsonReader(text), new EdnReader(text)]) {
    try {
      const value = reader.read();
      if (!reader.skip()) return value;
    } catch (error) {
      if (!(error instanceof HistoryError)) throw error;
    }
  }
  throw new HistoryError(`"${text}" isn't a value. Use a number, a string in double quotes, a list, or a map`);
}
