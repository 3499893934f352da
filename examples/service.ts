// Run a replicated state as a service, with your own HTTP routes, a client port, and endpoints for
// status, membership and backups. This example runs three in-memory nodes in one process. See
// replicated-state.ts for a version that uses files and TCP.

import { connect } from "@quorate/client";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { serve } from "@quorate/server";
import { callersOf, Hono, respond } from "@quorate/server/http";
import { start } from "quorate";
import { freeAddresses } from "./free-addresses.ts";
import { shop } from "./shop.ts";

const [first, second, third] = await freeAddresses(3);
const members = {
  a: { http: `http://${first}` },
  b: { http: `http://${second}` },
  c: { http: `http://${third}` },
};
const network = memoryNetwork();

// The shop's routes are an ordinary Hono app.
const { call } = callersOf(shop);
const routes = new Hono().post("/v1/counters/:name/increments", async (c) => {
  const name = c.req.param("name");
  const value = await call.counters.add({ name, by: 1 }, c);
  return respond(c, { name, value });
});

const startOne = async ([id, { http }]: [string, { http: string }]) => {
  const place = { id, members, storage: memoryLogStorage(), transport: network.transport(id) };
  const node = await start({ state: shop, ...place });
  await node.ready();
  return serve(node, { http: Number(new URL(http).port), client: 0, routes });
};
const services = await Promise.all(Object.entries(members).map(startOne));

// You can send a request to any node, because followers forward it to the leader.
const post = async (path: string, body: object) => {
  const headers = { "content-type": "application/json" };
  const response = await fetch(`${members.a.http}${path}`, {
    method: "POST",
    headers,
    body: JSON.stringify(body),
  });
  const text = await response.text();
  return text.trimEnd();
};
console.log("custom route:", await post("/v1/counters/hits/increments", {}));
console.log("built-in route:", await post("/v1/call/counters/add", { name: "hits", by: 1 }));

const client = connect<typeof shop>({ endpoints: services.map(({ clientUrl = "" }) => clientUrl) });
console.log("a client:", await client.call.counters.add({ name: "hits", by: 1 }));

await client.close();
await Promise.all(services.map((service) => service.close()));
