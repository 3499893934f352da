// Call a replicated state from a separate application, which only needs to import the state's
// types. Start serve-shop.ts first, and pass the addresses it prints as arguments.

import { connect } from "@quorate/client";
import type { shop } from "./shop.ts";

const client = connect<typeof shop>({ endpoints: process.argv.slice(2) });

const hits = await client.call.counters.add({ name: "hits", by: 1 });
// Any node can serve a stale read. Setting `minIndex` ensures that we still see our own write.
const seen = await client.read.counters.get("hits", {
  consistency: "stale",
  minIndex: client.lastIndex,
});
console.log(`called: ${hits}, read: ${seen}`);

for await (const value of client.watch.counters.get("hits")) {
  console.log(`watched: ${value}`);
  if (value === 3) break;
  await client.call.counters.add({ name: "hits", by: 1 });
}
await client.close();
