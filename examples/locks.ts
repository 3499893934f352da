// Elect a single worker and take a distributed lock, without needing Redis. This example runs three
// in-memory nodes in one process. See container.ts for a version that uses files and TCP.

import { connect } from "@quorate/client";
import { locks } from "@quorate/locks";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { serve } from "@quorate/server";
import { start } from "quorate";
import { counters } from "./shop.ts";

const shop = { counters, locks: locks.state };
const members = { a: "a", b: "b", c: "c" };
const network = memoryNetwork();

const startOne = async (id: string) => {
  const place = { id, members, storage: memoryLogStorage(), transport: network.transport(id) };
  const node = await start({ state: shop, ...place });
  // Only one node runs the loop body at a time. A real worker would keep going until `signal` is
  // aborted. Breaking out of the loop lets another node take over.
  for await (const { token, signal } of locks(node).lead("nightly-report")) {
    if (signal.aborted) continue;
    console.log(`${id} is running the report with fencing token ${token}`);
    break;
  }
  return serve(node, { http: 0, client: 0 });
};
const services = await Promise.all(Object.keys(members).map(startOne));

const client = connect<typeof shop>({ endpoints: services.map(({ clientUrl = "" }) => clientUrl) });
const lock = await locks(client).acquire("import", { ttlMs: 10_000 });
try {
  console.log(`a client is importing with fencing token ${lock.token}`);
} finally {
  await lock.release();
}
await client.close();
await Promise.all(services.map((service) => service.close()));
