// Sends every HTTP route and client request without a token, with each role and with a read prefix,
// and checks who is let in and who sees stored data. If you add a route or a kind of request, this
// fails until you decide both in the tables below.

import { mkdtemp, rm } from "node:fs/promises";
import { createConnection } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  type ClientRequest,
  contentType,
  decodeHttpRequest,
  encodeRequest,
  encodeStreamRequest,
  helloFrame,
  MessageWriter,
  type StreamRequest,
} from "@quorate/client/protocol";
import { FrameReader } from "@quorate/connection";
import { messageOf } from "@quorate/contracts";
import { startService } from "@quorate/counter";
import { memoryLogStorage, memoryNetwork, memorySnapshotStore } from "@quorate/memory";
import { hashToken, type RunningService, serve } from "@quorate/server";
import { roles } from "@quorate/server/internal";
import { openDatabase } from "@quorate/sqlite";
import { hrana } from "@quorate/sqlite/hrana";
import { type Call, defineState, table } from "@quorate/state";
import { encodeCall } from "@quorate/state/protocol";
import { afterAll, beforeAll, describe, expect, test } from "vitest";

/** Each client's token is the name of its role. */
const clients = ["anyone", ...roles] as const;
type Client = (typeof clients)[number];
/** The lowest role that's let in, and whether the response then contains stored data. */
type Decision = readonly [lowest: Client, shows: "data" | "nothing"];
type Row = readonly [route: string, ...Decision, path?: string, body?: unknown];
type Served = Pick<RunningService, "url" | "clientUrl" | "routes" | "close">;

/** Part of every stored key and value, apart from the key `known` that requests have to name. */
const SECRET = "classified";
const SECRET_COUNT = 731_731_731;
const storedData = new RegExp(`${SECRET}|${SECRET_COUNT}`);
const refusal = /QUORATE_(UNAUTHENTICATED|FORBIDDEN)/;

const vault = defineState({
  tables: { hidden: table<string>("hidden"), shown: table<string>("shown") },
  publishedTables: ["shown"],
  commands: {
    fill({ hidden, shown }) {
      hidden.set(SECRET, SECRET);
      shown.set(SECRET, SECRET);
      return SECRET;
    },
  },
  queries: { get: ({ hidden }) => hidden.get(SECRET) },
});

const get = { path: "vault.get" };
const rows = (name: string) => ({ path: "quorate.rows", input: { table: `vault.${name}` } });
const feed = (name: string) => ({ ...rows(name), path: "quorate.changes" });
const inUrl = ({ path, input }: Call) =>
  `${path.replace(".", "/")}?input=${JSON.stringify(input ?? null)}`;
const sql = "select body from notes";
const pipeline = { requests: [{ type: "execute", stmt: { sql } }, { type: "close" }] };

const builtInRoutes: readonly Row[] = [
  ["GET /livez", "anyone", "nothing"],
  ["GET /readyz", "anyone", "nothing"],
  ["GET /", "monitor", "nothing"],
  ["GET /openapi.json", "monitor", "nothing"],
  ["GET /metrics", "monitor", "nothing"],
  ["GET /v1/status", "monitor", "nothing", "/v1/status?confirm=true"],
  ["GET /v1/status/leader", "monitor", "nothing"],
  ["GET /v1/status/minute", "monitor", "nothing"],
  ["GET /v1/status/usage", "monitor", "nothing"],
  ["GET /v1/status/members/:id", "monitor", "nothing", "/v1/status/members/n1"],
  [
    "GET /v1/status/members/:id/diagnostics",
    "monitor",
    "nothing",
    "/v1/status/members/n1/diagnostics",
  ],
  ["GET /v1/events", "monitor", "nothing", "/v1/events?follow=false"],
  ["GET /v1/data", "monitor", "nothing"],
  ["GET /v1/cluster/members", "monitor", "nothing"],
  // The requests that this route carries are listed in `clientRequests`.
  ["POST /v1/client", "monitor", "nothing"],
  ["POST /v1/cluster/members", "admin", "nothing"],
  ["PATCH /v1/cluster/members", "admin", "nothing"],
  ["PATCH /v1/cluster/members/:id", "admin", "nothing"],
  ["DELETE /v1/cluster/members/:id", "admin", "nothing"],
  ["POST /v1/cluster/members/:id/readmission", "admin", "nothing"],
  ["POST /v1/cluster/leader-transfer", "admin", "nothing"],
  ["POST /v1/cluster/migrations", "admin", "nothing"],
  ["POST /v1/cluster/snapshot", "admin", "nothing"],
  ["GET /v1/cluster/snapshot", "admin", "data"],
];

