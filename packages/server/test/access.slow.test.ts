// Tokens, certificates, roles, limits and the audit, on the sockets of both ports.

import { EventEmitter, once } from "node:events";
import { connect as connectSocket } from "node:net";
import { connect, type ConnectOptions } from "@quorate/client";
import { fetchWith } from "@quorate/client/internal";
import { VirtualClock } from "@quorate/memory";
import { migratePath } from "@quorate/state/internal";
import { Authority } from "@quorate/testkit/certificates";
import { describe, expect, onTestFinished, test } from "vitest";
import { type Context, Hono } from "hono";
import { respond, requireRole, streamChanges } from "../src/http/index.ts";
import { call } from "./support/callers.ts";
import { AccessControl, type Caller } from "../src/access/access-control.ts";
import { queryActions } from "../src/access/authorization.ts";
import {
  type AccessLimits,
  type AuditRecord,
  hashToken,
  type Role,
  serve,
  type ServeOptions,
} from "../src/index.ts";
import { hit, longNames, type Shop } from "./support/cluster.ts";
import { singleMember } from "./support/single-member.ts";

const grant = (name: string, role: Role) => ({ name, role, hash: hashToken(`${name}-token`) });
const [viewer, app, operator] = [
  grant("viewer", "read"),
  grant("app", "write"),
  grant("operator", "admin"),
];
const tokens = [viewer, app, operator];
const watchPath = '/v1/watch/counters/get?input="hits"';
const loopback = { host: "127.0.0.1", port: 0 };

async function start(options: ServeOptions = {}) {
  const audit: AuditRecord[] = [];
  const node = await singleMember();
  onTestFinished(() => node.close());
  const service = await serve(node, {
    http: 0,
    client: 0,
    access: { tokens },
    onAudit: (record) => audit.push(record),
    ...options,
  });
  onTestFinished(() => service.close());
  const ending = new AbortController();
  onTestFinished(() => ending.abort());
  const client = (port: "url" | "clientUrl", credentials: Partial<ConnectOptions>) => {
    const made = connect<Shop>({ endpoints: [service[port] ?? ""], ...credentials });
    onTestFinished(() => made.close());
    return made;
  };
  const ask = (token: string | undefined, path: string, init: RequestInit = {}) =>
    fetchWith({ token })(`${service.url}${path}`, {
      headers: { "content-type": "application/json" },
      signal: ending.signal,
      ...init,
    });
  return { node, service, audit, client, ask };
}

