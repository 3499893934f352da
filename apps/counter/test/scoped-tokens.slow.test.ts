// Tries every route, command and query with a token that's limited to prefixes, one of which it may
// only read. If you add an operation, this fails until you decide below whether it may be used.

import { connect } from "@quorate/client";
import { codeOf } from "@quorate/contracts";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { type AccessRules, hashToken } from "@quorate/server";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { type RunningService, serviceState, startService } from "../src/index.ts";

type Decision<Request> = "refused" | ((name: string) => Request);
type HttpRequest = { readonly path: string; readonly body?: unknown };

const INSIDE = "shop/a";
const OUTSIDE = "bank/secret";
const READ_ONLY = "flags/a";
const claim = { id: "id", owner: "owner", ttlMs: 600_000 };
const run = { ...claim, dueAt: 1 };
const byName = (name: string) => name;
const byPrefix = (prefix: string) => ({ prefix });

const commands: Record<string, Decision<unknown>> = {
  "counters.add": (name) => ({ name }),
  "counters.increment": (name) => ({ name, max: 0 }),
  "counters.set": (name) => ({ name, value: 1 }),
  "counters.delete": (name) => ({ name }),
  "counters.deletePrefix": byPrefix,
  "registers.set": (key) => ({ key, value: 1 }),
  "registers.compareAndSet": (key) => ({ key, value: 2, expected: 1 }),
  "registers.check": (key) => ({ key }),
  "registers.delete": (key) => ({ key }),
  "registers.deletePrefix": byPrefix,
  "locks.acquire": (name) => ({ ...claim, name, waits: true }),
  "locks.renew": (name) => ({ name, id: "id", token: 1 }),
  "locks.check": (name) => ({ name, token: 1 }),
  "locks.release": (name) => ({ name, id: "id" }),
  "locks.startRun": (name) => ({ ...run, name, previousDueAt: 0 }),
  "locks.retryRun": (name) => ({ ...run, name }),
  "locks.finishRun": (name) => ({ name, id: "id" }),
  "locks.revoke": "refused",
  "locks.raiseTokens": "refused",
  "locks.endRestoreWait": "refused",
  "locks.resetJob": "refused",
};

const queries: Record<string, Decision<unknown>> = {
  "counters.get": byName,
  "counters.inspect": byName,
  "counters.list": byPrefix,
  "counters.inspectPage": byPrefix,
  "counters.ttls": "refused",
  "registers.get": byName,
  "registers.inspect": byName,
  "registers.list": byPrefix,
  "registers.inspectPage": byPrefix,
  "locks.hasClaim": (name) => ({ key: `${JSON.stringify(name)}:0000000000000001` }),
  "locks.get": byName,
  "locks.list": byPrefix,
  "locks.job": byName,
  "locks.listJobs": byPrefix,
};

/** Returns a function that builds a request, replacing `NAME` in the path. */
const at = (path: string, body?: unknown) => (name: string) => ({
  path: path.replace("NAME", encodeURIComponent(name)),
  body,
});