/** For an application with one published table, one unpublished table and remote SQL. */
const applicationRoutes: readonly Row[] = [
  ...builtInRoutes,
  ["POST /v1/call/:definition/:command", "write", "data", "/v1/call/vault/fill"],
  ["POST /v1/read/:definition/:query", "read", "data", "/v1/read/vault/get"],
  [
    "POST /v1/read/:definition/:query",
    "read",
    "data",
    "/v1/read/quorate/rows",
    rows("shown").input,
  ],
  [
    "POST /v1/read/:definition/:query",
    "admin",
    "data",
    "/v1/read/quorate/rows",
    rows("hidden").input,
  ],
  ["GET /v1/read/:definition/:query", "read", "data", `/v1/read/${inUrl(get)}`],
  ["GET /v1/read/:definition/:query", "read", "data", `/v1/read/${inUrl(rows("shown"))}`],
  ["GET /v1/read/:definition/:query", "admin", "data", `/v1/read/${inUrl(rows("hidden"))}`],
  ["GET /v1/watch/:definition/:query", "read", "data", `/v1/watch/${inUrl(get)}`],
  ["GET /v1/watch/:definition/:query", "read", "data", `/v1/watch/${inUrl(rows("shown"))}`],
  ["GET /v1/watch/:definition/:query", "admin", "data", `/v1/watch/${inUrl(rows("hidden"))}`],
  ["GET /v1/changes/:definition/:table", "read", "data", "/v1/changes/vault/shown"],
  ["GET /v1/changes/:definition/:table", "admin", "data", "/v1/changes/vault/hidden"],
  ["POST /v1/data/sql", "admin", "data", "/v1/data/sql", { sql }],
  ["GET /v2", "read", "nothing"],
  ["GET /v3", "read", "nothing"],
  ["POST /v2/pipeline", "read", "data", "/v2/pipeline", pipeline],
  ["POST /v3/pipeline", "read", "data", "/v3/pipeline", pipeline],
  ["POST /v3/cursor", "read", "data", "/v3/cursor", { batch: { steps: [{ stmt: { sql } }] } }],
];

const counterRoutes: readonly Row[] = [
  ...builtInRoutes,
  [
    "POST /v1/call/:definition/:command",
    "admin",
    "nothing",
    "/v1/call/locks/revoke",
    { name: "other" },
  ],
  ["POST /v1/read/:definition/:query", "read", "data", "/v1/read/locks/list"],
  ["GET /v1/read/:definition/:query", "read", "data", "/v1/read/locks/listJobs?input={}"],
  ["GET /v1/watch/:definition/:query", "read", "data", "/v1/watch/locks/list?input={}"],
  ["GET /v1/changes/:definition/:table", "read", "data", "/v1/changes/counters/counters"],
  ["GET /v1/changes/:definition/:table", "read", "data", "/v1/changes/registers/registers"],
  ["GET /v1/changes/counters", "read", "data"],
  ["GET /v1/changes/registers", "read", "data"],
  ["POST /v1/data/sql", "admin", "nothing"],
  ["GET /v1/watch", "read", "data", "/v1/watch?registers=known"],
  ["GET /v1/locks", "read", "data"],
  ["GET /v1/jobs", "read", "data"],
  ["GET /v1/counters", "read", "data"],
  ["GET /v1/counters/:name", "read", "data", "/v1/counters/known"],
  [
    "POST /v1/counters/:name/increments",
    "write",
    "data",
    "/v1/counters/known/increments",
    { by: 0 },
  ],
  ["PUT /v1/counters/:name", "write", "nothing", "/v1/counters/other", { value: 1 }],
  ["DELETE /v1/counters/:name", "write", "nothing", "/v1/counters/other"],
  ["DELETE /v1/counters", "write", "nothing", "/v1/counters?prefix=other"],
  ["GET /v1/registers", "read", "data"],
  ["GET /v1/registers/:key", "read", "data", "/v1/registers/known"],
  ["PUT /v1/registers/:key", "write", "nothing", "/v1/registers/other", { value: 1 }],
  [
    "POST /v1/registers/:key/compare-and-set",
    "write",
    "data",
    "/v1/registers/known/compare-and-set",
    { expected: 1, value: 2 },
  ],
  ["DELETE /v1/registers/:key", "write", "nothing", "/v1/registers/other"],
  ["DELETE /v1/registers", "write", "nothing", "/v1/registers?prefix=other"],
  [
    "POST /v1/batch",
    "write",
    "data",
    "/v1/batch",
    { writes: [{ type: "increment", name: "known", by: 0 }] },
  ],
];

