// The audit after the SQL benchmarks finds writes that were lost, duplicated or applied in part.
import { expect, onTestFinished, test } from "vitest";
import { openPlain } from "../src/sql/plain-client.ts";
import { Shop } from "../src/sql/shop.ts";

const client = openPlain(":memory:");
const shop = new Shop(client);
await shop.createTables();
for (const operation of Object.values(shop.operations)) await operation();
await shop.importOrders(3);

test("correct data passes", async () => {
  await expect(shop.audit(shop.written)).resolves.toBeUndefined();
});

test.each([
  ["delete from orders where id = 1", 'count(*) in table "orders"'],
  ["insert into history select * from history", 'count(*) in table "history"'],
  ["update tellers set balance = balance + 1 where id = 1", 'sum(balance) in table "tellers"'],
])("the audit fails after: %s", async (sql, message) => {
  await client.query({ sql: "begin" });
  onTestFinished(async () => void (await client.query({ sql: "rollback" })));
  await client.query({ sql });
  await expect(shop.audit(shop.written)).rejects.toThrow(message);
});
