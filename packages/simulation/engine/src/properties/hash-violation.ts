import { hashPlain, hashText } from "@fieldbook/kernel";
import { toFormerWording } from "./former-wording.ts";
import type { FormerWording } from "./former-wording.ts";
import { fillTemplate } from "./violation.ts";
import type { Violation } from "./violation.ts";

/** Hashes a violation's code and values. One that has a former wording keeps that sentence's hash. */
export function hashViolation(found: string | Violation, wording: FormerWording = []): number {
  if (typeof found === "string") return hashText(toFormerWording(found, wording));
  const { code, values } = found;
  const former = wording.find(([current]) => current === code)?.[1];
  return former === undefined ? hashPlain([code, values]) : hashText(fillTemplate(former, values));
}
