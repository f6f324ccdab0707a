/** Exports for other Fieldbook packages. These names can change in any release. */
export { readBlocks, reapplyBlocks, writeBlocks } from "./accounts/saved-blocks.ts";
export { securityHeaders } from "./security-headers.ts";
export { inspectDatabase, withoutPassword } from "./data/store.ts";
export { withoutAccountSettings } from "./shell-settings.ts";
