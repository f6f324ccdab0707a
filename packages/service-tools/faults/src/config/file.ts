/** The schema of faults.yaml. */
import { UserError } from "@fieldbook/kernel";
import type { Reader } from "@fieldbook/load/declare";
import {
  count,
  DeclarationError,
  listOf,
  object,
  optional,
  parseYaml,
  ParseContext,
  required,
  suggest,
  boolean,
} from "@fieldbook/load/declare";
import { clientSettings } from "../advice/settings.ts";
import type { CheckName } from "../catalog.ts";
import { checkNames } from "../catalog.ts";
import type { Acceptance, Address, Route, Sample } from "./config.ts";
import { isHttp } from "./config.ts";
import { createJsonReader, mapOf, oneOrMore, createScalarReader, verbatim } from "./readers.ts";
import * as values from "./values.ts";

export interface RawSample extends Omit<Sample, "name" | "method" | "path"> {
  readonly send: Pick<Sample, "name" | "method" | "path">;
}

export interface RawStub {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly json?: unknown;
  readonly body?: string;
}

export interface RawDependency {
  readonly address?: Address | "stub";
  readonly stub?: unknown;
  readonly stubs?: Readonly<Record<string, RawStub>>;
  readonly reads?: readonly Route[];
  readonly optional?: boolean;
  readonly tls?: boolean;
  readonly http2?: boolean;
  readonly idempotencyKey?: string;
  readonly error?: Omit<RawStub, "status">;
  readonly client?: string;
}

/** The contents of faults.yaml. Every key is optional here, because a flag can supply it. */
export interface ConfigFile {
  readonly service?: string;
  readonly start?: string;
  readonly setup?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly unset?: readonly string[];
  readonly files?: Readonly<Record<string, string>>;
  readonly login?: readonly RawSample[];
  readonly requests?: readonly RawSample[];
  readonly dependencies?: Readonly<Record<string, RawDependency>>;
  readonly liveness?: RawSample["send"];
  readonly deadline?: number;
  readonly wait?: number;
  readonly startTimeout?: number;
  readonly stopSignal?: NodeJS.Signals;
  readonly complete?: boolean;
  readonly accept?: readonly Acceptance[];
  readonly handbook?: string;
}

const matching = (pattern: RegExp, problem: string) => (text: string) => {
  if (pattern.test(text)) return text;
  throw new UserError(problem);
};

