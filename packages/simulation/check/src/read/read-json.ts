import type { Value } from "../history.ts";
import { showValue } from "../value.ts";
import type { HistoryEvent, OperationRecord } from "./event.ts";
import { isEtcdRequest, readEtcd } from "./etcd.ts";
import { JsonReader } from "./json.ts";
import { parseCompletion, parseInvocation, listUnknownFields } from "./porcupine.ts";
import type { Completion, Invocation } from "./porcupine.ts";
import { toRecordFields } from "./record-fields.ts";
import type { RecordFields } from "./record-fields.ts";

/** Receives the records in a JSON or CSV history. */
export interface JsonSink {
  /** The model's name. */
  readonly model: string | undefined;
  event(event: HistoryEvent): void;
  operation(operation: OperationRecord): void;
  /** Records something that was skipped, such as "reads of a past revision". */
  skip(description: string): void;
  /** Records the name of a field that wasn't read. */
  ignore?(field: string): void;
  /** Each client's latest operation name, for completions that don't repeat it. */
  readonly invoked: Map<Value | undefined, Value | undefined>;
  /** True if Porcupine's records have no client IDs. */
  readonly hasNoClientIds?: boolean | undefined;
}

/** An object's fields, with lowercase names and no colons. */
export type Fields = ReadonlyMap<string, Value>;

/**
 * Reads objects, either in one array or at the top level, and emits each one as it's parsed. An object with a "called"
 * field is a whole operation, and any other is an event.
 */
export function readJson(text: string, sink: JsonSink): void {
  const reader = new JsonReader(text);
  if (!reader.skip()) return;
  if (reader.peek() !== "[") {
    while (reader.skip()) readObject(reader, sink);
    return;
  }
  reader.items(() => readObject(reader, sink));
  if (reader.skip())
    throw reader.error("unexpected text after the array of operations. A history must be a single array");
}

/** The fields in which a top-level object may hold the history. */
const wrapperFields = new Set(["ops", "operations", "history", "events", "records"]);

/** The accepted names for each field that has several. */
const aliases = {
  process: ["process", "client", "clientid", "client_id"],
  f: ["f", "op", "operation"],
  called: ["called", "call", "start"],
  returned: ["returned", "return", "end"],
};

const sharedFields = [...aliases.process, ...aliases.f, "key", "value"];
const eventFields = new Set([...sharedFields, "index", "type", "time", "differed"]);
const operationFields = new Set([
  ...sharedFields,
  ...aliases.called,
  ...aliases.returned,
  "input",
  "output",
  "outcome",
]);
const porcupineFields = new Set(["clientid", "input", "output", "call", "return", "kind", "value", "id"]);

function collectUnknownFields(fields: Fields, knownNames: ReadonlySet<string>): Fields | undefined {
  let others: Map<string, Value> | undefined;
  for (const [name, value] of fields) if (!knownNames.has(name)) (others ??= new Map()).set(name, value);
  return others;
}

function describeMissingFields(fields: Fields): string {
  return (
    `this record has the fields ${[...fields.keys()].slice(0, 12).join(", ")}. An event needs process, type, f, and value. ` +
    "A whole operation needs process, f, called, returned, input, and output. Rename the fields, and put the records " +
    "in one array or on separate lines"
  );
}

function readObject(reader: JsonReader, sink: JsonSink): void {
  const { offset } = reader;
  if (reader.peek() !== "{") {
    throw reader.error('expected an operation, such as {"process": 0, "type": "invoke", "f": "read", "value": null}');
  }
  const fields = new Map<string, Value>();
  let isWrapper = false;
  reader.entries((key) => {
    // A keyword that was serialized as a string still has its colon.
    const name = key.replace(/^:/, "").toLowerCase();
    const isList = wrapperFields.has(name) && reader.skip() && reader.peek() === "[";
    if (isList && !aliases.process.some((alias) => fields.has(alias))) {
      isWrapper = true;
      reader.items(() => readObject(reader, sink));
    } else fields.set(name, reader.read());
  });
  if (isWrapper) {
    for (const name of fields.keys()) sink.ignore?.(name);
    return;
  }
  const problem = emitRecord(fields, offset, sink);
  if (problem !== undefined) throw reader.error(problem, offset);
}

