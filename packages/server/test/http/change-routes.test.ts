// The change feed and migrations of any state at the ports of `serve`.

import { connect } from "@quorate/client";
import { memoryDisk, memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { startNode, type StateNode } from "@quorate/node";
import { defineState, table } from "@quorate/state";
import { beforeEach, expect, test } from "vitest";
import { type RunningService, serve } from "../../src/index.ts";

const notes = defineState({
  tables: { notes: table<string>("notes") },
  commands: {
    set: ({ notes }, key: string) => notes.set(key, "note"),
    remove: ({ notes }, key: string) => void notes.delete(key),
    setLarge: ({ notes }, key: string) => notes.set(key, "x".repeat(5_000_000)),
  },
  migrations: { shout: { table: "notes", each: (note) => `${note}!` } },
});
const state = { notes };
const path = "/v1/changes/notes/notes";

let node: StateNode<typeof state>;
let service: RunningService;

beforeEach(async () => {
  const storage = memoryLogStorage(memoryDisk());
  const transport = memoryNetwork().transport("a");
  node = await startNode({ cluster: "c", id: "a", members: { a: "a" }, state, storage, transport });
  service = await serve(node, {
    access: "open",
    client: 0,
    http: { host: "127.0.0.1", port: 0, limits: { maxWatches: 2 } },
  });
  await node.call.notes.set("a");
  return () => service.close();
});

const send = async (target: string, init?: RequestInit): Promise<Response> =>
  service.handle(new Request(`http://127.0.0.1${target}`, init));

async function open(query = "", headers: Record<string, string> = {}) {
  const { body } = await send(path + query, { headers });
  const reader = (body as ReadableStream<Uint8Array>).getReader();
  const next = async (): Promise<{ id: string; type: string | undefined; data: unknown }> => {
    const text = new TextDecoder().decode((await reader.read()).value);
    if (text.startsWith(":")) return next();
    const field = (name: string) => new RegExp(`^${name}: (.*)$`, "m").exec(text)?.[1];
    const data: unknown = JSON.parse(field("data") ?? "null");
    return { id: field("id") ?? "", type: field("event"), data };
  };
  return { next, cancel: () => reader.cancel() };
}

test("a stream begins with a copy, and Last-Event-ID continues it", async () => {
  const { id, data } = await (await open()).next();
  expect(data).toEqual({ beginsCopy: true, cursor: id, writes: [{ key: "a", value: "note" }] });
  await node.call.notes.remove("a");
  const resumed = await open("?after=ignored", { "last-event-id": id });
  expect((await resumed.next()).data).toEqual({
    cursor: expect.any(String),
    writes: [{ key: "a" }],
  });
});

test("writes outside of the prefix only move the cursor, and only occasionally", async () => {
  const stream = await open("?prefix=b");
  const copy = await stream.next();
  expect(copy.data).toMatchObject({ writes: [] });
  await node.call.notes.set("c");
  await node.call.notes.set("b");
  const own = await stream.next();
  expect(own.data).toMatchObject({ writes: [{ key: "b" }] });
  await node.call.notes.setLarge("c");
  const moved = await stream.next();
  expect(moved.data).toBeNull();
  expect(moved.id).not.toBe(own.id);
});

test.each([
  [`${path}?after=other.1`, 410],
  [`${path}?after=nonsense`, 400],
  ["/v1/changes/notes/missing", 404],
])("%s gets the status %d", async (target, status) => {
  expect((await send(target)).status).toBe(status);
});

test("streams that are not read count for the limit, until they are cancelled", async () => {
  const [stream] = [await open(), await open()];
  expect((await send(path)).status).toBe(503);
  await stream.cancel();
  expect((await send(path)).status).toBe(200);
});

test("a stream of a node that shuts down ends with a problem", async () => {
  const stream = await open();
  await stream.next();
  await service.drain();
  expect(await stream.next()).toMatchObject({
    type: "problem",
    data: { code: "QUORATE_STALE_TOO_OLD" },
  });
});

test("a client gets a value that is larger than a frame", async () => {
  await using client = connect<typeof state>({ endpoints: [service.clientUrl ?? ""] });
  const feed = client.changes.notes.notes();
  await feed.next();
  await node.call.notes.setLarge("b");
  expect((await feed.next()).value.writes[0].value).toHaveLength(5_000_000);
});

test("the route for migrations runs each step once", async () => {
  await send("/v1/cluster/migrations", { method: "POST" });
  const again = await send("/v1/cluster/migrations", { method: "POST" });
  expect(await again.json()).toEqual({ steps: ["notes.shout"] });
  expect((await (await open()).next()).data).toMatchObject({ writes: [{ value: "note!" }] });
});
