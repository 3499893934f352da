// Every options object rejects unknown names, because a misspelled option would otherwise be
// ignored.

import { expect, onTestFinished, test } from "vitest";
import { once } from "../src/croner.ts";
import {
  connect,
  defineState,
  type Locks,
  locks,
  start,
  type StateNode,
  table,
} from "../src/index.ts";
import { oncePer } from "../src/interval.ts";
import { OncePer } from "../src/nestjs.ts";
import { coordinator } from "../src/node-cron.ts";

const state = { locks: locks.state, notes: defineState({ tables: { texts: table("texts") } }) };
const typo: object = { timeout: 5 };
const work = () => {};
const lock = { name: "x" };
const rejection = {
  code: "QUORATE_ARGUMENT_INVALID",
  message: expect.stringMatching(/^property names in options must be "\w+".*, not "timeout"/),
};

async function startAlone() {
  const node = await start({ state, data: ":memory:", closeTimeoutMs: 0 });
  onTestFinished(() => node.close());
  return node;
}

test.for<(api: Locks) => unknown>([
  (api) => api.acquire("x", typo),
  (api) => api.tryAcquire("x", typo),
  (api) => api.lead("x", typo).next(),
  (api) => api.every("x", { everyMs: 100, ...typo }, work),
  (api) => api.runOnce("x", { dueAt: 1, ...typo }, work),
  (api) => api.list(typo),
  (api) => api.listJobs(typo),
  (api) => api.revoke("x", typo),
  (api) => api.close(typo),
  (api) => oncePer(api, { name: "x", everyMs: 100, ...typo }, work),
  (api) => once(api, work, typo),
  (api) => coordinator(api, typo),
  () => OncePer(typo),
])("locks reject a misspelled option: %s", async (use) => {
  const api = locks(await startAlone());
  await expect(async () => use(api)).rejects.toMatchObject(rejection);
});

test("the error lists the options of the method that was called", async () => {
  const api = locks(await startAlone());
  await expect(api.acquire("x", typo)).rejects.toThrow('"waitMs"');
  expect(() => api.every("x", { everyMs: 100, ...typo }, work)).toThrow('"signal"');
});

test.for<(node: StateNode<typeof state>) => unknown>([
  (node) => locks(node, typo),
  (node) => node.call.locks.revoke(lock, typo),
  (node) => node.batch((call) => [call.locks.revoke(lock)], typo),
  (node) => node.read.locks.get("x", typo),
  (node) => node.watch.locks.get("x", typo),
  (node) => node.changes.notes.texts(typo),
  (node) => node.ready(typo),
  (node) => node.migrate(typo),
  (node) => node.drain(typo),
  (node) => node.close(typo),
  (node) => node.raft.query({ path: "locks.get", input: "x" }, typo),
  (node) => node.raft.changeMembership([], typo),
  (node) => node.raft.transferLeadership(undefined, typo),
])("a node rejects a misspelled option: %s", async (use) => {
  const node = await startAlone();
  await expect(async () => use(node)).rejects.toMatchObject(rejection);
  expect(node.signal.aborted).toBe(false);
});

const endpoint = "http://127.0.0.1:1";
const newClient = () => connect<typeof state>({ endpoints: [endpoint], timeoutMs: 0 });

test.for<(client: ReturnType<typeof newClient>) => unknown>([
  (client) => client.call.locks.revoke(lock, typo),
  (client) => client.batch((call) => [call.locks.revoke(lock)], typo),
  (client) => client.read.locks.get("x", typo),
  (client) => client.watch.locks.get("x", typo),
  (client) => client.changes.notes.texts(typo),
  (client) => client.status(endpoint, typo),
  (client) => client.transferLeadership(undefined, typo),
])("a client rejects a misspelled option: %s", async (use) => {
  await using client = newClient();
  await expect(async () => use(client)).rejects.toMatchObject(rejection);
});

test("one object with a signal and a timeout serves calls, reads and watches", async () => {
  const node = await startAlone();
  const bounds = { signal: new AbortController().signal, timeoutMs: 60_000 };
  await node.ready(bounds);
  await node.call.locks.revoke(lock, bounds);
  expect(await node.read.locks.get("x", bounds)).toBeUndefined();
  expect(await node.watch.locks.get("x", bounds).next()).toMatchObject({ done: false });
});