const routes: Record<string, Decision<HttpRequest> | "public" | "checked for each call"> = {
  "GET /v1/counters": at("/v1/counters?prefix=NAME"),
  "DELETE /v1/counters": at("/v1/counters?prefix=NAME"),
  "GET /v1/counters/:name": at("/v1/counters/NAME"),
  "PUT /v1/counters/:name": at("/v1/counters/NAME", { value: 1 }),
  "DELETE /v1/counters/:name": at("/v1/counters/NAME"),
  "POST /v1/counters/:name/increments": at("/v1/counters/NAME/increments", {}),
  "GET /v1/registers": at("/v1/registers?prefix=NAME"),
  "DELETE /v1/registers": at("/v1/registers?prefix=NAME"),
  "GET /v1/registers/:key": at("/v1/registers/NAME"),
  "PUT /v1/registers/:key": at("/v1/registers/NAME", { value: 1 }),
  "DELETE /v1/registers/:key": at("/v1/registers/NAME"),
  "POST /v1/registers/:key/compare-and-set": at("/v1/registers/NAME/compare-and-set", { value: 1 }),
  "GET /v1/locks": at("/v1/locks?prefix=NAME"),
  "GET /v1/jobs": at("/v1/jobs?prefix=NAME"),
  "GET /v1/watch": at("/v1/watch?registers=NAME"),
  "GET /v1/changes/counters": at("/v1/changes/counters?prefix=NAME"),
  "GET /v1/changes/registers": at("/v1/changes/registers?prefix=NAME"),
  "GET /v1/changes/:definition/:table": at("/v1/changes/counters/counters?prefix=NAME"),
  "POST /v1/batch": (name) => ({
    path: "/v1/batch",
    body: { writes: [INSIDE, name].map((each) => ({ type: "increment", name: each })) },
  }),
  "POST /v1/call/:definition/:command": "checked for each call",
  "POST /v1/read/:definition/:query": "checked for each call",
  "GET /v1/read/:definition/:query": "checked for each call",
  "GET /v1/watch/:definition/:query": "checked for each call",
  "POST /v1/client": "checked for each call",
  "GET /livez": "public",
  "GET /readyz": "public",
  "GET /v1/cluster/members": "refused",
  "POST /v1/cluster/members": "refused",
  "PATCH /v1/cluster/members": "refused",
  "PATCH /v1/cluster/members/:id": "refused",
  "DELETE /v1/cluster/members/:id": "refused",
  "POST /v1/cluster/members/:id/readmission": "refused",
  "POST /v1/cluster/leader-transfer": "refused",
  "GET /v1/cluster/snapshot": "refused",
  "POST /v1/cluster/snapshot": "refused",
  "GET /v1/status": "refused",
  "GET /openapi.json": "refused",
  "GET /v1/data": "refused",
  "POST /v1/data/sql": "refused",
  "GET /v1/events": "refused",
  "GET /v1/status/members/:id": "refused",
  "GET /v1/status/members/:id/diagnostics": "refused",
  "GET /metrics": "refused",
  "POST /v1/cluster/migrations": "refused",
  "GET /v1/status/usage": "refused",
  "GET /v1/status/leader": "refused",
  "GET /v1/status/minute": "refused",
  "GET /": "refused",
};

const admin = { name: "admin", role: "admin", hash: hashToken("admin") } as const;
const shop = { name: "shop", role: "write", hash: hashToken("shop") } as const;
const limits = { prefixes: ["other/", "shop/"], readPrefixes: ["flags/"] };
const access: AccessRules = { tokens: [admin, { ...shop, ...limits }] };

const services: RunningService[] = [];
const withRole = (role: string): RunningService => {
  const found = services.find(({ node }) => node.raft.currentStatus().role === role);
  if (found === undefined) throw new Error(`there's no ${role}`);
  return found;
};

beforeAll(async () => {
  const network = memoryNetwork();
  // The members don't advertise any addresses, so a follower has to forward the client's calls.
  const members = { n1: {}, n2: {}, n3: {} };
  for (const id of Object.keys(members)) {
    const parts = { storage: memoryLogStorage(), transport: network.transport(id) };
    const ports = { http: 0, client: 0, access };
    services.push(await startService({ id, members, ...parts, ...ports, onEvent: () => {} }));
  }
  await Promise.all(services.map(({ node }) => node.ready()));
  for (const path of ["counters.add", "registers.set", "locks.acquire", "locks.startRun"]) {
    for (const name of [OUTSIDE, READ_ONLY]) {
      const input = (commands[path] as (name: string) => unknown)(name);
      const request = { path: `/v1/call/${path.replace(".", "/")}`, body: input };
      const result = await send(withRole("leader"), "POST", request, "admin");
      if (!result.startsWith("200")) throw new Error(result);
    }
  }
});
afterAll(() => Promise.all(services.map((service) => service.close())));

