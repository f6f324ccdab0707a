/** Clocks, namespaces, PostgreSQL servers, and certificates for Fieldbook's other packages. It can change in any release. */
export { findVirtualTimeBlocker } from "./clock/probe.ts";
export { findVdso, ProcessClock } from "./clock/process-clock.ts";
export { planVdsoPatch, readSymbols } from "./clock/vdso-patch.ts";
export { pause, readWallTime } from "./clock/wall-clock.ts";
export { namespaceFixes, tryNamespaces } from "./namespaces.ts";
export { initPostgres, launchPostgres } from "./postgres.ts";
export type { StartPostgresProgram } from "./postgres.ts";
export { readProc } from "./process-tree.ts";
export { createAuthority, createCertificate } from "./tls/certificate.ts";
export {
  buildTrustStores,
  caVariables,
  formatJavaTrustOption,
  formatPhpScanDirs,
  listCaVariables,
} from "./tls/trust-stores.ts";