describe.each(["url", "clientUrl"] as const)("a client at %s", (port) => {
  test.each([undefined, "wrong", operator.hash.slice("sha256:".length)])(
    "is rejected with the token %s",
    async (token) => {
      const started = await start();
      const client = started.client(port, { token });
      const rejected = { code: "QUORATE_UNAUTHENTICATED", outcome: "none", retryable: false };
      await expect(client.call.counters.add(hit)).rejects.toMatchObject({ code: rejected.code });
      await expect(client.read.counters.get("hits")).rejects.toMatchObject(rejected);
      await expect(client.status(started.service[port] ?? "")).rejects.toMatchObject(rejected);
      await expect(
        client.watch.counters.get("hits")[Symbol.asyncIterator]().next(),
      ).rejects.toMatchObject(rejected);
    },
  );

  test("may do what its role includes, and its administrative requests are recorded", async () => {
    const { client, audit } = await start();
    const as = (name: string) => client(port, { token: `${name}-token` });
    expect(await as("app").call.counters.add(hit)).toBe(1);
    await expect(as("viewer").call.counters.add(hit)).rejects.toMatchObject({
      code: "QUORATE_FORBIDDEN",
    });
    expect(await as("viewer").read.counters.get("hits")).toBe(1);
    await expect(as("app").transferLeadership()).rejects.toMatchObject({
      code: "QUORATE_FORBIDDEN",
    });
    await expect(as("operator").transferLeadership()).rejects.toMatchObject({
      code: "QUORATE_TRANSFER_REJECTED",
    });
    expect(audit).toMatchObject([
      { client: "app", action: "transfer leadership", result: "QUORATE_FORBIDDEN" },
      { client: "operator", action: "transfer leadership", result: "QUORATE_TRANSFER_REJECTED" },
    ]);
  });

  test("needs the role admin for an administrative command, also within a batch", async () => {
    const { client, audit, ask } = await start();
    const writer = client(port, { token: "app-token" });
    const forbidden = { code: "QUORATE_FORBIDDEN" };
    await expect(writer.call.counters.reset("hits")).rejects.toMatchObject(forbidden);
    await expect(
      writer.batch(({ counters }) => [counters.add(hit), counters.reset("hits")]),
    ).rejects.toMatchObject(forbidden);
    await expect(
      writer.batch(({ counters }) => [counters.reset("hits")], { atomic: true }),
    ).rejects.toMatchObject(forbidden);
    expect(
      (await ask("app-token", "/v1/call/counters/%72eset", { method: "POST", body: '"hits"' }))
        .status,
    ).toBe(403);
    await client(port, { token: "operator-token" }).call.counters.reset("hits");
    expect(audit).toHaveLength(5);
    expect(audit[4]).toMatchObject({
      client: "operator",
      action: "counters.reset",
      input: "",
      result: "ok",
    });
  });

  test("has its administrative commands recorded also with open access", async () => {
    const { client, audit } = await start({ access: "open" });
    await client(port, {}).call.counters.reset("hits");
    expect(audit).toMatchObject([{ client: "anonymous", action: "counters.reset", result: "ok" }]);
  });

  test("loses its watch with its token, and continues if it has a new one", async () => {
    const { service, client } = await start();
    let token = "app-token";
    const [revoked, rotating] = [client(port, { token }), client(port, { token: () => token })];
    await rotating.call.counters.add(hit);
    const watch = revoked.watch.counters.get("hits")[Symbol.asyncIterator]();
    expect((await watch.next()).value).toBe(1);
    token = "next-token";
    service.setAccess({ tokens: [grant("next", "write")] });
    expect(await rotating.call.counters.add(hit)).toBe(2);
    await expect(watch.next()).rejects.toMatchObject({ code: "QUORATE_UNAUTHENTICATED" });
  });

  test("has its local copy paused for as long as its token is refused", async () => {
    const { service, client, node } = await start();
    await node.call.counters.add(hit);
    const statuses = new EventEmitter();
    const copy = await client(port, { token: "operator-token" }).copy.counters.counters({
      onStatus: ({ error }) => statuses.emit(error?.code ?? "current"),
    });
    const refused = once(statuses, "QUORATE_UNAUTHENTICATED");
    service.setAccess({ tokens: [app] });
    await refused;
    await node.call.counters.add(hit);
    expect([copy.signal.aborted, copy.isCurrent, copy.get("hits")]).toEqual([false, false, 1]);
    const current = once(statuses, "current");
    service.setAccess({ tokens: [app, operator] });
    await current;
    expect(copy.get("hits")).toBe(2);
  });

  test("loses an unpublished feed with the admin role, but keeps its watches", async () => {
    const { client, service, node } = await start();
    const demoted = client(port, { token: "operator-token" });
    await demoted.call.counters.add(hit);
    const feed = demoted.changes.counters.counters();
    const watch = demoted.watch.counters.get("hits");
    await Promise.all([feed.next(), watch.next()]);
    const next = feed.next().catch((error: unknown) => error);
    service.setAccess({ tokens: [grant("operator", "read")] });
    await node.call.counters.add(hit);
    expect(await next).toMatchObject({
      code: "QUORATE_FORBIDDEN",
      hint: expect.stringContaining("publishedTables"),
    });
    expect((await watch.next()).value).toBe(2);
  });

  test("loses its watches when it becomes a monitor", async () => {
    const { client, service, node } = await start();
    const watch = client(port, { token: "viewer-token" }).watch.counters.get("hits");
    await watch.next();
    service.setAccess({ tokens: [grant("viewer", "monitor")] });
    await node.call.counters.add(hit);
    await expect(watch.next()).rejects.toMatchObject({ code: "QUORATE_FORBIDDEN" });
  });

  test("shares its limit of watches with its event streams", async () => {
    const { client, ask } = await start({ access: { tokens, limits: { maxWatches: 1 } } });
    const watching = client(port, { token: "app-token" });
    await watching.watch.counters.get("hits")[Symbol.asyncIterator]().next();
    const limited = await ask("app-token", watchPath);
    expect([limited.status, limited.headers.get("retry-after")]).toEqual([429, "1"]);
    expect((await ask("viewer-token", watchPath)).status).toBe(200);
    await watching.close();
    await expect.poll(async () => (await ask("app-token", watchPath)).status).toBe(200);
  });

  test.each(["request", "response"])(
    "is limited after a large %s, and other clients are not",
    async (large) => {
      const { client, ask, node } = await start({
        access: { tokens, limits: { bytesPerSecond: 100 } },
      });
      const name = "x".repeat(100_000);
      await node.batch((planned) => longNames(25).map((each) => planned.counters.add(each)));
      const { counters } = client(port, { token: "app-token" }).read;
      await (large === "request" ? counters.get(name) : counters.all());
      expect(await (await ask("app-token", "/v1/status")).json()).toMatchObject({
        code: "QUORATE_RATE_LIMITED",
        retryable: true,
      });
      expect((await ask("viewer-token", "/v1/status")).status).toBe(200);
    },
  );

  test("retries calls beyond its limit of requests, and each takes effect once", async () => {
    const { client, node } = await start({ access: { tokens, limits: { requestsPerSecond: 20 } } });
    const { counters } = client(port, { token: "app-token", timeoutMs: 30_000 }).call;
    const startMs = performance.now();
    await Promise.all(Array.from({ length: 25 }, () => counters.add(hit)));
    expect(performance.now() - startMs).toBeGreaterThan(240);
    expect(await node.read.counters.get("hits")).toBe(25);
  });
});

