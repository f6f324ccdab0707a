import type { AnyNode, Class, Program } from "acorn";
import { full, recursive } from "acorn-walk";
import type { ScriptError } from "./syntax-error.ts";

/** Returns "cap" for `this.cap`. */
function getOwnProperty(node: AnyNode): string | undefined {
  if (node.type !== "MemberExpression" || node.computed || node.object.type !== "ThisExpression") return undefined;
  return node.property.type === "Identifier" ? node.property.name : undefined;
}

/** Lists the properties that have no value until the constructor runs. A base class could have set any of them. */
function listLateProperties({ superClass, body }: Class): ReadonlySet<string | undefined> {
  const names = new Set<string | undefined>();
  const members = superClass ? [] : body.body.filter((member) => member.type !== "StaticBlock");
  for (const member of members) {
    if (member.type !== "MethodDefinition" || member.kind !== "constructor") continue;
    full(member.value, (node) => {
      if (node.type === "AssignmentExpression") names.add(getOwnProperty(node.left));
    });
  }
  for (const { key, value } of members) if (key.type === "Identifier" && value) names.delete(key.name);
  names.delete(undefined);
  return names;
}

/**
 * Finds a field that reads a parameter property, as in `tokens = this.cap; constructor(private cap: number) {}`. That
 * works when TypeScript targets ES2021 or earlier. Standard fields are initialized first, so here it reads `undefined`.
 */
export function findEarlyRead(program: Program): ScriptError | undefined {
  let error: ScriptError | undefined;
  full(program, (node) => {
    if (node.type !== "ClassDeclaration" && node.type !== "ClassExpression") return;
    const lateProperties = listLateProperties(node);
    for (const member of node.body.body) {
      if (member.type !== "PropertyDefinition" || member.static || !member.value) continue;
      recursive(member.value, undefined, {
        // A function reads the property later, and a nested class has its own `this`.
        Function: () => undefined,
        Class: () => undefined,
        MemberExpression(read, state, visit) {
          const name = getOwnProperty(read);
          if (!lateProperties.has(name)) return visit(read.object, state);
          const message = `This field is initialized before the constructor sets this.${name}. Set the field in the constructor instead`;
          error ??= { message, line: read.loc!.start.line };
        },
      });
    }
  });
  return error;
}
