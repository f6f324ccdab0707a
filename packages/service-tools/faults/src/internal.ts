/** Unstable exports for the tools that confirm and publish the advice. */
export { clientSettings } from "./advice/settings.ts";
export type { ClientSettings } from "./advice/client-settings.ts";
