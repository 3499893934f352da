// Finds free local ports so that the examples can run anywhere.

import { once } from "node:events";
import { createServer } from "node:net";

/** Returns `count` distinct, unused addresses in `host:port` form. */
export async function freeAddresses(count: 3): Promise<[string, string, string]>;
export async function freeAddresses(count: number): Promise<string[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, "127.0.0.1"));
  await Promise.all(servers.map((server) => once(server, "listening")));
  const addresses = servers.map((server) => {
    const address = server.address();
    return `127.0.0.1:${typeof address === "object" ? address?.port : ""}`;
  });
  for (const server of servers) server.close();
  await Promise.all(servers.map((server) => once(server, "close")));
  return addresses;
}
