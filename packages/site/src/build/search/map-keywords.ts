import { getEdgeId } from "../../features/map/edge.ts";
import { edges } from "../../features/map/edges.ts";
import { models } from "../../features/map/models.ts";
import type { ModelId } from "../../features/map/models.ts";
import { products } from "../../features/map/products.ts";
import type { KeywordResult } from "../../features/search/keyword-result.ts";

const mapTitle = "Consistency map";
const mapUrl = "/consistency-map/";

/** Common search terms for each product. */
const shortNames: Readonly<Record<string, readonly string[]>> = {
  PostgreSQL: ["Postgres"],
  "Oracle Database": ["Oracle"],
  "Microsoft SQL Server": ["SQL Server"],
  "Google Spanner": ["Spanner"],
  "Amazon DynamoDB": ["DynamoDB"],
  "Azure Cosmos DB": ["Cosmos DB"],
};

/** Returns search entries for the map: models, the anomalies they allow, and databases. */
export function buildMapSearchEntries(): readonly KeywordResult[] {
  const createResult = (typed: readonly string[], name: string, id: string, summary: string): KeywordResult => ({
    typed: typed.map((word) => word.toLowerCase()),
    title: `${mapTitle}: ${name}`,
    url: `${mapUrl}#${id}`,
    description: summary,
  });
  const pathEntries = edges
    .filter(({ aliases }) => aliases.length > 0)
    .map((path) => createResult(path.aliases, path.anomaly, getEdgeId(path), path.example));
  const modelEntries = (Object.keys(models) as ModelId[]).map((id) =>
    createResult([models[id].name, `${models[id].name} consistency`], models[id].name, id, models[id].description),
  );
  const productEntries = [...new Set(products.map(({ product }) => product))].map((name) => {
    const settings = products.filter(({ product }) => product === name);
    const names = [name.replace(/ \(.*\)$/, ""), ...(shortNames[name] ?? [])];
    const typed = names.flatMap((item) =>
      ["isolation", "consistency", ...settings.map(({ setting }) => setting)].map((suffix) => `${item} ${suffix}`),
    );
    const summary = settings.map(({ setting, model }) => `${setting}: ${models[model].name}.`).join(" ");
    return createResult(typed, name, "your-database", summary);
  });
  return [...pathEntries, ...modelEntries, ...productEntries];
}
