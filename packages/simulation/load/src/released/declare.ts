import { ParseContext } from "../declare/parse-context.ts";

/** @deprecated Use `collectDeclaredNames`. */
export { collectDeclaredNames as declaredNames } from "../declare/read-service-graph.ts";

/** @deprecated Use `readGraphTree`. */
export { readGraphTree as graphIn } from "../declare/read-service-graph.ts";

/** @deprecated Use `createKindsReader`. */
export { createKindsReader as kindsFrom } from "../declare/kinds.ts";

/** @deprecated Use `formatManualTables`. */
export { formatManualTables as manualTables } from "../declare/manual-tables.ts";

/** @deprecated Use `referenceTo`. */
export { referenceTo as nameOf } from "../declare/quantities.ts";

/** @deprecated Use `withDefault`. */
export { withDefault as standard } from "../declare/fields.ts";

/** @deprecated Use `boolean`. */
export { boolean as truth } from "../declare/quantities.ts";

/** @deprecated Use `ParseContext`. */
export class Reading extends ParseContext {
  readonly refuse = this.reject;
  readonly refuseAt = this.rejectAt;
  readonly inOrder = this.sortedProblems;
  readonly place = this.recordPosition;
  readonly namesOf = this.getNames;
}