/** These cover every name that the rows above write to. */
const readPrefixes = ["known", "other"];
/** The routes that let a read prefix see its data, each with a request that stays within it. */
const readPrefixRequests: Readonly<Record<string, readonly [path: string, body?: unknown]>> = {
  "POST /v1/read/:definition/:query": ["/v1/read/registers/get", "known"],
  "GET /v1/read/:definition/:query": ['/v1/read/registers/get?input="known"'],
  "GET /v1/watch/:definition/:query": ['/v1/watch/registers/get?input="known"'],
  "GET /v1/changes/:definition/:table": ["/v1/changes/registers/registers?prefix=known"],
  "GET /v1/changes/counters": ["/v1/changes/counters?prefix=known"],
  "GET /v1/changes/registers": ["/v1/changes/registers?prefix=known"],
  "GET /v1/watch": ["/v1/watch?registers=known"],
  "GET /v1/jobs": ["/v1/jobs?prefix=known"],
  "GET /v1/locks": ["/v1/locks?prefix=known"],
  "GET /v1/counters": ["/v1/counters?prefix=known"],
  "GET /v1/counters/:name": ["/v1/counters/known"],
  "GET /v1/registers": ["/v1/registers?prefix=known"],
  "GET /v1/registers/:key": ["/v1/registers/known"],
};

type RequestRow = readonly [name: string, ...Decision, request: ClientRequest | StreamRequest];

const conditions = { forward: false, minIndex: 0, maxAgeMs: Infinity, timeoutMs: 60_000 };
const query = (call: Call): ClientRequest => {
  const linearizable = { ...conditions, consistency: "linearizable" } as const;
  return { type: "query", call: encodeCall(call), conditions: linearizable };
};
const watch = (call: Call): ClientRequest => ({
  type: "watch",
  call: encodeCall(call),
  minIndex: 0,
});
const stream = (type: StreamRequest["type"], call: Call): StreamRequest => {
  const started = [{ id: 1, digest: undefined, content: encodeRequest(watch(call)).content }];
  return { type, streamId: type, replacedId: undefined, ended: [], started };
};
const fill = encodeCall({ path: "vault.fill" });

const clientRequests: readonly RequestRow[] = [
  ["status", "monitor", "nothing", { type: "status" }],
  ["a query", "read", "data", query(get)],
  ["published rows", "read", "data", query(rows("shown"))],
  ["unpublished rows", "admin", "data", query(rows("hidden"))],
  ["a write", "write", "data", { type: "write", request: fill }],
  ["a forwarded write", "write", "data", { type: "write", request: fill, forward: true }],
  ["a transfer", "admin", "nothing", { type: "transfer", to: "other" }],
];
const requestsOverTcp: readonly RequestRow[] = [
  ...clientRequests,
  ["a watch", "read", "data", watch(get)],
  ["a watch of unpublished rows", "admin", "data", watch(rows("hidden"))],
  ["a published feed", "read", "data", watch(feed("shown"))],
  ["an unpublished feed", "admin", "data", watch(feed("hidden"))],
  ["a cancellation", "monitor", "nothing", { type: "cancel" }],
  ["a cluster ID", "monitor", "nothing", { type: "cluster", clusterId: "other" }],
];
const requestsOverHttp: readonly RequestRow[] = [
  ...clientRequests,
  ["a watch", "read", "data", stream("open", get)],
  ["a watch of unpublished rows", "admin", "data", stream("open", rows("hidden"))],
  ["a published feed", "read", "data", stream("open", feed("shown"))],
  ["an unpublished feed", "admin", "data", stream("open", feed("hidden"))],
  ["a change to a stream", "read", "nothing", stream("change", get)],
  ["a watch outside a stream, which is invalid", "monitor", "nothing", watch(get)],
];

