// Open a SQLite database on one node, create a table, and insert a row.

import { openDatabase } from "@quorate/sqlite";

const db = await openDatabase({ data: "data/shop" });
await db.migrate(["create table orders (id integer primary key, item text)"]);
console.log(await db.sql`insert into orders (item) values (${"tea"}) returning *`);
await db.close();
