// Three members with real HTTP ports behind one reverse proxy, which serves each below a path.

import { once } from "node:events";
import { createServer, request, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { pipeline } from "node:stream";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { startNode } from "@quorate/node";
import { onTestFinished } from "vitest";
import { type RunningService, serve, type ServeOptions } from "../../src/index.ts";
import { shop } from "./cluster.ts";

const ids = ["a", "b", "c"];

/** `${origin}/a` leads to the member `a`. `${origin}/any` leads to the running members in turn. */
export async function proxiedCluster(options: ServeOptions = {}, script = "") {
  const services = new Map<string, RunningService>();
  const proxy = createServer(forwardTo(services, script)).listen(0, "127.0.0.1");
  await once(proxy, "listening");
  onTestFinished(() => proxy.close().closeAllConnections());
  const origin = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const network = memoryNetwork();
  const members = Object.fromEntries(ids.map((id) => [id, { peer: id, http: `${origin}/${id}` }]));
  const starting = ids.map(async (id) => {
    const place = { id, members, storage: memoryLogStorage(), transport: network.transport(id) };
    const node = await startNode({ cluster: "counting", state: shop, onEvent() {}, ...place });
    const service = await serve(node, { access: "open", http: 0, ...options });
    onTestFinished(() => service.close());
    services.set(id, service);
    await node.ready();
    return node;
  });
  const nodes = await Promise.all(starting);
  const leader = () => nodes.find(({ raft }) => raft.currentStatus().role === "leader");
  return {
    origin,
    nodes,
    services,
    leader,
    /** Stops the leader without a transfer, and cuts all connections of the proxy. */
    async killLeader() {
      const node = leader();
      services.delete(node?.id ?? "");
      await node?.raft.close({ timeoutMs: 0 });
      proxy.closeAllConnections();
    },
    cutConnections: () => proxy.closeAllConnections(),
  };
}

function forwardTo(services: ReadonlyMap<string, RunningService>, script: string): RequestListener {
  let turn = 0;
  return (incoming, outgoing) => {
    const { url = "", method, headers } = incoming;
    if (url === "/") {
      const page = `<!doctype html><script type="module" src="/page.js"></script>`;
      return void outgoing.writeHead(200, { "content-type": "text/html" }).end(page);
    }
    if (url === "/page.js") {
      return void outgoing.writeHead(200, { "content-type": "text/javascript" }).end(script);
    }
    const [, name = "", path] = /^\/(\w+)(\/.*)$/.exec(url) ?? [];
    turn += 1;
    const service =
      name === "any" ? [...services.values()][turn % services.size] : services.get(name);
    if (service === undefined) return void outgoing.writeHead(502).end();
    const forwarded = request(`${service.url}${path}`, { method, headers }, (response) => {
      pipeline(
        response,
        outgoing.writeHead(response.statusCode ?? 502, response.headers),
        () => {},
      );
    });
    forwarded.on("error", () => outgoing.destroy());
    outgoing.once("close", () => forwarded.destroy());
    incoming.pipe(forwarded);
  };
}
