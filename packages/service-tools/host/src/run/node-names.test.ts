import { expect, test } from "vitest";
import { createNodeRenamer } from "./node-names.ts";

test("renames nodes everywhere except in a program's own text", () => {
  const rename = createNodeRenamer(["n0", "n1"]);
  expect(rename("n2 receives replicate from n1 (node_id n1, count 4)")).toBe(
    "n1 receives replicate from n0 (node_id n1, count 4)",
  );
  expect(rename("n1 printed “n1”, and asks n3.")).toBe("n0 printed “n1”, and asks lin-kv.");
});
