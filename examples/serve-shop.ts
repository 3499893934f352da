// Serve a replicated state to other applications from three nodes, each with its own client port.
// Prints the addresses to pass to client.ts.

import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { serve } from "@quorate/server";
import { start } from "quorate";
import { shop } from "./shop.ts";

// These nodes run in memory to keep the example short. See replicated-state.ts for files and TCP.
const members = { a: "a", b: "b", c: "c" };
const network = memoryNetwork();

const ports = Object.keys(members).map(async (id) => {
  const place = { id, members, storage: memoryLogStorage(), transport: network.transport(id) };
  const node = await start({ state: shop, ...place });
  const { clientUrl } = await serve(node, { client: 0 });
  return clientUrl;
});
console.log((await Promise.all(ports)).join(" "));
