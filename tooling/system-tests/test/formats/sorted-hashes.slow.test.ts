// Retries the calls that an earlier release stored under idempotency keys. The original calls had
// unsorted properties and these retries use another order, so only the stored sorted hash matches.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { openDatabase } from "@quorate/sqlite";
import { describe, expect, onTestFinished, test } from "vitest";
import { shop } from "./programs.ts";
import { copySample, logger, type Place, places, recordedWith, restore } from "./samples.ts";

type Recorded = {
  readonly revision: number;
  readonly results: Record<Place, { readonly order: unknown; readonly batch: unknown }>;
};

const recorded = recordedWith("format-3", "sorted-hashes") as Recorded;
const copy = () => copySample("format-3", "sorted-hashes");
const customers = places.map((name, at) => ({ id: at + 1, name, city: "Köln" }));

async function open(data: string) {
  const db = await openDatabase({ cluster: "orders", state: { shop }, data, logger });
  onTestFinished(() => db.close());
  await db.ready();
  return db;
}

describe.each(places)("for a key in the %s", (place) => {
  const key = (name: string) => ({ idempotencyKey: `${place}-${name}` });

  test("a command that's retried with reordered properties gets its first result", async () => {
    const { node } = await open(join(copy(), "data"));
    const { order, put } = node.call.shop;
    const ordered = await order({ id: place, count: 2, item: "coffee" }, key("order"));
    await put({ key: place, value: { a: [{ y: 2, b: 3 }], z: 1 } }, key("nested"));
    // The duplicate has since been cancelled, so this order would succeed if it ran again.
    await expect(
      order({ id: place, count: 1, item: "milk" }, key("rejected")),
    ).rejects.toMatchObject({ code: "DUPLICATE_ORDER" });
    const batch = await node.batch(
      (calls) => [
        calls.shop.order({ id: `${place}/batch`, count: 3, item: "cup" }),
        calls.shop.enqueue(place),
      ],
      key("batch"),
    );
    expect({ order: ordered, batch }).toEqual(recorded.results[place]);
    expect(await node.read.shop.all()).toMatchObject({ revision: recorded.revision });
  });

  test("a statement that's retried with reordered values gets its first result", async () => {
    const db = await open(join(copy(), "data"));
    const { rows } = await db.execute(
      "insert into customers (name, city) values (:name, :city) returning id",
      { city: "Köln", name: place },
      key("sql"),
    );
    expect(rows).toEqual([{ id: places.indexOf(place) + 1 }]);
    expect(await db.sql`select * from customers order by id`).toEqual(customers);
  });

  test("a different call is refused", async () => {
    const { node } = await open(join(copy(), "data"));
    const ordering = node.call.shop.order({ id: place, count: 9, item: "coffee" }, key("order"));
    await expect(ordering).rejects.toMatchObject({ code: "QUORATE_KEY_REUSED" });
  });
});

test("an archive with a post-quantum key is restored, and accepts a write", async () => {
  const sample = copy();
  const keyFile = join(sample, "archive.key");
  expect(readFileSync(keyFile, "utf8")).toMatch(/^AGE-SECRET-KEY-PQ-/);
  const db = await open(await restore(join(sample, "archive"), "--archive-key-file", keyFile));
  await db.sql`insert into customers (name) values ('today')`;
  expect(await db.sql`select * from customers order by id`).toEqual([
    ...customers,
    { id: 3, name: "today", city: null },
  ]);
});
