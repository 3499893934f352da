// The script of the page in the tests with Chromium.

import { connect, type StateClient } from "@quorate/client";
import { fullCodeOf } from "@quorate/contracts";
import type { Shop } from "./cluster.ts";

const view = { values: [] as unknown[], current: 0, written: 0, errors: [] as string[] };
let client: StateClient<Shop>;

function onError(error: unknown): void {
  view.errors.push(String(error));
}

async function watch(at: number): Promise<void> {
  let wasCurrent = false;
  const values = client.watch.counters.get(`key${at}`, {
    onStatus({ isCurrent }) {
      view.current += Number(isCurrent) - Number(wasCurrent);
      wasCurrent = isCurrent;
    },
  });
  for await (const value of values) view.values[at] = value;
}

async function follow(): Promise<void> {
  for await (const { writes } of client.changes.counters.counters()) view.written += writes.length;
}

/** Watches 100 counters, and follows their table. */
function start(endpoints: readonly string[]): void {
  client = connect<Shop>({ endpoints, timeoutMs: 60_000 });
  for (let at = 0; at < 100; at += 1) watch(at).catch(onError);
  follow().catch(onError);
}

async function addToAll(): Promise<void> {
  const names = Array.from({ length: 100 }, (_, at) => `key${at}`);
  for (const name of names) await client.call.counters.add({ name, by: 1 });
}

/** Returns the codes of the errors of a call and a watch. */
async function tryEndpoint(endpoint: string): Promise<unknown[]> {
  const other = connect<Shop>({ endpoints: [endpoint], token: "secret", timeoutMs: 60_000 });
  const results = await Promise.allSettled([
    other.call.counters.add({ name: "hits", by: 1 }),
    other.watch.counters.all().next(),
  ]);
  await other.close();
  return results.map((result) => (result.status === "rejected" ? fullCodeOf(result.reason) : "ok"));
}

Object.assign(globalThis, { view, start, addToAll, tryEndpoint });