test("requests are limited per second and name, also over a reload", async () => {
  const clock = new VirtualClock();
  const limits: AccessLimits = { requestsPerSecond: 2 };
  const control = new AccessControl({ access: { tokens, limits }, clock });
  const request = (token: string) => () => (control.identify(token) as Caller).countRequest();
  await clock.run(60_000);
  expect(request("app-token")).not.toThrow();
  expect(request("app-token")).not.toThrow();
  control.replace({ tokens: [{ ...app, hash: hashToken("next"), limits }] });
  expect(request("next")).toThrow('"app" has reached its limit of 2 requests per second');
  await clock.run(500);
  expect(request("next")).not.toThrow();
  expect(request("next")).toThrow("limit");
});

test("an event stream sends nothing after its token was revoked", async () => {
  const { service, ask, node } = await start();
  const stream = await ask("viewer-token", watchPath);
  service.setAccess({ tokens: [app] });
  await node.call.counters.add({ name: "hits", by: 4711 });
  expect(await stream.text()).not.toContain("4711");
});

test("a monitor only reaches the routes that ask for its role, and they show it no data", async () => {
  const feed = (c: Context) => streamChanges(c, "counters.counters", { membersOf: () => ({}) });
  const { ask } = await start({
    access: { tokens: [viewer, grant("scraper", "monitor")] },
    routes: new Hono()
      .get("/plain", (c) => c.text("data"))
      .get("/depth", requireRole("monitor"), (c) => c.text("3"))
      .get("/feed", requireRole("monitor"), feed),
  });
  expect((await ask("scraper-token", "/plain")).status).toBe(403);
  expect((await ask("scraper-token", "/depth")).status).toBe(200);
  expect((await ask("scraper-token", "/feed")).status).toBe(403);
  expect((await ask("viewer-token", "/feed")).status).toBe(200);
});

test("HEAD of an event stream leaves no watch open", async () => {
  const { ask } = await start({ http: { ...loopback, limits: { maxWatches: 1 } } });
  await ask("app-token", watchPath, { method: "HEAD" });
  expect((await ask("app-token", watchPath)).status).toBe(200);
});

test("routes of the application get no request without a token, and no command with the role read", async () => {
  const { ask } = await start({
    routes: new Hono()
      .get("/add", async (c) => respond(c, { value: await call.counters.add(hit, c) }))
      .get("/*", requireRole("admin"), (c) => c.text("a secret of the application")),
  });
  expect((await ask("viewer-token", "/add")).status).toBe(403);
  expect((await ask("app-token", "/other")).status).toBe(403);
  expect(await (await ask(undefined, "/livez")).text()).toBe('{"status":"ok"}\n');
  expect(
    await (await ask(undefined, "/", { headers: { accept: "text/html" } })).text(),
  ).not.toContain("a secret of");
});

