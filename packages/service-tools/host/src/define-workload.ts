import { defineProperty } from "@fieldbook/engine";
import { findRenamedField } from "@fieldbook/kernel/internal";
import { UserError } from "@fieldbook/kernel";
import type { Workload } from "./workload.ts";
import { withSchemaCheck } from "./workloads/responses.ts";

/** Tracks the results of `defineWorkload`, so they can be told apart from a file's other exports. */
const defined = new WeakSet<object>();

export const isWorkload = (item: unknown): item is Workload =>
  typeof item === "object" && item !== null && defined.has(item);

/**
 * Defines a custom workload for `fieldbook test -w ./my-workload.ts`. Any response that `readAnswer` rejects fails the test.
 *
 * @example
 * export const ping = defineWorkload({
 *   name: "ping",
 *   description: "nodes respond to pings",
 *   call: () => ({ f: "ping", input: null, body: { type: "ping" } }),
 *   complete: (_call, reply) => readAnswer(reply, "pong"),
 *   properties: () => [],
 * });
 *
 * @throws UserError if a required field is missing, or has an old name.
 */
export function defineWorkload(definition: Workload): Workload {
  const problem = findRenamedField(definition, { says: "description" }) ?? findDefinitionError(definition);
  if (problem !== undefined) throw new UserError(`The workload ${JSON.stringify(definition.name)} ${problem}.`);
  const workload: Workload = {
    ...definition,
    properties: (settings) => withSchemaCheck(settings, definition.properties(settings).map(defineProperty)),
  };
  defined.add(workload);
  return workload;
}

/** Workload files aren't always type-checked. */
function findDefinitionError({ name, description, ...parts }: Partial<Workload>): string | undefined {
  if (!/^[a-z][a-z0-9-]*$/.test(name ?? "")) return "needs a lowercase `name`, such as “seats”";
  if (typeof description !== "string" || description === "") return "needs a one-line `description`";
  const missing = (["call", "complete", "properties"] as const).find((part) => typeof parts[part] !== "function");
  return missing === undefined ? undefined : `needs \`${missing}\`, a function`;
}
