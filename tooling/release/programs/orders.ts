// Adds an order to the database in `QUORATE_DATA` and prints the number of orders, leaving behind a
// snapshot and an `orders.db` backup file. If a command is passed as arguments, it's run while the
// node is still up.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { openDatabase } from "@quorate/sqlite";

const db = await openDatabase();
await db.migrate(["create table orders (item)"]);
await db.sql`insert into orders values ('tea')`;
await db.node.raft.takeSnapshot();
await db.backup("orders.db");
const [program, ...args] = process.argv.slice(2);
if (program !== undefined) await promisify(execFile)(program, args);
const orders = await db.sql`select * from orders`;
console.log(`${orders.length} orders`);
await db.close();