const nonEmpty = createScalarReader("a string", matching(/\S/, "This can't be empty. Enter a value."));
const commands = oneOrMore(listOf(nonEmpty));
const script: Reader<string> = { ...commands, read: (...args) => commands.read(...args)?.join("\n") };
const duration = createScalarReader("a duration such as 2 s", values.parseDurationMs);
const headers = mapOf(
  matching(/^[\w!#$%&'*+.^`|~-]+$/, "This isn't a header name. Use letters, digits, and hyphens."),
  createScalarReader(
    "a string",
    matching(/^[\t -~]*$/, "A header value must be one line of ASCII. Encode other characters."),
  ),
);
const keyName = createScalarReader(
  "a name such as order_id",
  matching(/^[\w-]+$/, "This isn't a header or field name. Use letters, digits, hyphens, and underscores."),
);
const fileName = matching(
  /^(?!.*(^|\/)\.\.?(\/|$))[\w.-]+(\/[\w.-]+)*$/,
  "This isn't a relative file name. Use one such as app.ini, which is created in $TMPDIR.",
);

function parseCapture(text: string): RegExp {
  try {
    if (new RegExp(`${text}|`).exec("")!.length === 2) return new RegExp(text);
  } catch (error) {
    throw new UserError(`${(error as Error).message}. Fix the pattern.`);
  }
  throw new UserError('The pattern needs exactly one group. Put the value in parentheses: value="([^"]+)".');
}

function parseCheck(text: string): CheckName {
  const check = checkNames.find((name) => name === text);
  if (check === undefined) throw new UserError(`There's no check "${text}". ${suggest(text, checkNames)}`);
  return check;
}

function parseClient(text: string): string {
  const ids = clientSettings.map(({ id }) => id);
  if (ids.includes(text)) return text;
  throw new UserError(`There's no advice for the client "${text}". ${suggest(text, ids)}`);
}

const atMostOne =
  <Shape>(...keys: (keyof Shape & string)[]) =>
  (value: Shape, path: string, context: ParseContext): void => {
    const present = keys.filter((key) => value[key] !== undefined);
    if (present.length > 1) context.rejectAt(path, `${present.join(" and ")} can't be combined.`, "Keep one.");
  };

const createSampleReader = (json: Reader<unknown>) =>
  object<RawSample>({
    name: "a request",
    shorthand: "send",
    fields: {
      send: required(
        createScalarReader("a request such as GET /products", values.parseRequestLine),
        "The method and path.",
      ),
      headers: optional(headers, "Request headers.", "none"),
      json: optional(json, "A JSON body.", "none"),
      form: optional(mapOf(String, verbatim(json)), "A form body.", "none"),
      body: optional(verbatim(json), "A text body.", "none"),
      status: optional(count(200, 499), "The expected status.", "2xx"),
      contains: optional(oneOrMore(listOf(verbatim(json))), "Text that a successful body has.", "none"),
      excludes: optional(oneOrMore(listOf(verbatim(json), 0)), "Text that marks a failure.", "SSE and GraphQL errors"),
      endless: optional(boolean, "Whether the response never ends.", "false"),
      capture: optional(
        mapOf(values.parseVariable, createScalarReader("a pattern", parseCapture)),
        "Values to extract.",
        "none",
      ),
    },
    check(sample, path, context) {
      atMostOne<RawSample>("json", "form", "body")(sample, path, context);
      if ([sample.contains, sample.excludes].flat().includes(""))
        context.rejectAt(path, "An empty string matches every body.", "Enter the text to look for.");
      if (sample.endless === true && sample.contains === undefined)
        context.rejectAt(path, "An endless response needs text that marks a success.", "Add contains.");
    },
  });

function createDependencyReader(json: Reader<unknown>, allowedHosts: readonly string[]): Reader<RawDependency> {
  const content = {
    headers: optional(headers, "Response headers.", "none"),
    json: optional(json, "A JSON body.", "{}"),
    body: optional(verbatim(json), "A text body.", "none"),
  };
  const check = atMostOne<RawStub>("json", "body");
  const status = optional(count(200, 599), "The status.", "200");
  const stub = object<RawStub>({ name: "a stub response", fields: { status, ...content }, check });
  const error = object<Omit<RawStub, "status">>({ name: "an error response", fields: content, check });
  const address = createScalarReader("an address", (text) =>
    text === "stub" ? text : values.parseAddress(text, allowedHosts),
  );
  const reader = object<RawDependency>({
    name: "a dependency",
    shorthand: "address",
    fields: {
      address: optional(address, "The real dependency.", "stub"),
      stub: optional(json, "The JSON response to every call.", "{}"),
      stubs: optional(mapOf(values.parseRoute, stub), "Responses by route.", "none"),
      reads: optional(listOf(createScalarReader("a route", values.parseRoute)), "POST calls that only read.", "none"),
      optional: optional(boolean, "Whether requests should succeed without it.", "false"),
      tls: optional(boolean, "Whether a stub serves HTTPS.", "false"),
      http2: optional(boolean, "Whether the dependency may speak HTTP/2.", "true"),
      idempotencyKey: optional(keyName, "The header or field that holds the key.", "common names"),
      error: optional(error, "The content of injected errors.", "JSON with an error field"),
      client: optional(createScalarReader("a client such as pg", parseClient), "The client library.", "detected"),
    },
    check({ address: real, stub: catchAll, stubs, tls, error: errorContent }, path, context) {
      if (typeof real !== "object") return;
      if (catchAll !== undefined)
        context.rejectAt(path, "stub would hide the real address.", "Keep one, or use stubs.");
      if (tls !== undefined)
        context.rejectAt(path, "tls is only for stubs.", "Remove it, and use an https:// address.");
      if (errorContent !== undefined && !isHttp(real))
        context.rejectAt(path, "Only HTTP dependencies get injected errors.", "Remove error.");
      if (stubs !== undefined && !isHttp(real)) {
        context.rejectAt(path, "Only HTTP dependencies can have stubs.", "Remove stubs.");
      }
    },
  });
  return {
    ...reader,
    read: (node, path, context) => (node.kind === "nothing" ? {} : reader.read(node, path, context)),
  };
}

const acceptance = object<Acceptance>({
  name: "an accepted finding",
  fields: {
    check: required(createScalarReader("a check such as timeout", parseCheck), "The check that fails or is unknown."),
    dependency: optional(nonEmpty, "The dependency's name in the report.", "any"),
    request: optional(nonEmpty, "The request's name in the report.", "any"),
    reason: required(nonEmpty, "Why that's acceptable."),
    until: required(createScalarReader("a date such as 2027-03-31", values.parseDate), "The last day it's accepted."),
  },
});

export const parseLiveness = (text: string): RawSample["send"] =>
  values.parseRequestLine(text.startsWith("/") ? `GET ${text}` : text);

function createFileReader(json: Reader<unknown>, allowedHosts: readonly string[]): Reader<ConfigFile> {
  const samples = oneOrMore(listOf(createSampleReader(json)));
  const dependencies = mapOf(values.parseDependencyVariable, createDependencyReader(json, allowedHosts));
  return object<ConfigFile>({
    name: "the config",
    fields: {
      service: optional(nonEmpty, "The service's name.", "the directory's name"),
      start: optional(createScalarReader("a command", values.parseStart), "The command that runs the service.", "none"),
      setup: optional(script, "Commands to run before each instance starts.", "none"),
      env: optional(mapOf(values.parseVariable, verbatim(json)), "Environment variables.", "none"),
      unset: optional(listOf(createScalarReader("a variable", values.parseVariable)), "Variables to hide.", "none"),
      files: optional(mapOf(fileName, verbatim(json)), "Config file templates.", "none"),
      login: optional(samples, "Requests that log in.", "none"),
      requests: optional(samples, "Sample requests.", "none"),
      dependencies: optional(dependencies, "Dependencies by variable.", "none"),
      liveness: optional(createScalarReader("a path such as /healthz", parseLiveness), "The liveness check.", "none"),
      deadline: optional(duration, "How long callers wait.", "none"),
      wait: optional(duration, "How long to wait for a timeout or recovery.", "35 s"),
      startTimeout: optional(duration, "How long an instance may take to start.", "60 s"),
      stopSignal: optional(createScalarReader("a signal", values.parseSignal), "The graceful stop signal.", "SIGTERM"),
      complete: optional(boolean, "Whether the requests cover every call.", "false"),
      accept: optional(listOf(acceptance, 0), "Known failures and unknown results.", "none"),
      handbook: optional(createScalarReader("a URL", values.parseHandbookUrl), "The handbook's URL.", "none"),
    },
    check({ requests = [] }, _path, context) {
      const index = requests.findIndex(({ capture }) => capture !== undefined);
      if (index >= 0) context.rejectAt(`requests[${index}]`, "Only login steps can capture.", "Move it to login.");
    },
  });
}

/** @throws DeclarationError listing every problem with its line. */
export function readConfigFile(source: string, file: string, allowedHosts: readonly string[]): ConfigFile {
  const text = source.replaceAll(/\r\n?/g, "\n");
  const yaml = parseYaml(text);
  if (!("tree" in yaml)) {
    throw new DeclarationError(yaml.map(({ at, message, hint }) => ({ file, ...at, path: "", message, hint })));
  }
  const context = new ParseContext(file, { service: [], source: [], zone: [], credential: [] });
  for (const { at, message, hint } of yaml.diagnostics) context.reject(at, "", message, hint);
  const config = createFileReader(createJsonReader(text), allowedHosts).read(yaml.tree, "", context);
  if (config === undefined || context.problems.length > 0) throw new DeclarationError(context.sortedProblems());
  return config;
}
