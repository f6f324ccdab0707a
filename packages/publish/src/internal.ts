/** Exports for other Fieldbook packages. These names can change in any release. */
export { writeStaticSite } from "./static-site.ts";
