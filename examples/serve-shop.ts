// Serve a replicated state to other programs: three nodes, each with a port for clients. Prints
// the addresses for client.ts.

import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { serve } from "@quorate/server";
import { start } from "quorate";
import { shop } from "./shop.ts";

// In memory for brevity: replicated-state.ts has files and TCP.
const members = { a: "a", b: "b", c: "c" };
const network = memoryNetwork();

const ports = Object.keys(members).map(async (id) => {
  const place = { id, members, storage: memoryLogStorage(), transport: network.transport(id) };
  const node = await start({ state: shop, ...place });
  const { clientUrl } = await serve(node, { client: 0 });
  return clientUrl;
});
console.log((await Promise.all(ports)).join(" "));
