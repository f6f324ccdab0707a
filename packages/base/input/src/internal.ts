/** The front end and bookkeeping shared by every reader of other tools' files. It can change in any release. */
export { accountFor, formatAccount, Ledger, omitted, omitUsed, unresolved, used } from "./input/account.ts";
export type { Account, Disposition } from "./input/account.ts";
export { holdsData, identifyContainer, runsScript } from "./input/container-roles.ts";
export type { ContainerRole } from "./input/container-roles.ts";
export { assertInputSize, decodeInput, decodeText, removeFence } from "./input/decode.ts";
export { describeForeignFormat } from "./input/foreign-formats.ts";
export { aliasedObject } from "./aliased-object.ts";