/** Emits a record as an event or a whole operation. Returns the problem if it's invalid. */
export function emitRecord(fields: Fields, offset: number, sink: JsonSink): string | undefined {
  if (fields.has("clientid") && (fields.has("input") || fields.has("kind"))) return emitPorcupine(fields, offset, sink);
  const findField = (names: readonly string[]): Value | undefined =>
    fields.get(names.find((name) => fields.has(name)) ?? "");
  const event = {
    offset,
    process: findField(aliases.process),
    f: findField(aliases.f),
    key: fields.get("key"),
    value: fields.get("value"),
  };
  const called = findField(aliases.called);
  if (called === undefined || fields.has("type")) {
    const extra = collectUnknownFields(fields, eventFields);
    if (extra !== undefined && !fields.has("type")) return describeMissingFields(fields);
    const { index, type, time, differed } = Object.fromEntries(fields);
    sink.event({ ...event, index, type, time, differed, extra });
    return undefined;
  }
  const returned = findField(aliases.returned);
  const { input, output, outcome } = Object.fromEntries(fields);
  sink.operation({
    ...event,
    input,
    output,
    called,
    returned,
    outcome,
    extra: collectUnknownFields(fields, operationFields),
  });
  return undefined;
}

/** Emits one of Porcupine's operations or events, as serialized by Go's encoding/json. */
function emitPorcupine(fields: Fields, offset: number, sink: JsonSink): string | undefined {
  const process = getClient(fields, offset, sink);
  const isOperation = fields.has("input");
  const isCall = !isOperation && (fields.get("kind") === false || fields.get("kind") === 0);
  const input = isOperation ? fields.get("input") : fields.get("value");
  const request = isOperation ? toRecordFields(input) : undefined;
  if (request !== undefined && isEtcdRequest(request)) return emitEtcd(request, fields, offset, sink);
  const invoked = isOperation || isCall ? parseInvocation(input, sink.model) : undefined;
  const unknown = [
    ...(collectUnknownFields(fields, porcupineFields) ?? []),
    ...(isOperation || isCall ? listUnknownFields(input, "input") : []),
  ];
  const extra = unknown.length === 0 ? undefined : new Map(unknown);
  const output = isCall ? undefined : fields.get(isOperation ? "output" : "value");
  for (const [name] of listUnknownFields(output, "output")) sink.ignore?.(name);
  if (invoked === undefined && (isOperation || isCall)) {
    const expected = 'an object with the fields op, key, and value, such as {"op": "put", "key": "a", "value": "1"}';
    return `a Porcupine operation's input must be ${expected}; got ${showValue(input ?? null)}`;
  }
  const event = { offset, process, index: undefined, extra };
  if (isCall) {
    sink.invoked.set(process, invoked?.f);
    sink.event({ ...event, ...invoked!, type: "invoke" });
  } else if (!isOperation) {
    const result = parseCompletion(fields.get("value"), sink.invoked.get(process));
    const type = result.outcome === "open" ? "info" : (result.outcome ?? "ok");
    sink.event({ ...event, f: undefined, key: undefined, value: result.value, type });
  } else emitOperation({ ...invoked!, extra }, parseCompletion(fields.get("output"), invoked!.f), fields, offset, sink);
  return undefined;
}

/** Without client IDs, a completion is matched to its call by `Id`. */
const getClient = (fields: Fields, offset: number, { hasNoClientIds }: JsonSink): Value | undefined =>
  hasNoClientIds === true ? `call ${showValue(fields.get("id") ?? offset)}` : fields.get("clientid");

function emitOperation(
  invoked: Invocation & Pick<OperationRecord, "extra">,
  result: Completion,
  fields: Fields,
  offset: number,
  sink: JsonSink,
): void {
  sink.operation({
    offset,
    process: getClient(fields, offset, sink),
    f: invoked.f,
    key: invoked.key,
    value: undefined,
    input: invoked.value,
    output: result.value,
    called: fields.get("call"),
    returned: fields.get("return"),
    outcome: result.outcome,
    extra: invoked.extra,
  });
}

function emitEtcd(request: RecordFields, fields: Fields, offset: number, sink: JsonSink): string | undefined {
  const parsed = readEtcd(request, fields.get("output"));
  if (parsed === undefined) {
    return "this etcd request changes several keys at once, which the kv model doesn't support. Write your own model";
  }
  if (typeof parsed === "string") sink.skip(parsed);
  else emitOperation(parsed.invoked, parsed.completed, fields, offset, sink);
  return undefined;
}
