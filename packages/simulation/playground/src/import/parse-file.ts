import { parseWithinDepth } from "@fieldbook/input";
import { parseAllDocuments } from "yaml";
import type { Fields } from "./draft.ts";
import { asFields, ImportError } from "./draft.ts";

export const maxImportBytes = 50_000_000;

/** YAML is far slower to parse than JSON, and graphs and Compose files are small. */
const maxYamlLength = 1_000_000;

function parseJson(text: string): { readonly value: unknown } | { readonly problem: string } {
  try {
    return { value: JSON.parse(text) };
  } catch (error) {
    return { problem: (error as SyntaxError).message };
  }
}

/** Parses JSON Lines, as written by the OpenTelemetry Collector's file exporter. Returns `undefined` for anything else. */
function parseJsonLines(text: string): unknown[] | undefined {
  const values: unknown[] = [];
  for (const [index, line] of text.split("\n").entries()) {
    if (line.trim() === "") continue;
    const parsed = parseJson(line);
    if ("value" in parsed) values.push(parsed.value);
    else if (values.length === 0) return undefined;
    else throw new ImportError(`Line ${index + 1} isn't valid JSON. If the export was cut off, delete that line.`);
  }
  return values;
}

function parseYaml(text: string): unknown[] {
  if (text.length > maxYamlLength) throw new ImportError("A YAML file can be at most 1 MB. Export traces as JSON.");
  const documents = parseWithinDepth(
    () => parseAllDocuments(text, { merge: true, logLevel: "silent" }),
    (_, problem, hint) => {
      throw new ImportError(`${problem} ${hint}`);
    },
  );
  return documents.map((parsed): unknown => {
    const [error] = parsed.errors;
    if (error !== undefined) {
      throw new ImportError(`It isn't valid YAML. ${error.message.split("\n")[0]!.replace(/:$/, "")}. Fix that line.`);
    }
    try {
      // The default of 100 is too few for a large Compose file that shares its settings.
      return parsed.toJS({ maxAliasCount: 10_000 }) as unknown;
    } catch (cause) {
      throw new ImportError(`It isn't valid YAML. ${(cause as Error).message}. Check its anchors.`, { cause });
    }
  });
}

function parseValues(text: string): unknown[] {
  // YAML in flow style also starts with a brace, but rarely with a quoted key.
  if (!/^\s*(?:\[|\{\s*")/.test(text)) return parseYaml(text);
  const single = parseJson(text);
  if ("value" in single) return [single.value];
  const lines = parseJsonLines(text);
  if (lines === undefined) throw new ImportError(`The file isn't valid JSON. ${single.problem}. Export it again.`);
  return lines;
}

/** Parses JSON, JSON Lines, or YAML into its top-level objects. */
export function parseFile(content: string): Fields[] {
  if (content.length > maxImportBytes) throw new ImportError("It's larger than 50 MB. Export fewer traces.");
  if (content.includes("\0"))
    throw new ImportError("It isn't UTF-8 text. Save it as UTF-8, and export traces as JSON.");
  return parseValues(content).flat().map(asFields);
}