test("a browser without a token gets status 401 and the page, which asks for one", async () => {
  const { ask } = await start();
  const [rejected, allowed] = [
    await ask(undefined, "/", { headers: { accept: "text/html" } }),
    await ask("viewer-token", "/"),
  ];
  expect([rejected.status, allowed.status]).toEqual([401, 200]);
  expect(rejected.headers.get("content-security-policy")).toContain("default-src 'none'");
  expect(await rejected.text()).toContain("Enter a token");
});

test("the preflight of a listed host needs no token, permits the client's route alone, and reveals nothing", async () => {
  const { ask } = await start({ http: { ...loopback, hosts: ["shop.example"] } });
  const headers = { origin: "https://shop.example" };
  const preflight = await ask(undefined, "/v1/client", { method: "OPTIONS", headers });
  expect([preflight.status, await preflight.text()]).toEqual([204, ""]);
  expect(
    [...preflight.headers].filter(([name]) => !/^(?:date|connection|keep-alive)$/.test(name)),
  ).toEqual([
    ["access-control-allow-headers", "authorization, content-type, raft-cluster-id"],
    ["access-control-allow-origin", "https://shop.example"],
    ["access-control-expose-headers", "raft-cluster-id, raft-key-window-ms"],
    ["access-control-max-age", "600"],
  ]);
  expect((await ask(undefined, "/v1/client", { method: "POST", headers })).status).toBe(401);
  expect((await ask(undefined, "/v1/status", { method: "OPTIONS", headers })).status).toBe(401);
});

test("the audit has client, address, request and result, and no ordinary requests", async () => {
  const { ask, audit } = await start();
  const input = '{"priority":3}';
  await ask("operator-token", "/v1/status");
  await ask("operator-token", "/v1/cluster/members/a", { method: "PATCH", body: input });
  const address = expect.stringMatching(/^127\.0\.0\.1:\d+$/);
  expect(audit).toEqual([
    { client: "operator", address, action: "PATCH /v1/cluster/members/a", input, result: "ok" },
  ]);
});

test.each([
  [{ http: { host: "0.0.0.0", port: 0 }, access: undefined }, "`access` option is required"],
  [{ client: { host: "0.0.0.0", port: 0 } }, "unencrypted"],
  [
    { access: { tokens: [{ ...app, hash: "app-token" }] } },
    /^access.tokens\[0].hash must be "sha256:" followed .* `hashToken`, not the token itself\)$/,
  ],
  [{ access: { tokens: [app, { ...app, role: "admin" }] } }, "twice"],
  [{ access: { tokens, limits: { watches: 1 } } }, "access.limits.watches must be one of the keys"],
  [{ access: {} }, "must list"],
  [{ access: null }, "access must be"],
])("serve rejects %j", async (options, message) => {
  await expect(start(options as ServeOptions)).rejects.toThrow(message);
});

test("neither a reload nor a port of its own opens a node by accident", async () => {
  const { service, node, ask } = await start();
  expect(() => service.setAccess(undefined)).toThrow("can't switch");
  expect((await ask(undefined, "/v1/status")).status).toBe(401);
  await expect(serve(node, { client: { host: "0.0.0.0", port: 0 } })).rejects.toThrow(
    "`access` option is required",
  );
});

