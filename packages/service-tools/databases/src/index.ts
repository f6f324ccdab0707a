/**
 * Tests real databases for isolation anomalies, lost writes, and stale reads.
 *
 * @example
 * import { loadProducts, testProduct } from "@fieldbook/databases";
 *
 * const sqlite = (await loadProducts()).find(({ id }) => id === "sqlite")!;
 * const { results } = await testProduct(sqlite, { path: process.env.PATH, suites: ["isolation"] });
 */
export { checkExpectation, parseExpectation, resolveSetting } from "./expectations.ts";
export type { ExpectationResult } from "./expectations.ts";
export { findInstallation } from "./installation.ts";
export { loadProducts } from "./product-list.ts";
export type { Product } from "./product.ts";
export { testProduct, testTarget } from "./run-tests.ts";
export type { RunOptions } from "./run-tests.ts";
export { hideUrls, parseTarget } from "./target.ts";
