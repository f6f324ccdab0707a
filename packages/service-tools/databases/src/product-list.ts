import { importProductFiles } from "./product-files.ts";
import type { Product } from "./product.ts";

/** Lists every product, sorted by ID. */
export async function loadProducts(): Promise<readonly Product[]> {
  const products = (await importProductFiles()).flatMap((file) => Object.values(file) as Product[]);
  return products.sort((a, b) => a.id.localeCompare(b.id, "en"));
}
