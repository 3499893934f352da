// The entry point for a node in `demo --app sqlite`. It runs the shop using the config file written
// by `Cluster`, and adds the routes needed for verification and by mistake.ts.

import { mkdirSync, readFileSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { parseArgs } from "node:util";
import { serve } from "@hono/node-server";
import { openShop } from "../shop/shop.ts";
import { archiveBeside, restoredFileBeside } from "./paths.ts";

type Config = {
  readonly id: string;
  readonly data: string;
  readonly members: Record<string, { readonly peer: string; readonly http: string }>;
};

const { values } = parseArgs({ allowPositionals: true, options: { config: { type: "string" } } });
const { id, data, members }: Config = JSON.parse(readFileSync(values.config ?? "", "utf8"));
const peers = Object.entries(members).map(([name, { peer }]) => [name, peer]);
const { hostname, port } = new URL(`http://${members[id]?.http}`);

const archive = archiveBeside(data);
// Don't do this in production, where creating the directory would hide the fact that a network
// share isn't mounted.
mkdirSync(archive, { recursive: true });
const options = { id, data, archive, archiveKey: "none", members: Object.fromEntries(peers) };
const { db, app } = await openShop(options);
// A failed node can't recover, so exit to let the demo know about the failure.
db.node.signal.addEventListener("abort", () => {
  console.error(db.node.signal.reason);
  process.exit(1);
});

// The backup copies the pages of this node's own database file, so it shows what this replica
// holds.
app.post("/backup", async (c) => {
  const path = `${data}.sqlite`;
  await db.backup(path);
  return c.text(path);
});

app.delete("/orders", async (c) => {
  const deleted = await db.sql`delete from orders returning id`;
  return c.json({ deleted: deleted.length, index: db.node.raft.currentStatus().commitIndex });
});

app.post("/orders/copy-back", async (c) => {
  using before = new DatabaseSync(restoredFileBeside(data), { readOnly: true });
  const rows = before.prepare("select * from orders").all();
  const copied = await db.sql`
    insert or ignore into orders (id, customer, item, quantity)
    select value ->> 'id', value ->> 'customer', value ->> 'item', value ->> 'quantity'
    from json_each(${JSON.stringify(rows)})
    returning id`;
  return c.json({ copied: copied.length });
});

serve({ fetch: app.fetch, hostname, port: Number(port) }, () => {
  console.log(JSON.stringify({ msg: "ready" }));
});
