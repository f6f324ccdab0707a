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
export { parseWithinDepth } from "./yaml-depth.ts";
export { accountFor, formatAccount, Ledger, omitted, omitUsed, unresolved, used } from "./input/account.ts";
export type { Account, Disposition } from "./input/account.ts";
export { holdsData, identifyContainer, runsScript } from "./input/container-roles.ts";
export type { ContainerRole } from "./input/container-roles.ts";
export { assertInputSize, decodeInput, removeFence } from "./input/decode.ts";
export { describeForeignFormat } from "./input/foreign-formats.ts";
export { objectWithFormerKeys } from "./former-keys.ts";
