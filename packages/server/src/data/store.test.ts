import { expect, it } from "vitest";
import { withoutPassword } from "./store.ts";

it.each([
  ["postgres://me:secret@db:5432/shop?password=secret", "db:5432/shop"],
  ["postgres://me:12/secret@db/shop", "FIELDBOOK_DATABASE_URL"],
  ["postgres://me:12?secret@db/shop", "FIELDBOOK_DATABASE_URL"],
  ["postgres://me:12#secret@db/shop", "FIELDBOOK_DATABASE_URL"],
])("shows no part of the password in %s", (url, shown) => {
  expect(withoutPassword(url)).toBe(shown);
});