describe("with TLS", () => {
  const [authority, other] = [new Authority(), new Authority("Other")];
  const own = authority.issue({ name: "a", ips: ["127.0.0.1"], uris: ["quorate://counting/a"] });
  const tls = { ca: authority.pem, ...own };
  const billing = { ...tls, ...authority.issue({ name: "billing" }) };
  const forged = { ...tls, ...other.issue({ name: "billing", ips: ["127.0.0.1"] }) };
  const access = { tokens, certificates: [{ name: "billing", role: "write" as const }] };
  const options = { access, http: { ...loopback, tls }, client: { ...loopback, tls } };

  test.each(["url", "clientUrl"] as const)(
    "a certificate is an alternative to a token at %s",
    async (port) => {
      const { client, service } = await start(options);
      const rejected = { code: "QUORATE_UNAUTHENTICATED" };
      const certified = client(port, { tls: billing });
      expect(await certified.call.counters.add(hit)).toBe(1);
      expect(
        await client(port, { tls: { ca: tls.ca }, token: "viewer-token" }).read.counters.get(
          "hits",
        ),
      ).toBe(1);
      await expect(certified.transferLeadership()).rejects.toMatchObject({
        code: "QUORATE_FORBIDDEN",
      });
      await expect(client(port, { tls: forged }).read.counters.all()).rejects.toMatchObject(
        rejected,
      );
      service.setAccess({ tokens });
      await expect(certified.read.counters.all()).rejects.toMatchObject(rejected);
    },
  );

  test("the metrics have the remaining time of the certificates of both ports", async () => {
    const { service } = await start(options);
    const text = await (await fetchWith({ tls: billing })(`${service.url}/metrics`, {})).text();
    expect(text).toMatch(/remaining_days.*use="http"\} \d.*\n.*use="client"\} \d/);
  });

  test("the certificate of a node gives no access", async () => {
    const { service } = await start(options);
    const response = await fetchWith({ tls })(`${service.url}/v1/cluster/members`, {});
    expect(response.status).toBe(401);
  });

  test("new connections get the new certificate, and open ones lose a removed authority", async () => {
    const { service } = await start(options);
    const status = async (used: object) =>
      (await fetchWith({ tls: used })(`${service.url}/v1/status`, {})).json();
    expect(await status(billing)).toMatchObject({ id: "a" });
    service.setHttpTls({ ...tls, ca: other.pem });
    expect(await status(billing)).toMatchObject({ status: 401 });
    service.setHttpTls({ ...forged, ca: other.pem });
    expect(await status({ ...forged, ca: other.pem })).toMatchObject({ id: "a" });
  });

  test("connections that never finish their handshake do not keep out health checks", async () => {
    const { service } = await start({
      http: {
        ...options.http,
        limits: {
          maxConnections: 1,
          probeConnections: 0,
          headersTimeoutMs: 600_000,
          requestTimeoutMs: 600_000,
        },
      },
    });
    const silent = connectSocket(Number(new URL(service.url ?? "").port), "127.0.0.1").resume();
    const closed = once(silent, "close");
    await once(silent, "connect");
    expect((await fetchWith({ tls })(`${service.url}/livez`, {})).status).toBe(200);
    await closed;
  });
});

test("the built-in command for migrations needs the role admin, on both ports", async () => {
  const { client, ask } = await start();
  const post = (token: string) =>
    ask(token, "/v1/call/quorate/migrate", { method: "POST", body: '"counters.step"' });
  expect((await post("app-token")).status).toBe(403);
  // The state has no such step.
  expect((await post("operator-token")).status).toBe(404);
  const migrate = () => [{ path: migratePath, input: "counters.step" }] as never;
  await expect(client("clientUrl", { token: "app-token" }).batch(migrate)).rejects.toMatchObject({
    code: "QUORATE_FORBIDDEN",
  });
});

test.each([
  [{ "x-forwarded-for": "203.0.113.7, 10.0.0.1" }, /^203.0.113.7, 10.0.0.1$/],
  [{ "x-forwarded-for": "forged", "x-real-ip": "203.0.113.7" }, /^forged; 203.0.113.7$/],
  [{ forwarded: "for=203.0.113.7" }, /^for=203.0.113.7$/],
  [{ "x-forwarded-for": `${"1".repeat(5000)}, 10.0.0.1` }, /^…1{1014}, 10.0.0.1$/],
])("an audit record marks a proxy's claim as unverified (%#)", async (headers, claim) => {
  const { ask, audit } = await start();
  await ask("app-token", "/v1/cluster/snapshot", { headers });
  const unverifiedForwardedFor = expect.stringMatching(claim);
  const address = expect.stringContaining("127.0.0.1");
  expect(audit).toMatchObject([{ address, unverifiedForwardedFor, result: "QUORATE_FORBIDDEN" }]);
});

