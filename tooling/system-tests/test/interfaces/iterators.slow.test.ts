// Every iterator that waits for values ends at once when it's cancelled. Nothing is written during
// these tests, so an iterator that waited for its next value would hang.

import { getEventListeners } from "node:events";
import { Readable } from "node:stream";
import { connect } from "@quorate/client";
import { locks } from "@quorate/locks";
import { serve } from "@quorate/server";
import { openDatabase } from "@quorate/sqlite";
import { defineState, localState, table } from "@quorate/state";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { findFreePorts } from "@quorate/testkit/ports";
import { start } from "quorate";
import { afterAll, describe, expect, test } from "vitest";

const notes = defineState({
  tables: { notes: table<string>("notes") },
  commands: {},
  queries: { get: (tables, key: string) => tables.notes.get(key) },
});
const state = { notes, locks: locks.state };

const node = await start({ state, data: ":memory:" });
const db = await openDatabase({ data: temporaryDirectory() });
const [httpPort = 0, clientPort = 0] = await findFreePorts(2);
const host = "127.0.0.1";
const server = await serve(node, {
  http: { host, port: httpPort },
  client: { host, port: clientPort },
});
const overHttp = connect<typeof state>({ endpoints: [`http://${host}:${httpPort}`] });
const overTcp = connect<typeof state>({ endpoints: [`tcp://${host}:${clientPort}`] });
await Promise.all([node.ready(), db.ready()]);
await locks(node).acquire("taken", { ttlMs: 600_000 });

afterAll(async () => {
  for (const each of [overHttp, overTcp, server, db, node]) await each.close();
});

type Open = (options: { signal: AbortSignal }) => AsyncIterableIterator<unknown>;

/** Each row has the number of values that the iterator yields before it has to wait. */
const iterators: readonly (readonly [name: string, values: number, open: Open])[] = [
  ["raft.status", 1, (options) => node.raft.status(options)],
  ["raft.events", 0, (options) => node.raft.events(options)],
  ["a database's raft.status", 1, (options) => db.node.raft.status(options)],
  ["a database's raft.events", 0, (options) => db.node.raft.events(options)],
  ["node.watch", 1, (options) => node.watch.notes.get("a", options)],
  ["node.changes", 1, (options) => node.changes.notes.notes(options)],
  ["localState's changes", 1, (options) => localState({ notes }).changes.notes.notes(options)],
  ["client.watch over HTTP", 1, (options) => overHttp.watch.notes.get("a", options)],
  ["client.changes over HTTP", 1, (options) => overHttp.changes.notes.notes(options)],
  ["client.watch over TCP", 1, (options) => overTcp.watch.notes.get("a", options)],
  ["client.changes over TCP", 1, (options) => overTcp.changes.notes.notes(options)],
  ["db.watch", 1, (options) => db.watch("SELECT 1", [], options)],
  ["lead as the leader", 1, (options) => locks(node).lead("free", { ...options, ttlMs: 600_000 })],
  ["lead as a candidate", 0, (options) => locks(node).lead("taken", options)],
];

describe.each(iterators)("%s", (_, values, open) => {
  async function openAndDrain() {
    const abort = new AbortController();
    const iterator = open({ signal: abort.signal });
    for (let count = 0; count < values; count += 1) await iterator.next();
    return { abort, iterator };
  }

  test("ends if it's returned before the first `next`", async () => {
    const { signal } = new AbortController();
    const iterator = open({ signal });
    await iterator.return?.();
    expect(await iterator.next()).toMatchObject({ done: true });
    expect(getEventListeners(signal, "abort")).toEqual([]);
  });

  test("ends if its signal is aborted before the first `next`", async () => {
    expect(await open({ signal: AbortSignal.abort() }).next()).toMatchObject({ done: true });
  });

  test("ends a pending `next` when it's returned", async () => {
    const { abort, iterator } = await openAndDrain();
    const pending = iterator.next();
    await iterator.return?.();
    expect(await pending).toMatchObject({ done: true });
    expect(getEventListeners(abort.signal, "abort")).toEqual([]);
  });

  test("ends a pending `next` when its signal is aborted", async () => {
    const { abort, iterator } = await openAndDrain();
    const pending = iterator.next();
    abort.abort();
    expect(await pending).toMatchObject({ done: true });
  });

  test("ends a pending `next` when its stream is destroyed with an error", async () => {
    const { iterator } = await openAndDrain();
    const pending = iterator.next();
    const stream = Readable.from(iterator);
    const failure = new Promise((resolve) => stream.on("error", resolve));
    stream.destroy(new Error("gone"));
    expect(await failure).toMatchObject({ message: "gone" });
    expect(await pending).toMatchObject({ done: true });
  });
});
