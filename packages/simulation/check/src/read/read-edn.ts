import { EdnReader } from "./edn.ts";
import type { Value } from "../history.ts";
import type { HistoryEvent } from "./event.ts";

/** Reads operation maps, either in one vector or at the top level, and emits each one as it's parsed. */
export function readEdn(text: string, emit: (event: HistoryEvent) => void): void {
  const reader = new EdnReader(text);
  if (!reader.skip()) return;
  const opener = reader.peek();
  const start = reader.offset;
  const inVector = opener === "[" || opener === "(";
  const closer = opener === "[" ? "]" : ")";
  if (inVector) reader.step();
  for (;;) {
    if (!reader.skip()) {
      if (!inVector) return;
      throw reader.error(`"${opener}" is never closed. The file may be truncated. Remove the incomplete part`, start);
    }
    if (inVector && reader.peek() === closer) break;
    emit(readMap(reader));
  }
  reader.step();
  if (reader.skip())
    throw reader.error("unexpected text after the vector of operations. A history must be a single vector");
}

function readMap(reader: EdnReader): HistoryEvent {
  const offset = reader.offset;
  if (reader.peek() !== "{") {
    throw reader.error(`expected an operation, such as {:process 0, :type :invoke, :f :read, :value nil}`);
  }
  reader.step();
  // A history has millions of events, so assign the fields directly instead of building a map.
  const event: Writable = {
    offset,
    process: undefined,
    index: undefined,
    type: undefined,
    f: undefined,
    key: undefined,
    value: undefined,
    time: undefined,
    differed: undefined,
    extra: undefined,
  };
  for (;;) {
    if (!reader.skip()) {
      throw reader.error("the file ends inside this operation. It may be truncated. Remove the operation", offset);
    }
    if (reader.peek() === "}") break;
    const key = reader.readForm();
    if (reader.skip() && reader.peek() === "}") throw reader.error("a map has a key without a value");
    put(event, key, reader.read());
  }
  reader.step();
  return event;
}

type Writable = { -readonly [Field in Exclude<keyof HistoryEvent, "extra">]: HistoryEvent[Field] } & {
  extra: Map<string, Value> | undefined;
};

function put(event: Writable, key: Value, value: Value): void {
  switch (key) {
    case ":process":
      event.process = value;
      break;
    case ":index":
      event.index = value;
      break;
    case ":type":
      event.type = value;
      break;
    case ":f":
      event.f = value;
      break;
    case ":key":
      event.key = value;
      break;
    case ":value":
      event.value = value;
      break;
    case ":time":
      event.time = value;
      break;
    case ":differed":
      event.differed = value;
      break;
    default:
      (event.extra ??= new Map()).set(String(key).replace(/^:/, "").toLowerCase(), value);
  }
}