describe("prefixes", () => {
  const scoped = { ...app, prefixes: ["shop/"] };
  const prefixRule = { routes: [], namesOf: ({ input }: { input: unknown }) => [input] };

  test("are rejected unless the service has a rule for them", async () => {
    await expect(start({ access: { tokens: [scoped] } })).rejects.toThrow("`prefixes`");
    const reader = { ...app, readPrefixes: ["flags/"] };
    await expect(start({ access: { tokens: [reader] } })).rejects.toThrow("`readPrefixes`");
  });

  test("don't hide an attempt to use an admin route from the audit log", async () => {
    const { ask, audit } = await start({ access: { tokens: [scoped] }, prefixRule });
    await ask("app-token", "/v1/cluster/snapshot");
    expect(audit).toMatchObject([{ client: "app", result: "QUORATE_FORBIDDEN" }]);
  });

  test("also limit a client certificate", async () => {
    const certificates = [{ name: "shop", role: "write", prefixes: ["shop/"] }] as const;
    const access = new AccessControl({ access: { certificates }, prefixRule });
    const caller = access.identify(undefined, { certificate: () => ({ name: "shop" }) }) as Caller;
    const read = (input: string) =>
      caller.permissions?.require([{ type: "query", path: "", input }]);
    await expect(read("shop/a")).resolves.toEqual({ id: "shop" });
    await expect(read("bank/a")).rejects.toMatchObject({ code: "QUORATE_FORBIDDEN" });
  });

  test("only let a client certificate read its read prefixes", async () => {
    const certificates = [{ name: "shop", role: "write", readPrefixes: ["flags/"] }] as const;
    const access = new AccessControl({ access: { certificates }, prefixRule });
    const caller = access.identify(undefined, { certificate: () => ({ name: "shop" }) }) as Caller;
    const use = (type: "call" | "query") =>
      caller.permissions?.require([{ type, path: "", input: "flags/a" }]);
    await expect(use("query")).resolves.toEqual({ id: "shop" });
    await expect(use("call")).rejects.toMatchObject({ code: "QUORATE_FORBIDDEN" });
  });

  describe("and a change feed", () => {
    const input = { table: "shop.carts", prefix: "shop/" };
    const actions = queryActions({ path: "quorate.changes", input });
    const permissionsWith = (parts: ConstructorParameters<typeof AccessControl>[0]) => {
      const access = new AccessControl({ access: { tokens: [scoped] }, ...parts });
      return (access.identify("app-token") as Caller).permissions;
    };
    const feeds = ["shop.carts"];

    test("only go together if the rule lists its table", async () => {
      const lenient = { routes: [], namesOf: () => ["shop/"] };
      const follow = (listed?: readonly string[]) =>
        permissionsWith({ prefixRule: { ...lenient, feeds: listed } })?.require(actions);
      await expect(follow(feeds)).resolves.toEqual({ id: "app" });
      await expect(follow(["shop.orders"])).rejects.toMatchObject({ code: "QUORATE_FORBIDDEN" });
      await expect(follow()).rejects.toMatchObject({ code: "QUORATE_FORBIDDEN" });
    });

    test("still need `authorize`, which can't mistake the feed for a list", async () => {
      const asked: unknown[] = [];
      const authorize = { allow: (action: unknown) => asked.push(action) < 0 };
      const permissions = permissionsWith({ prefixRule: { ...prefixRule, feeds }, authorize });
      await expect(permissions?.require(actions)).rejects.toThrow("doesn't have permission");
      expect(asked).toEqual([
        { type: "changes", path: "shop.carts", user: { id: "app" }, role: "write" },
      ]);
    });

    test("stay allowed when the feed is authorized again", async () => {
      const clock = new VirtualClock();
      const failures: unknown[] = [];
      const permissions = permissionsWith({ prefixRule: { ...prefixRule, feeds }, clock });
      const stop = permissions?.keepChecking(actions, (error) => failures.push(error));
      await clock.run(30_000);
      stop?.();
      expect(failures).toEqual([]);
    });
  });

  test("keep a client away from routes and middleware that the rule doesn't list", async () => {
    const routes = new Hono().get("/added", (c) => c.text("secret"));
    routes.use("/middleware", async (c, _next) => c.text("secret"));
    const { ask } = await start({ access: { tokens: [scoped] }, prefixRule, routes });
    expect((await ask("app-token", "/added")).status).toBe(403);
    const unmatched = await ask("app-token", "/middleware");
    expect(await unmatched.json()).toMatchObject({ hint: expect.stringContaining("proxy") });
  });
});
