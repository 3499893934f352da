// Without `access` or `identify`, a service refuses every sign of a caller on another host.

import { once } from "node:events";
import { request } from "node:http";
import { text } from "node:stream/consumers";
import { connect } from "@quorate/client";
import { expect, onTestFinished, test } from "vitest";
import { Hono } from "../src/http/index.ts";
import { serve, type ServeOptions } from "../src/index.ts";
import { checkAdminOptions } from "../src/internal.ts";
import type { Shop } from "./support/cluster.ts";
import { singleMember } from "./support/single-member.ts";

const needsAccess = {
  code: "QUORATE_OPTIONS_INVALID",
  message: expect.stringContaining("`access`"),
};
const localOnly = { code: "QUORATE_FORBIDDEN", reason: "localOnly", node: null };
const loopback = { host: "127.0.0.1", port: 0 };
const routes = new Hono().get("/own", (c) => c.text("private"));

async function start(options: ServeOptions) {
  const node = await singleMember();
  onTestFinished(() => node.close());
  const service = await serve(node, { routes, ...options });
  onTestFinished(() => service.close());
  return service;
}

async function get(url: string, headers: Record<string, string>) {
  const [response] = await once(request(url, { headers }).end(), "response");
  return { status: response.statusCode, body: await text(response) };
}

test.each([{}, { http: 0 }, { client: 0 }])(
  "`handle` refuses requests with %j",
  async (options) => {
    const { handle } = await start(options);
    const response = await handle(new Request("http://localhost/own"));
    expect(await response.json()).toMatchObject({ ...localOnly, status: 403 });
  },
);

test("a client of a mounted service is told what to set", async () => {
  const { handle } = await start({});
  await using client = connect<Shop>({
    endpoints: ["https://shop.example"],
    fetch: async (url, init) => handle(new Request(url, init)),
  });
  await expect(client.read.counters.all()).rejects.toMatchObject({
    code: "QUORATE_FORBIDDEN",
    hint: expect.stringContaining("`access`"),
  });
});

test.each([[[]], [["localhost"]], [["shop.example"]]])(
  "options for mounting with the hosts %j need `access`",
  async (hosts) => {
    await expect(start({ http: { hosts } })).rejects.toMatchObject(needsAccess);
  },
);

test.each(["shop.example", "localhost.example", "notlocalhost", "10.0.0.1", "127.0.0.1.example"])(
  "the host name %s needs `access`",
  async (host) => {
    const http = { ...loopback, hosts: ["localhost", host] };
    await expect(start({ http })).rejects.toMatchObject(needsAccess);
    expect(() => checkAdminOptions(http)).toThrow(expect.objectContaining(needsAccess));
  },
);

test.each(["localhost", "shop.localhost", "127.0.0.2", "[::1]"])(
  "the host name %s is local",
  async (host) => {
    const { url } = await start({ http: { ...loopback, hosts: [host] } });
    expect(await get(`${url}/own`, { host })).toEqual({ status: 200, body: "private" });
  },
);

test.each([
  "Forwarded",
  "X-Forwarded-For",
  "X-Forwarded-Host",
  "X-Forwarded-Proto",
  "X-Real-IP",
  "Via",
  "CF-Connecting-IP",
  "True-Client-IP",
  "X-Envoy-External-Address",
])("a request with the %s header is refused", async (name) => {
  const { url } = await start({ http: 0 });
  const responses = await Promise.all(
    ["/own", "/v1/cluster/snapshot", "/metrics", "/"].map((path) =>
      get(url + path, { [name]: "" }),
    ),
  );
  expect(responses.map(({ body }) => JSON.parse(body))).toMatchObject(
    responses.map(() => localOnly),
  );
});

test("a proxy's health check only gets a status code", async () => {
  const { url } = await start({ http: 0 });
  expect(await get(`${url}/readyz`, { via: "1.1 proxy" })).toEqual({ status: 200, body: "" });
});

test("a request that was addressed to another host's IP address is refused", async () => {
  const { url } = await start({ http: 0 });
  expect(await get(`${url}/own`, { host: "203.0.113.7" })).toMatchObject({ status: 403 });
});

test("`allow` doesn't let in outside callers by itself, because they'd all be admins", async () => {
  const authorize = { allow: () => true };
  const http = { ...loopback, hosts: ["shop.example"] };
  await expect(start({ http, authorize })).rejects.toMatchObject(needsAccess);
  expect(() => checkAdminOptions({ ...http, authorize })).toThrow(
    expect.objectContaining(needsAccess),
  );

  const { url } = await start({ http: 0, authorize });
  const proxied = await get(`${url}/v1/cluster/snapshot`, { "x-forwarded-for": "10.0.0.9" });
  expect(JSON.parse(proxied.body)).toMatchObject(localOnly);
});

test.each([
  ["http://localhost/own", {}, 200],
  ["http://localhost/own", { "x-forwarded-for": "10.0.0.9" }, 403],
  ["http://shop.example/own", {}, 403],
  ["http://203.0.113.7/own", {}, 403],
  ["http://localhost/v1/cluster/snapshot", {}, 403],
])("with only `allow`, `handle` answers %s and %j with %i", async (url, headers, status) => {
  const { handle } = await start({ authorize: { allow: () => true } });
  expect(await handle(new Request(url, { headers }))).toHaveProperty("status", status);
});

const identify = () => ({ id: "ann" });

test.each<ServeOptions>([{ access: "open" }, { authorize: { identify, allow: () => true } }])(
  "outside callers are served with %o",
  async (options) => {
    const http = { ...loopback, hosts: ["shop.example"] };
    const { url, handle } = await start({ http, ...options });
    const proxied = await get(`${url}/own`, {
      host: "shop.example",
      "x-forwarded-for": "10.0.0.9",
    });
    const mounted = await handle(new Request("http://shop.example/own"));
    expect([proxied.body, await mounted.text()]).toEqual(["private", "private"]);
  },
);

test('removing `access: "open"` from a running service refuses outside callers', async () => {
  const service = await start({ http: 0, access: "open" });
  service.setAccess(undefined);
  expect(await get(`${service.url}/own`, { via: "1.1 proxy" })).toMatchObject({ status: 403 });
});