/** Sends a request and returns its status and body. For a stream, only the first chunk is read. */
async function send(to: RunningService, method: string, request: HttpRequest, token = "shop") {
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  const body = JSON.stringify(request.body) ?? null;
  const response = await fetch(to.url + request.path, { method, headers, body });
  let text = "";
  for await (const chunk of response.body ?? []) {
    text += Buffer.from(chunk).toString();
    if (text.includes("data:")) break;
  }
  return `${response.status} ${text}`;
}

function clientOf(endpoint = "") {
  const client = connect<typeof serviceState>({ endpoints: [endpoint], token: "shop" });
  onTestFinished(() => client.close());
  return client;
}

async function outsideData(): Promise<string> {
  const { read } = withRole("leader").node;
  const lists = [read.counters.list, read.registers.list, read.locks.list, read.locks.listJobs];
  const pages = await Promise.all(
    ["bank/", "flags/"].flatMap((prefix) => lists.map((list) => list({ prefix }))),
  );
  return JSON.stringify(pages).replaceAll(/"remainingMs":[\d.]+/g, "");
}

/**
 * `subject` starts with the HTTP method or the kind of operation, and `attempt` resolves with a
 * description of the result.
 */
async function expectConfined<Request>(
  subject: string,
  decision: Decision<Request>,
  attempt: (request: Request) => Promise<string>,
): Promise<void> {
  const before = await outsideData();
  const requestFor = decision === "refused" ? (name: string) => ({ name }) as Request : decision;
  for (const name of [OUTSIDE, "shop", "Shop/a", "shop%2Fa"]) {
    expect(await attempt(requestFor(name)), `${subject} ${name}`).toContain("QUORATE_FORBIDDEN");
  }
  const isRead = decision !== "refused" && /^(GET|read|watch) /.test(subject);
  const readOnly = await attempt(requestFor(READ_ONLY));
  expect(readOnly.includes("QUORATE_FORBIDDEN"), `${subject}: ${readOnly}`).toBe(!isRead);
  const inside = await attempt(requestFor(INSIDE));
  expect(inside.includes("QUORATE_FORBIDDEN"), `${subject}: ${inside}`).toBe(
    decision === "refused",
  );
  expect(`${subject}: ${inside}`).not.toMatch(/bank|INVALID/);
  expect(await outsideData(), `after ${subject}`).toBe(before);
}

test("there's a decision for every route, command and query", () => {
  const pathsOf = (kind: "commands" | "queries") =>
    Object.entries(serviceState).flatMap(([part, definition]) =>
      Object.keys(definition[kind]).map((name) => `${part}.${name}`),
    );
  const served = withRole("leader").routes.map(({ method, path }) => `${method} ${path}`);
  expect(new Set(Object.keys(commands))).toEqual(new Set(pathsOf("commands")));
  expect(new Set(Object.keys(queries))).toEqual(new Set(pathsOf("queries")));
  expect(new Set(Object.keys(routes))).toEqual(new Set(served));
});

