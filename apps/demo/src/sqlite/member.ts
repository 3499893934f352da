// The program of a node in `demo --app sqlite`. It runs the shop with the configuration file that
// `Cluster` has written, and adds a route for the proof.

import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { serve } from "@hono/node-server";
import { openShop } from "../shop/shop.ts";

type Config = {
  readonly id: string;
  readonly data: string;
  readonly members: Record<string, { readonly peer: string; readonly http: string }>;
};

const { values } = parseArgs({ allowPositionals: true, options: { config: { type: "string" } } });
const { id, data, members }: Config = JSON.parse(readFileSync(values.config ?? "", "utf8"));
const peers = Object.entries(members).map(([name, { peer }]) => [name, peer]);
const { hostname, port } = new URL(`http://${members[id]?.http}`);

const { db, app } = await openShop({ id, data, members: Object.fromEntries(peers) });
// A node that has failed does not recover. Its exit reports the failure to the demo.
db.node.signal.addEventListener("abort", () => {
  console.error(db.node.signal.reason);
  process.exit(1);
});

// A backup consists of the pages of this node's own file.
app.post("/backup", async (c) => {
  const path = `${data}.sqlite`;
  await db.backup(path);
  return c.text(path);
});

serve({ fetch: app.fetch, hostname, port: Number(port) }, () => {
  console.log(JSON.stringify({ msg: "ready" }));
});
