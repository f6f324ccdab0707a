/** The service graph readers, for file formats that embed a graph. */
export { listServiceCalls } from "../graph/steps.ts";
export { listOf, recordOf } from "./collections.ts";
export { DeclarationError } from "./declaration-error.ts";
export type { Position } from "./declaration-error.ts";
export { join, object, optional, required, withDefault } from "./fields.ts";
export { createKindsReader } from "./kinds.ts";
export type { AnyVariant } from "./kinds.ts";
export { formatManualTables } from "./manual-tables.ts";
export { suggest } from "./nearest-name.ts";
export { count, duration, referenceTo, number, text, boolean, keyword } from "./quantities.ts";
export { incident } from "./read-incident.ts";
export { collectDeclaredNames, readGraphTree, readServiceGraph } from "./read-service-graph.ts";
export { checkWaves, incidentKinds, rollout } from "./read-environment.ts";
export { ParseContext } from "./parse-context.ts";
export type { Reader } from "./parse-context.ts";
export { parseYaml } from "./yaml-tree.ts";
export type { MapNode, YamlNode } from "./yaml-tree.ts";