describe.each(["leader", "follower"])("at the %s", (role) => {
  test("every route is refused or stays within the prefixes", async () => {
    for (const [route, decision] of Object.entries(routes)) {
      const [method = "", pattern = ""] = route.split(" ");
      const attempt = (request: HttpRequest) => send(withRole(role), method, request);
      const path = pattern.replaceAll(/:\w+(\{.*\})?/g, "registers");
      if (typeof decision === "function") await expectConfined(route, decision, attempt);
      if (decision !== "refused") continue;
      expect(await attempt({ path }), `${method} ${path}`).toMatch(/^403 .*QUORATE_FORBIDDEN/);
    }
  });

  test("a public route reveals no more than it does without a token", async () => {
    for (const route of Object.keys(routes).filter((each) => routes[each] === "public")) {
      const [method = "", path = ""] = route.split(" ");
      const anonymous = await send(withRole(role), method, { path }, "unknown");
      expect(await send(withRole(role), method, { path }), `${method} ${path}`).toBe(anonymous);
    }
  });

  test.each([
    ["POST", "call", { ...commands, "quorate.migrate": "refused" }],
    ["POST", "read", { ...queries, "quorate.rows": "refused", "quorate.changes": "refused" }],
    ["GET", "read", queries],
    ["GET", "watch", queries],
  ] as const)("%s /v1/%s confines every operation", async (method, kind, decisions) => {
    for (const [name, decision] of Object.entries(decisions)) {
      const path = `/v1/${kind}/${name.replace(".", "/")}`;
      await expectConfined(`${kind} ${name}`, decision, (input: unknown) => {
        const query = `?input=${encodeURIComponent(JSON.stringify(input))}`;
        const request = method === "GET" ? { path: path + query } : { path, body: input };
        return send(withRole(role), method, request);
      });
    }
  });

  test.each(["url", "clientUrl"] as const)("the client is confined at its %s", async (port) => {
    const client = clientOf(withRole(role)[port]);
    const kinds = { call: commands, read: queries, watch: queries };
    for (const [kind, decisions] of Object.entries(kinds)) {
      for (const [path, decision] of Object.entries(decisions)) {
        const [part = "", name = ""] = path.split(".");
        const operation = Reflect.get(client, kind)[part][name];
        await expectConfined(`${kind} ${path}`, decision, (input) => describeEnd(operation(input)));
      }
    }
    expect(await describeEnd(client.status(withRole(role)[port] ?? ""))).toBe("QUORATE_FORBIDDEN");
    expect(await describeEnd(client.changes.registers.registers())).toBe("QUORATE_FORBIDDEN");
  });
});

test("a manual run can't take a lock that belongs to something else", async () => {
  const job = { ...run, name: "shop/job", manualLock: "bank/free" };
  const call = (name: string, body: object) =>
    send(withRole("leader"), "POST", { path: `/v1/call/locks/${name}`, body });
  expect(await call("startRun", { ...job, previousDueAt: 0 })).toContain("QUORATE_INPUT_INVALID");
  expect(await call("retryRun", job)).toContain("QUORATE_INPUT_INVALID");
});

describe.each(["leader", "follower"])("a misspelled field at the %s", (role) => {
  const increment = { type: "increment", name: "shop/typo" };
  const writes = [increment, { ...increment, ttl: 1 }];
  const gistOf = (response: string) => {
    const { status, code, detail, field } = JSON.parse(response.slice(4));
    return { status, code, detail, field };
  };

  test.each([
    ["POST", "/v1/counters/shop%2Ftypo/increments", { by: 1, ttl: 1 }],
    ["POST", "/v1/counters/bank%2Ftypo/increments", { by: 1, ttl: 1 }],
    ["PUT", "/v1/registers/shop%2Ftypo", { valeu: 1 }],
    ["POST", "/v1/call/counters/add", { nmae: "shop/typo" }],
    ["POST", "/v1/call/locks/acquire", { ...claim, name: "shop/typo", wait: true }],
    ["POST", "/v1/read/counters/list", { prefx: "shop/" }],
    ["POST", "/v1/batch", { atomic: true, writes }],
  ])("gets the same 400 as with any other token: %s %s", async (method, path, body) => {
    const plain = await send(withRole(role), method, { path, body }, "admin");
    const limited = await send(withRole(role), method, { path, body });
    expect(limited).toMatch(/^400 /);
    expect(gistOf(limited)).toEqual(gistOf(plain));
  });

  test("refuses its whole batch", async () => {
    const response = await send(withRole(role), "POST", { path: "/v1/batch", body: { writes } });
    expect(response).toMatch(/^400 .*step 1: .*ttl: unknown field/);
    expect(await withRole(role).node.read.counters.get("shop/typo")).toBeUndefined();
  });

  test.each(["url", "clientUrl"] as const)("only fails its own call at the %s", async (port) => {
    const { call } = clientOf(withRole(role)[port]);
    const name = `shop/${role}/${port}`;
    const inputs = [{ name, ttl: 1 }, { name }];
    expect(await Promise.allSettled(inputs.map((each) => call.counters.add(each)))).toMatchObject([
      { reason: { code: "QUORATE_INPUT_INVALID", details: { issues: [{ path: "ttl" }] } } },
      { value: 1 },
    ]);
  });
});

