// Tells requests on one route apart, in a way that doesn't depend on their positions in the file.
import { createHash } from "node:crypto";
import { parseBody } from "../responses.ts";
import type { Step } from "../types.ts";
import { transportHeader } from "./values.ts";

function hashRequest({ method, path, headers, body }: Step): string {
  const own = headers.filter(([name]) => !transportHeader.test(name)).map((header) => header.join(": "));
  const text = JSON.stringify([method, path, own.sort(), parseBody(body.replaceAll("\r\n", "\n"))]);
  return createHash("sha256").update(text).digest("hex").slice(0, 6);
}

/** Lists each request's name, unless another request on its route has it too, and then its hash. */
export function listLabels(steps: readonly Step[]): string[][] {
  const identify = ({ route, name }: Step): string => JSON.stringify([route, name]);
  const namesakes = Map.groupBy(steps, identify);
  return steps.map((step) => [
    ...(step.name && namesakes.get(identify(step))!.length === 1 ? [step.name] : []),
    hashRequest(step),
  ]);
}
