// The option `authorize`: every way to the state passes it, on both ports.

import { connect } from "@quorate/client";
import { VirtualClock } from "@quorate/memory";
import { afterEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { AccessControl } from "../src/access/access-control.ts";
import { Hono } from "hono";
import { openScope, scopeOf } from "../src/http/context.ts";
import { countResponse } from "../src/http/middleware/usage.ts";
import { read } from "./support/callers.ts";
import { type Authorization, hashToken, serve, type ServeOptions } from "../src/index.ts";
import { Cluster, type Shop } from "./support/cluster.ts";
import { singleMember } from "./support/single-member.ts";

/** Each user has the counter with its name, and all share the counter `common`. */
const ownCounters: Authorization = {
  identify({ token, headers }) {
    const id = token ?? /user=(\w+)/.exec(headers.get("cookie") ?? "")?.[1];
    return id === undefined ? undefined : { id };
  },
  allow({ user, path, input }) {
    const name: unknown = path === "counters.add" ? Object(input).name : input;
    return name === user.id || name === "common";
  },
};
const forbidden = { code: "QUORATE_FORBIDDEN", outcome: "none", retryable: false };
const addTo = (name: string) => ({ name, by: 1 });

async function start(options: ServeOptions = {}) {
  const node = await singleMember();
  const service = await serve(node, { http: 0, client: 0, authorize: ownCounters, ...options });
  onTestFinished(() => service.close());
  const client = (port: "url" | "clientUrl", token: string | undefined) => {
    const made = connect<Shop>({ endpoints: [service[port] ?? ""], token });
    onTestFinished(() => made.close());
    return made;
  };
  const ask = async (user: string, line: string, body?: unknown) => {
    const [method = "", path] = line.split(" ");
    const json = { "content-type": "application/json", "idempotency-key": "k" };
    const headers = { cookie: `user=${user}`, ...(body !== undefined && json) };
    const init = { method, headers, body: JSON.stringify(body) };
    return service.handle(new Request(`http://localhost${path}`, init));
  };
  return { node, client, ask };
}

describe.each(["url", "clientUrl"] as const)("a client at %s", (port) => {
  test("may call, read and watch only what its user is allowed", async () => {
    const { node, client } = await start();
    const ann = client(port, "ann");
    expect(await ann.call.counters.add(addTo("ann"))).toBe(1);
    expect(await ann.read.counters.get("ann")).toBe(1);
    expect((await ann.watch.counters.get("ann").next()).value).toBe(1);
    const attempts = await Promise.allSettled([
      ann.call.counters.add(addTo("bob")),
      ann.batch((call) => [call.counters.add(addTo("ann")), call.counters.add(addTo("bob"))]),
      ann.batch((call) => [call.counters.add(addTo("bob"))], { atomic: true }),
      ann.read.counters.get("bob"),
      ann.watch.counters.get("bob").next(),
      ann.changes.counters.counters().next(),
      ann.transferLeadership(),
    ]);
    expect(attempts).toMatchObject(Array.from({ length: 7 }, () => ({ reason: forbidden })));
    expect(await node.read.counters.all()).toEqual({ ann: 1 });
  });

  test("gets a decision for each call of one turn", async () => {
    const ann = (await start()).client(port, "ann");
    const calls = ["ann", "bob", "common"].map((name) => ann.call.counters.add(addTo(name)));
    const results = await Promise.allSettled(calls);
    expect(results).toMatchObject([{ value: 1 }, { reason: forbidden }, { value: 1 }]);
  });

  test("is rejected without a user", async () => {
    const reading = (await start()).client(port, undefined).read.counters.get("common");
    await expect(reading).rejects.toMatchObject({ code: "QUORATE_UNAUTHENTICATED" });
  });

  test("does not get the stored result of another user with the same key", async () => {
    const { client } = await start();
    const addAs = (user: string) =>
      client(port, user).call.counters.add(addTo("common"), { idempotencyKey: "k" });
    expect([await addAs("ann"), await addAs("bob"), await addAs("ann")]).toEqual([1, 2, 1]);
  });

  test("with the role read can be kept from the feeds", async () => {
    const { client } = await start({
      access: { tokens: [{ name: "page", role: "read", hash: hashToken("secret") }] },
      authorize: { allow: ({ type, role }) => type !== "changes" || role !== "read" },
    });
    const page = client(port, "secret");
    expect(await page.read.counters.all()).toEqual({});
    await expect(page.changes.counters.counters().next()).rejects.toMatchObject(forbidden);
  });
});

test.each<[string, unknown?]>([
  ["POST /v1/call/counters/add", addTo("bob")],
  ["POST /v1/read/counters/get", "bob"],
  ['GET /v1/read/counters/get?input="bob"'],
  ['GET /v1/watch/counters/get?input="bob"'],
  ["GET /v1/changes/counters/counters"],
  ["POST /v1/read/quorate/changes", { table: "counters.counters" }],
  ["GET /v1/cluster/snapshot"],
  ["DELETE /v1/cluster/members/a"],
  ["GET /all"],
])("%s is rejected for another user, although access is open", async (line, body) => {
  const { ask } = await start({
    routes: new Hono().get("/all", async (c) => c.json(await read.counters.all(undefined, c))),
  });
  expect(await (await ask("ann", line, body)).json()).toMatchObject(forbidden);
});

test("the header Idempotency-Key belongs to its user, whose client shares it", async () => {
  const { ask, client } = await start();
  const addAs = async (user: string) =>
    (await ask(user, "POST /v1/call/counters/add", addTo("common"))).json();
  expect([await addAs("ann"), await addAs("bob")]).toMatchObject([{ result: 1 }, { result: 2 }]);
  const ann = client("clientUrl", "ann");
  expect(await ann.call.counters.add(addTo("common"), { idempotencyKey: "k" })).toBe(1);
});

test("an exception rejects the request, and only the service learns its text", async () => {
  const onDefect = vi.fn<(error: unknown) => void>();
  const authorize = { allow: () => Promise.reject(new Error("private")) };
  const { ask } = await start({ access: "open", authorize, onDefect });
  const text = await (await ask("ann", "POST /v1/call/counters/add", addTo("ann"))).text();
  const problem = {
    code: "QUORATE_INTERNAL",
    reason: "authorize",
    status: 503,
    outcome: "none",
  };
  expect(JSON.parse(text)).toMatchObject(problem);
  expect(text).not.toContain("private");
  expect(onDefect).toHaveBeenCalledWith(new Error("private"));
});

test("a misspelled authorize is rejected", async () => {
  await using node = await singleMember();
  const authorize = { allow: () => true, identity: () => undefined };
  await expect(serve(node, { authorize })).rejects.toMatchObject({
    code: "QUORATE_OPTIONS_INVALID",
  });
});

test("server-sent events end when their permission does", async () => {
  const clock = new VirtualClock({ idleTurns: 12 });
  const caller = new AccessControl({ clock, authorize: { allow: () => false } }).identify(
    undefined,
  );
  const events = new ReadableStream({ pull: (stream) => stream.enqueue(Uint8Array.of(1)) });
  const app = new Hono();
  app.use(async (c, next) => {
    openScope(c, undefined as never, caller as never);
    await next();
    countResponse(c);
  });
  app.get("/", (c) => {
    scopeOf(c).streamedActions.push({ type: "query", path: "counters.all", input: undefined });
    return c.body(events, 200, { "content-type": "text/event-stream" });
  });
  const response = await app.request("/", {}, {});
  expect(response.status).toBe(200);
  const reader = response.body?.getReader();
  expect((await reader?.read())?.done).toBe(false);
  await clock.run(10_000);
  expect((await reader?.read())?.done).toBe(true);
});

describe.each(["tcp", "http"] as const)("in time, over %s", (wire) => {
  let cluster: Cluster;
  afterEach(() => cluster.close());

  test("a watch outlives a token that was renewed, and ends at a logout", async () => {
    const login = { valid: "first", sent: "first" };
    const authorize: Authorization = {
      identify: ({ token }) => (token === login.valid ? { id: "ann" } : undefined),
      allow: () => true,
    };
    cluster = await Cluster.start({}, {}, { authorize });
    const client = cluster.connect(wire, undefined, { token: () => login.sent, insecure: true });
    const values = client.watch.counters.get("ann");
    await cluster.settle(values.next());
    Object.assign(login, { valid: "second", sent: "second" });
    await cluster.clock.run(11_000);
    await cluster.settle(client.call.counters.add(addTo("ann")));
    expect((await cluster.settle(values.next())).value).toBe(1);
    login.valid = "none";
    const unauthenticated = { code: "QUORATE_UNAUTHENTICATED" };
    await expect(cluster.settle(values.next())).rejects.toMatchObject(unauthenticated);
  });

  test("a watch ends when its permission is withdrawn", async () => {
    const rule = { isAllowed: true };
    cluster = await Cluster.start({}, {}, { authorize: { allow: () => rule.isAllowed } });
    const values = cluster.connect(wire).watch.counters.all();
    await cluster.settle(values.next());
    rule.isAllowed = false;
    await expect(cluster.settle(values.next())).rejects.toMatchObject(forbidden);
  });
});

test("commands of one connection keep their order, however long the decisions take", async () => {
  const second = Promise.withResolvers<boolean>();
  const allow: Authorization["allow"] = ({ input }) => {
    if (Object(input).by === 1) return second.promise;
    setImmediate(second.resolve, true);
    return true;
  };
  const client = (await start({ authorize: { allow } })).client("clientUrl", undefined);
  const calls = [1, 10].map((by) =>
    client.call.counters.add({ name: "n", by }, { idempotencyKey: `${by}` }),
  );
  expect(await Promise.all(calls)).toEqual([1, 11]);
});
