import { isAcknowledged } from "../responses.ts";
import type { Response, State } from "../types.ts";
import { shorten } from "./describe-changes.ts";
import { listLeaves } from "./effects.ts";

/**
 * Returns a response's body if it's an error, or has other fields than usual, since some errors come with a 200.
 * An ordinary body is left out, because it may hold a token.
 */
export function listUnusualBody(response: Response, good: Response, again = good): string[] {
  const [fields, usual, repeated] = [response, good, again].map(({ body }) => new Map(listLeaves(body ?? "")));
  const isUsual =
    isAcknowledged(response, good) &&
    fields!.size === usual!.size &&
    [...usual!].every(
      ([path, value]) => fields!.has(path) && (repeated!.get(path) !== value || fields!.get(path) === value),
    );
  const { body = "" } = response;
  return isUsual || body === "" ? [] : [typeof body === "string" ? body : JSON.stringify(body)];
}

export const readFields = ({ status, body }: Response): Map<string, unknown> =>
  new Map([["status", status], ...listLeaves(body, "body")]);

export const describeBody = (label: string, { body = "" }: Response): State => ({
  label,
  changes: [shorten(JSON.stringify(body), 200)],
});