const services = new Map<string, Served>();
const served = (name: string): Served => services.get(name) ?? expect.unreachable();
let data = "";

beforeAll(async () => {
  const tokens = roles.map((role) => ({ name: role, role, hash: hashToken(role) }));
  const ports = { http: 0, client: 0, access: { tokens } };

  data = await mkdtemp(join(tmpdir(), "quorate-roles-"));
  const db = await openDatabase({ data, state: { vault }, onEvent: () => {} });
  services.set("an application", await serve(db, { ...ports, routes: hrana(db) }));
  await db.migrate(["create table notes (body)"]);
  await db.sql`insert into notes (body) values (${SECRET})`;
  await db.node.call.vault.fill();

  const parts = { storage: memoryLogStorage(), transport: memoryNetwork().transport("n1") };
  const snapshots = { store: memorySnapshotStore() };
  const cluster = { id: "n1", members: { n1: {} }, onEvent: () => {} };
  const limited = { name: "reader", role: "write", prefixes: ["own/"], readPrefixes } as const;
  const access = { tokens: [...tokens, { ...limited, hash: hashToken("reader") }] };
  const counter = await startService({ ...cluster, ...parts, ...ports, access, snapshots });
  services.set("the counter service", counter);
  await counter.node.ready();
  const { counters, registers, locks } = counter.node.call;
  const claim = { id: "id", owner: SECRET, ttlMs: 600_000 };
  for (const name of ["known", SECRET]) {
    await counters.add({ name, by: SECRET_COUNT });
    await registers.set({ key: name, value: SECRET });
    await Object(locks).acquire({ ...claim, name, waits: true });
  }
  await Object(locks).startRun({ ...claim, name: "known", dueAt: 1, previousDueAt: 0 });
}, 120_000);

afterAll(async () => {
  await Promise.all(Array.from(services.values(), (service) => service.close()));
  await rm(data, { recursive: true, force: true });
}, 120_000);

describe.each([
  ["an application", applicationRoutes],
  ["the counter service", counterRoutes],
])("%s", (name, decided) => {
  test("has no route without a decision", () => {
    const routes = served(name).routes.map(({ method, path }) => `${method} ${path}`);
    expect(new Set(routes)).toEqual(new Set(decided.map(([route]) => route)));
  });

  test.for(decided)("%s lets in %s and shows %s", async ([route, lowest, shows, path, json]) => {
    const { url, request } = requestTo(served(name), route, [path, json]);
    const outcomes = await outcomesOf((client) => overHttp(url, client, request));
    expect(outcomes).toEqual(expectedOf([lowest, shows]));
  });
});

describe("a token with the write role and a read prefix", () => {
  // The requests that `/v1/client` carries are checked by the counter service's own tests.
  const decided = counterRoutes.filter(
    ([route, lowest]) => lowest !== "anyone" && route !== "POST /v1/client",
  );

  test.for(decided)("can only use %s to read", async ([route, , , path, json]) => {
    const allowed = readPrefixRequests[route];
    const service = served("the counter service");
    const { url, request } = requestTo(service, route, allowed ?? [path, json]);
    const { isRefused, text } = await overHttp(url, "reader", request);
    expect(isRefused).toBe(allowed === undefined);
    expect(storedData.test(text)).toBe(allowed !== undefined);
  });
});

