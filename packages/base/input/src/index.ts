/**
 * Reads hand-written YAML files and validates them against a schema. Errors give the file, line, and fix.
 *
 * @example
 * import { suggestNames, readYaml, textSchema } from "@fieldbook/input";
 * import * as v from "valibot";
 *
 * readYaml("name: checkout", v.strictObject({ name: textSchema }), { path: "service.yaml", firstLine: 1 });
 * suggestNames("chekout", ["checkout", "search"]); // 'Did you mean "checkout"?'
 */
export { suggestNames } from "./suggest-names.ts";
export { findLines, findListItemLines, plainDataOf, readYaml, textSchema } from "./read-yaml.ts";
export type { KeyPath, Origin } from "./read-yaml.ts";
