import { expect, it } from "vitest";
import { keepUpMigration } from "./up-migration.ts";

it.each([
  ["-- migrate:up", "-- migrate:down"],
  ["-- +goose Up", "-- +goose Down"],
  ["-- +migrate Up", "-- +migrate Down"],
  ["-- Up Migration", "-- Down Migration"],
])("only keeps the half under %s", (up, down) => {
  expect(keepUpMigration(`${up}\ncreate;\n${down}\ndrop;`)).toBe(`${up}\ncreate;\n`);
  expect(keepUpMigration(`${down}\ndrop;\n${up}\ncreate;`)).toBe(`\n\n${up}\ncreate;`);
});

it("leaves an ordinary comment alone", () => {
  const sql = "-- Down migration isn't supported.\ncreate;";
  expect(keepUpMigration(sql)).toBe(sql);
});