describe("the client protocol", () => {
  test("has no kind of request without a decision", () => {
    const kinds = Array.from({ length: 256 }, (_, kind) => kind).filter(isKnownKind);
    const decided = [...requestsOverTcp, ...requestsOverHttp].map((row) => encoded(row[3]).kind);
    expect(new Set(kinds)).toEqual(new Set(decided));
  });

  test.for(requestsOverTcp)("over TCP, %s lets in %s and shows %s", async (row) => {
    const [, lowest, shows, request] = row;
    const url = served("an application").clientUrl ?? "";
    const outcomes = await outcomesOf((client) => overTcp(url, client, request));
    expect(outcomes).toEqual(expectedOf([lowest, shows]));
  });

  test.for(requestsOverHttp)("over HTTP, %s lets in %s and shows %s", async (row) => {
    const [, lowest, shows, request] = row;
    const { kind, content } = encoded(request);
    const posted = { method: "POST", body: Uint8Array.of(kind, ...content), type: contentType };
    const url = `${served("an application").url}/v1/client`;
    const outcomes = await outcomesOf((client) => overHttp(url, client, posted));
    expect(outcomes).toEqual(expectedOf([lowest, shows]));
  });
});

type Reply = { readonly isRefused: boolean; readonly text: string };

function requestTo(
  service: Served,
  route: string,
  [path, json]: readonly [path: string | undefined, body?: unknown],
) {
  const [method = "", pattern] = route.split(" ");
  const body = method === "GET" || method === "DELETE" ? null : JSON.stringify(json ?? {});
  const request = { method, body, type: "application/json" };
  return { url: `${service.url}${path ?? pattern}`, request };
}

async function outcomesOf(send: (client: Client) => Promise<Reply>) {
  const outcomes = [];
  for (const client of clients) {
    const { isRefused, text } = await send(client);
    outcomes.push({ client, isRefused, seesData: storedData.test(text) });
  }
  return outcomes;
}

function expectedOf([lowest, shows]: Decision) {
  return clients.map((client, rank) => {
    const isRefused = rank < clients.indexOf(lowest);
    return { client, isRefused, seesData: !isRefused && shows === "data" };
  });
}

/** Reads the response until it ends or shows data, since a watch never ends. */
async function overHttp(
  url: string,
  client: Client | "reader",
  {
    method,
    body,
    type,
  }: { method: string; body: string | Uint8Array<ArrayBuffer> | null; type: string },
): Promise<Reply> {
  const token = client === "anyone" ? {} : { authorization: `Bearer ${client}` };
  const response = await fetch(url, { method, body, headers: { ...token, "content-type": type } });
  let text = JSON.stringify([...response.headers]);
  for await (const chunk of response.body ?? []) {
    text += Buffer.from(chunk).toString("latin1");
    if (storedData.test(text)) break;
  }
  // The client protocol reports some failures in the body of a 200 response.
  const hasFailed = response.headers.get("content-type") === contentType && refusal.test(text);
  return { isRefused: hasFailed || [401, 403].includes(response.status), text };
}

/** Returns the first response. A status request follows the requests that don't have one. */
async function overTcp(
  url: string,
  client: Client,
  request: ClientRequest | StreamRequest,
): Promise<Reply> {
  const isAnswered = request.type !== "cancel" && request.type !== "cluster";
  const requests = isAnswered ? [request] : [request, { type: "status" } as const];
  const frames = new MessageWriter("requests");
  for (const [at, { kind, content }] of requests.map(encoded).entries()) {
    frames.add(at + 1, kind, content);
  }
  const { hostname, port } = new URL(url);
  await using socket = createConnection(Number(port), hostname);
  const answer = Promise.withResolvers<string>();
  const limits = { welcome: 1024, rejection: 1024, responses: 2 ** 24, alive: 0 };
  const reader = new FrameReader(limits, (type, payload) => {
    if (type === "welcome") socket.write(frames.take());
    else if (type !== "alive") answer.resolve(Buffer.from(payload).toString("latin1"));
  });
  socket.on("data", (bytes: Buffer) => reader.push(bytes)).on("error", answer.reject);
  socket.write(helloFrame(client === "anyone" ? undefined : client));
  const text = await answer.promise;
  return { isRefused: refusal.test(text), text };
}

function encoded(request: ClientRequest | StreamRequest) {
  return "streamId" in request ? encodeStreamRequest(request) : encodeRequest(request);
}

function isKnownKind(kind: number): boolean {
  try {
    decodeHttpRequest(Uint8Array.of(kind));
    return true;
  } catch (error) {
    return !messageOf(error).includes("unknown request kind");
  }
}
