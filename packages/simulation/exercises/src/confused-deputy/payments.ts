import { validateResult } from "../with-code.ts";

interface Token {
  readonly user: string;
  readonly tenant: string;
  readonly audience: string;
  readonly scopes: readonly string[];
}

interface Payments {
  verify(token: string): Token | undefined;
  ownerOf(order: number): string | undefined;
  mayRefund(user: string, tenant: string): boolean;
}

export interface ConfusedDeputyCode {
  authorize(
    state: Record<string, unknown>,
    request: { readonly caller: string; readonly order: number; readonly tenant: string; readonly token: string },
    payments: Payments,
  ): boolean;
}

export const employers = { Dana: "hotel", Ben: "school", Eli: "clinic" } as const;
export type User = keyof typeof employers;

export const owners: ReadonlyMap<number, string> = new Map([
  [1_042, "hotel"],
  [1_043, "school"],
  [1_044, "clinic"],
  [1_045, "hotel"],
  [1_046, "school"],
  [1_047, "clinic"],
]);

/** A refund request, including the facts that the code has to find out. */
export interface Refund {
  readonly caller: string;
  readonly user: User;
  readonly order: number;
  /** The tenant that the user's browser named. */
  readonly header: string;
  readonly audience: string;
  readonly scope: string;
  readonly isSigned: boolean;
  /** Whether the user loses their permission just before this request. */
  readonly removesUser: boolean;
}

export interface Decision extends Refund {
  readonly isRemoved: boolean;
  readonly isApproved: boolean;
  /** The lookups that the code made for this request. */
  readonly lookups: readonly ("ownerOf" | "mayRefund")[];
}

/** Asks the code about each refund in turn. A user's token stays the same after they're removed. */
export function runRefunds(code: ConfusedDeputyCode, refunds: readonly Refund[]): Decision[] {
  const state = {};
  const removed = new Set<string>();
  const issued = new Map<string, Token>();
  const tokenIds = new Map<string, string>();
  return refunds.map((refund) => {
    const { caller, user, order, header, audience, scope, isSigned } = refund;
    if (refund.removesUser) removed.add(user);
    const contents = [user, audience, scope, isSigned].join();
    const token = tokenIds.get(contents) ?? `token-${tokenIds.size + 1}`;
    tokenIds.set(contents, token);
    if (isSigned) issued.set(token, { user, tenant: employers[user], audience, scopes: [scope] });
    const lookups: Decision["lookups"][number][] = [];
    const payments: Payments = {
      verify: (text) => issued.get(text),
      ownerOf(id) {
        lookups.push("ownerOf");
        return owners.get(id);
      },
      mayRefund(name, tenant) {
        lookups.push("mayRefund");
        return !removed.has(name) && Object.entries(employers).some(([who, at]) => who === name && at === tenant);
      },
    };
    const result = code.authorize(state, { caller, order, tenant: header, token }, payments);
    const isApproved = validateResult("authorize", result, typeof result === "boolean", "true or false");
    return { ...refund, isRemoved: removed.has(user), isApproved, lookups };
  });
}