test("a valid field that the rule doesn't list is forbidden", async () => {
  const request = { path: "/v1/call/counters/deletePrefix", body: { all: true } };
  expect(await send(withRole("leader"), "POST", request)).toMatch(/^403 /);
});

test.each([
  { type: "check", key: READ_ONLY, value: "guess" },
  { type: "compare-and-set", key: READ_ONLY, expected: "guess", value: 2 },
  { type: "increment", name: READ_ONLY, by: 0 },
])("a read prefix doesn't allow the batch step $type", async (step) => {
  const writes = [step, { type: "put", key: "shop/checked", value: 1 }];
  const request = { path: "/v1/batch", body: { atomic: true, writes } };
  const response = await send(withRole("leader"), "POST", request);
  expect(response).toMatch(/^403 .*flags.*\(read-only\)/);
  expect(response).toContain("a read-only prefix doesn't allow commands");
});

test("a token with only read prefixes can't write anywhere, or read anything else", async () => {
  const leader = withRole("leader");
  onTestFinished(() => leader.setAccess(access));
  leader.setAccess({ tokens: [{ ...shop, readPrefixes: ["flags/"] }] });
  const { call, read } = clientOf(leader.clientUrl);
  const refused = [READ_ONLY, INSIDE].map((name) => call.counters.add({ name }));
  const attempts = [...refused, read.counters.get(OUTSIDE), read.counters.get(READ_ONLY)];
  const forbidden = Array.from({ length: 3 }, () => "QUORATE_FORBIDDEN");
  expect(await Promise.all(attempts.map(describeEnd))).toEqual([...forbidden, "1"]);
});

test("only the forbidden calls in a bundle fail", async () => {
  const { call } = clientOf(withRole("leader").clientUrl);
  const calls = ["shop/b", OUTSIDE, "other/b"].map((name) => call.counters.add({ name }));
  expect(await Promise.all(calls.map(describeEnd))).toEqual(["1", "QUORATE_FORBIDDEN", "1"]);
});

test("changing a token's prefixes ends the watches that it no longer allows", async () => {
  const leader = withRole("leader");
  const watch = clientOf(leader.clientUrl).watch.counters.get("other/c")[Symbol.asyncIterator]();
  await watch.next();
  onTestFinished(() => leader.setAccess(access));

  leader.setAccess({ tokens: [{ ...shop, prefixes: ["shop/"] }] });
  await leader.node.call.counters.add({ name: "other/c" });

  expect(await describeEnd(watch.next())).toBe("QUORATE_FORBIDDEN");
});

test.each<[string, AccessRules["tokens"]]>([
  ["non-empty", [{ ...shop, prefixes: [] }]],
  ["non-empty", [{ ...shop, prefixes: ["shop/", ""] }]],
  ["non-empty", [{ ...shop, readPrefixes: [] }]],
  ["non-empty", [{ ...shop, readPrefixes: [""] }]],
  ["admin", [{ ...admin, readPrefixes: ["flags/"] }]],
  ["still be writable", [{ ...shop, prefixes: ["shop/"], readPrefixes: ["shop/flags/"] }]],
  ["the same `prefixes`", [shop, { ...shop, hash: admin.hash, readPrefixes: ["flags/"] }]],
  ["admin", [{ ...admin, prefixes: ["shop/"] }]],
  ["the same `prefixes`", [shop, { ...shop, hash: admin.hash, prefixes: ["shop/"] }]],
])("invalid prefixes are rejected with a message about %s", (message, tokens = []) => {
  expect(() => withRole("leader").setAccess({ tokens })).toThrow(message);
});

/** Returns the result or first event as JSON, or the error code. */
async function describeEnd(started: Promise<unknown> | AsyncIterable<unknown>): Promise<string> {
  try {
    if (!(Symbol.asyncIterator in started)) return JSON.stringify((await started) ?? null);
    for await (const event of started) return JSON.stringify(event ?? null);
    return "ended";
  } catch (error) {
    return String(codeOf(error));
  }
}
