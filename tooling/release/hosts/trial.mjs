// A smoke test that exercises a node, a lock, the HTTP server and a client. The release check runs
// it under several bundlers, Jest and Next.js.
import { reactive } from "@vue/reactivity";
import { connect, defineState, locks, start, table } from "quorate";
import { serve } from "quorate/server";

const shop = defineState({
  tables: { notes: table("notes") },
  commands: { write: ({ notes }, note) => notes.set("note", note) },
  queries: { read: ({ notes }) => notes.get("note") },
});

function startShop(data) {
  return start({ state: { shop, locks: locks.state }, data });
}

export async function tryQuorate(data) {
  const node = await startShop(data);
  await node.ready();
  const service = await serve(node, { http: 0 });
  const client = reactive(connect({ endpoints: [service.url] }));
  const lock = await locks(node).acquire("shop");
  await client.call.shop.write({ lines: ["tea"], bytes: new TextEncoder().encode("a") });
  const note = await node.read.shop.read({ consistency: "stale" });
  const results = [note.lines[0], note.bytes[0]];
  for (const path of ["/", "/metrics", "/openapi.json"]) {
    const response = await fetch(service.url + path);
    await response.text();
    results.push(response.status);
  }
  await lock.release();
  await client.close();
  await service.close();
  await node.close();
  return results.join(" ");
}
