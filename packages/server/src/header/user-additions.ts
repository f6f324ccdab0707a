import type { Context } from "hono";

/** The parts of a page that depend on who's reading it. */
export interface UserAdditions {
  /** Users with the same key get the same page. */
  readonly key: string;
  addTo(page: string): string;
}

export const setUserAdditions = (context: Context, additions: UserAdditions): void =>
  context.set("userAdditions", additions);

export const getUserAdditions = (context: Context): UserAdditions | undefined =>
  context.get("userAdditions") as UserAdditions | undefined;
