// What remote callers are told when the application's code throws, or when they lack a role.

import { inspect } from "node:util";
import { connect } from "@quorate/client";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { startNode } from "@quorate/node";
import { defineState, rejection, table } from "@quorate/state";
import { Hono } from "hono";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { streamChanges } from "../src/http/state.ts";
import { hashToken, serve, type ServeOptions } from "../src/index.ts";

const SECRET = "hunter2";
const defect = expect.objectContaining({ message: SECRET });

function fail(): never {
  throw new Error(SECRET);
}

const shop = defineState({
  tables: { notes: table<string>("notes") },
  commands: {
    fail,
    refuse: () => rejection("SOLD_OUT", { item: "tea" }),
    echo: (_tables, bytes: Uint8Array) => bytes,
    reset: ({ notes }) => notes.set("a", ""),
  },
  adminCommands: ["reset"],
  queries: { fail },
});
const state = { shop };

/** Serves the follower or leader of a cluster with two nodes. */
async function served(role: "leader" | "follower", options: ServeOptions = {}) {
  const network = memoryNetwork();
  const onCommandFailed = vi.fn<(failure: unknown) => void>();
  const onDefect = vi.fn<(error: unknown) => void>();
  const common = { cluster: "shop", members: { a: "a", b: "b" }, state, onCommandFailed };
  const start = (id: string) =>
    startNode({
      ...common,
      id,
      storage: memoryLogStorage(),
      transport: network.transport(id),
      onEvent: () => {},
    });
  const [a, b] = await Promise.all([start("a"), start("b")]);
  await Promise.all([a.ready(), b.ready()]);
  const node = a.raft.currentStatus().role === role ? a : b;
  const service = await serve(node, { http: 0, client: 0, onDefect, ...options });
  onTestFinished(async () => {
    await Promise.all([a.close({ timeoutMs: 0 }), b.close({ timeoutMs: 0 })]);
    await service.close();
  });
  return { node, service, onCommandFailed, onDefect };
}

describe.each([
  ["url", "leader"],
  ["clientUrl", "leader"],
  ["url", "follower"],
  ["clientUrl", "follower"],
] as const)("a client at the %s of a %s", (port, role) => {
  async function connected() {
    const parts = await served(role);
    const client = connect<typeof state>({ endpoints: [String(parts.service[port])] });
    onTestFinished(() => client.close());
    return { ...parts, client };
  }

  test("doesn't see the text of a command's exception", async () => {
    const { client, node, onCommandFailed } = await connected();
    const batch = () => client.batch((call) => [call.shop.fail(), call.shop.refuse()]);

    const alone = await client.call.shop.fail().catch((error: unknown) => error);
    const together = await Promise.allSettled([
      ...Array.from({ length: 40 }, () => client.call.shop.fail()),
      client.batch((call) => [call.shop.fail()], { atomic: true }),
      batch(),
    ]);
    const batched = await batch();

    const seen = inspect([alone, together, batched], { depth: null });
    expect(seen).not.toContain(SECRET);
    expect(alone).toMatchObject({ code: "QUORATE_COMMAND_FAILED", outcome: "none" });
    expect(batched).toMatchObject([
      { reason: { code: "QUORATE_COMMAND_FAILED", details: { path: "shop.fail" } } },
      { reason: { code: "SOLD_OUT", details: { rejection: { item: "tea" } } } },
    ]);
    expect(onCommandFailed).toHaveBeenCalledWith({ path: "shop.fail", error: defect });
    await expect(node.call.shop.fail()).rejects.toThrow(SECRET);
    const bytes = new TextEncoder().encode("QUORATE_COMMAND_FAILED");
    expect(await client.call.shop.echo(bytes)).toEqual(bytes);
  });

  test("doesn't see the text of a query's exception", async () => {
    const { client, onDefect } = await connected();

    const watch = client.watch.shop.fail()[Symbol.asyncIterator]();
    const results = await Promise.allSettled([client.read.shop.fail(), watch.next()]);

    expect(inspect(results, { depth: null })).not.toContain(SECRET);
    const failed = { reason: { code: "QUORATE_INTERNAL" } };
    expect(results).toMatchObject([failed, failed]);
    expect(onDefect).toHaveBeenCalledWith(defect);
  });
});

test("a change feed doesn't show the text of an exception from `membersOf`", async () => {
  const routes = new Hono();
  routes.get("/notes", (c) => streamChanges(c, "shop.notes", { membersOf: fail }));
  const { node, service, onDefect } = await served("leader", { routes });
  await node.call.shop.reset();

  const text = await (await fetch(`${service.url}/notes`)).text();

  expect(text).toContain("QUORATE_INTERNAL");
  expect(text).not.toContain(SECRET);
  expect(onDefect).toHaveBeenCalledWith(defect);
});

test.each([
  ["reset", "admin", [{ client: "page", action: "shop.reset", result: "QUORATE_FORBIDDEN" }]],
  ["refuse", "write", []],
])("a reader who calls %s is told to get the %s role", async (command, role, audited) => {
  const records: unknown[] = [];
  const { service } = await served("leader", {
    access: { tokens: [{ name: "page", role: "read", hash: hashToken("page") }] },
    onAudit: (record) => records.push(record),
  });

  const response = await fetch(`${service.url}/v1/call/shop/${command}`, {
    method: "POST",
    headers: { authorization: "Bearer page" },
  });

  const detail = expect.stringContaining(`requires the "${role}" role`);
  expect(await response.json()).toMatchObject({ status: 403, detail });
  expect(records).toMatchObject(audited);
});

test("a request that still has its path prefix is told to strip it", async () => {
  const { service } = await served("leader", { access: "open" });

  const response = await service.handle(new Request("http://localhost/quorate/v1/status"));

  const hint = expect.stringContaining("strip the prefix");
  expect(await response.json()).toMatchObject({ status: 404, hint });
});
