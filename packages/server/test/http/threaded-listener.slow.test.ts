// The listener that runs in its own thread, so that `/livez` can respond while the node is blocked.

import { once } from "node:events";
import { request as send } from "node:http";
import { get } from "node:https";
import { setImmediate as nextTurn } from "node:timers/promises";
import { Authority } from "@quorate/testkit/certificates";
import { expect, onTestFinished, test } from "vitest";
import type { HttpHandler, ListenOptions } from "../../src/http/listener/listener.ts";
import { listenInThread } from "../../src/http/listener/threaded-listener.ts";

async function start(handler: HttpHandler, options: Partial<ListenOptions> = {}) {
  const liveness = new Int32Array(new SharedArrayBuffer(4));
  const defects: unknown[] = [];
  const onDefect = (error: unknown) => defects.push(error);
  const listen = { host: "127.0.0.1", port: 0 };
  const listener = await listenInThread({ listen, handler, onDefect, ...options }, liveness);
  onTestFinished(async () => {
    await listener.close(0);
    expect(defects).toEqual([]);
  });
  return { listener, liveness, url: `http://127.0.0.1:${listener.address.port}` };
}

test("relays concurrent requests with their headers and large bodies", async () => {
  const { url } = await start(async (request) => {
    const headers = { "x-echo": `${request.method} ${request.headers.get("x-name")}` };
    return new Response(await request.text(), { status: 201, headers });
  });
  const echo = async (name: string, length: number) => {
    const body = name.repeat(length);
    const response = await fetch(url, { method: "PUT", headers: { "x-name": name }, body });
    return [response.status, response.headers.get("x-echo"), (await response.text()) === body];
  };

  expect(await Promise.all([echo("a", 3_000_000), echo("b", 0)])).toEqual([
    [201, "PUT a", true],
    [201, "PUT b", true],
  ]);
});

test.each(["before", "during"])("cancels a stream if its client leaves %s it", async (when) => {
  const client = new AbortController();
  const cancelled = Promise.withResolvers<void>();
  const { url } = await start(async ({ signal }) => {
    if (when === "before") {
      client.abort();
      await once(signal, "abort");
    }
    const body = new ReadableStream({
      start: (controller) => controller.enqueue(Uint8Array.of(1)),
      cancel: () => cancelled.resolve(),
    });
    return new Response(body);
  });

  await fetch(url, { signal: client.signal }).catch(() => {});
  client.abort();

  await expect(cancelled.promise).resolves.toBeUndefined();
});

test("answers /livez for a node that's running a statement, and nothing else", async () => {
  const unblocked = Promise.withResolvers<void>();
  const { url, liveness } = await start(async () => {
    await unblocked.promise;
    return new Response(null, { status: 418 });
  });
  const statusOf = async (path: string) => (await fetch(url + path)).status;
  const readiness = statusOf("/readyz");

  liveness[0] = 200;
  expect(await statusOf("/livez?settings=changed")).toBe(200);
  liveness[0] = 503;
  expect(await statusOf("/livez")).toBe(503);
  liveness[0] = 0;
  unblocked.resolve();

  expect([await statusOf("/livez"), await readiness]).toEqual([418, 418]);
});

test("passes on the client's address and certificate", async () => {
  const authority = new Authority("Authority");
  const tls = { ...authority.issue({ name: "server", ips: ["127.0.0.1"] }), ca: authority.pem };
  const remotes: unknown[] = [];
  const handler: HttpHandler = (_, { remote } = {}) => {
    remotes.push([remote?.address, remote?.certificate?.()]);
    return new Response(null);
  };
  const { listener } = await start(handler, { tls });

  const credentials = { ...authority.issue({ name: "alice" }), ca: authority.pem };
  await once(get({ ...listener.address, ...credentials, agent: false }), "response");

  expect(remotes).toEqual([[expect.stringContaining("127.0.0.1:"), { name: "alice" }]]);
});

test("switches to new certificates, and rejects invalid ones", async () => {
  const [older, newer] = [new Authority("Older"), new Authority("Newer")];
  const tlsOf = (authority: Authority) => ({
    ...authority.issue({ name: "server", ips: ["127.0.0.1"] }),
    ca: authority.pem,
  });
  const { listener } = await start(() => new Response(null), { tls: tlsOf(older) });
  const client = { ...listener.address, ...newer.issue({ name: "alice" }), ca: newer.pem };
  const connect = () => once(get({ ...client, agent: false }), "response");

  expect(() => listener.setTls({ ...tlsOf(newer), key: tlsOf(older).key })).toThrow("tls.key");
  listener.setTls(tlsOf(newer));

  await expect.poll(connect).toMatchObject([{ statusCode: 200 }]);
});

test("rejects a method that the node's thread can't represent", async () => {
  const { listener } = await start(() => new Response(null));

  const request = send({ ...listener.address, method: "TRACE", agent: false }).end();

  expect(await once(request, "response")).toMatchObject([{ statusCode: 400 }]);
});

test("doesn't finish closing until a request in flight has its response", async () => {
  const arrived = Promise.withResolvers<void>();
  const response = Promise.withResolvers<Response>();
  const { listener, url } = await start(() => {
    arrived.resolve();
    return response.promise;
  });
  const fetching = fetch(url);
  await arrived.promise;

  const closing = listener.close(60_000);

  expect(await Promise.race([closing, nextTurn("still open")])).toBe("still open");
  response.resolve(new Response(null, { status: 418, headers: { connection: "close" } }));
  expect((await fetching).status).toBe(418);
  await closing;
});

test("reports a port that's in use, and frees its own port when closed", async () => {
  const { listener } = await start(() => new Response(null));
  const again = () => start(() => new Response(null), { listen: listener.address });

  await expect(again()).rejects.toMatchObject({ code: "QUORATE_ADDRESS_IN_USE" });
  await listener.close(0);

  await expect(again()).resolves.toBeDefined();
});
