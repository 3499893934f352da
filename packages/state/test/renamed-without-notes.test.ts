// Detects renamed tables in data from a release that didn't store table notes.

import { expect, test } from "vitest";
import { defineState, table } from "../src/index.ts";
import { Member, ok } from "./member.ts";

function releaseWith(names: readonly string[], storesTableNames = true): Member {
  const shop = defineState({
    tables: Object.fromEntries(names.map((name) => [name, table<number>(name)])),
    commands: { fill: (tables, name: string) => tables[name]?.set("7", 1) },
    queries: { has: (tables, name: string) => tables[name]?.has("7") },
  });
  return new Member({ shop }, { storesTableNames });
}

/** Has a release without notes fill the given tables, and replicates that to `followers`. */
function fillWithoutNotes(names: readonly string[], ...followers: readonly Member[]): void {
  const old = releaseWith(names, false);
  for (const name of names) {
    old.run("shop.fill", name);
    old.commit(...followers);
  }
}

test("a rename is refused before the first write, whatever the table's key is", () => {
  const renamed = releaseWith(["users", "bookings"]);
  expect(renamed.engine.refusal).toBeUndefined();

  fillWithoutNotes(["users", "seats"], renamed);

  expect(() => renamed.read("shop.has", "bookings")).toThrow('records in table "seats"');
  expect(JSON.stringify(renamed.run("shop.fill", "users"))).toContain("QUORATE_STATE_INVALID");
});

test("a rename is refused if the upgrade only removed the old table", () => {
  const [removing, adding] = [releaseWith(["users"]), releaseWith(["users", "bookings"])];
  fillWithoutNotes(["users", "seats"], removing, adding);

  expect(removing.run("shop.fill", "users")).toEqual(ok(undefined));
  removing.commit(adding);

  expect(() => adding.read("shop.has", "bookings")).toThrow('records in table "seats"');
});

test("a release that still declares every table can add one", () => {
  const adding = releaseWith(["seats", "bookings"]);

  fillWithoutNotes(["seats"], adding);

  expect(adding.read("shop.has", "seats")).toBe(true);
});
