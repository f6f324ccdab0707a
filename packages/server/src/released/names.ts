/** @deprecated Use `findByEmail`. */
export { findByEmail as findByAddress } from "../personal-data/personal-rows.ts";

/** @deprecated Use `createOwnerLink`. */
export { createOwnerLink as makeOwnerLink } from "../accounts/owner-link.ts";
