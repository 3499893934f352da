// The change feed for a token that's limited to prefixes, over every protocol.

import { connect } from "@quorate/client";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { type AccessRules, hashToken } from "@quorate/server";
import { beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { type RunningService, type ServiceState, startService } from "../src/index.ts";

const web = { name: "web", role: "write", hash: hashToken("web"), prefixes: ["usage/"] } as const;
const access: AccessRules = { tokens: [{ ...web, readPrefixes: ["flags/"] }] };
const forbidden = { code: "QUORATE_FORBIDDEN" };

let service: RunningService;

beforeEach(async () => {
  const parts = { storage: memoryLogStorage(), transport: memoryNetwork().transport("n1") };
  const cluster = { id: "n1", members: { n1: {} }, onEvent: () => {} };
  const stateLimits = { feedBytes: 100_000 };
  service = await startService({ ...cluster, ...parts, stateLimits, http: 0, client: 0, access });
  await service.node.ready();
  for (const name of ["bank/a", "flags/a", "shop/a"]) await add(name);
  return () => service.close();
});

const add = (name: string, ttlMs?: number) => service.node.call.counters.add({ name, ttlMs });

/** Writes three times as much as the feed retains, and calls `keepUp` after each milestone. */
async function writeElsewhere(keepUp: () => Promise<void>): Promise<void> {
  for (let round = 0; round < 20; round += 1) {
    await service.node.call.registers.set({ key: "bank/large", value: "x".repeat(15_000) });
    await keepUp();
  }
}

function get(path: string, headers: Record<string, string> = {}): Promise<Response> {
  return fetch(service.url + path, { headers: { authorization: "Bearer web", ...headers } });
}

/** Yields the text of each server-sent event, other than keepalives. */
async function* eventsOf({ body }: Response): AsyncGenerator<string, undefined> {
  let rest = "";
  for await (const text of body?.pipeThrough(new TextDecoderStream()) ?? []) {
    const events = (rest + text).split("\n\n");
    rest = events.pop() ?? "";
    yield* events.filter((event) => event !== ":");
  }
}

async function follow(path: string, headers: Record<string, string> = {}) {
  const events = eventsOf(await get(path, headers));
  onTestFinished(async () => void (await events.return(undefined)));
  return async () => (await events.next()).value;
}

const idOf = (event = "") => /^id: (.*)/.exec(event)?.[1] ?? "";

describe.each(["url", "clientUrl"] as const)("a client at the %s", (port) => {
  function changes() {
    const client = connect<ServiceState>({ endpoints: [service[port] ?? ""], token: "web" });
    onTestFinished(() => client.close());
    return client.changes;
  }

  test("only gets the writes, deletions and expiries within its prefix", async () => {
    const feed = changes().counters.counters({ prefix: "flags/" });
    const next = async () => (await feed.next()).value.writes;
    expect(await next()).toEqual([{ key: "flags/a", value: 1 }]);
    await add("bank/brief", 1);
    await service.node.batch((call) =>
      ["shop/a", "flags/a"].map((name) => call.counters.delete({ name })),
    );
    await add("flags/brief", 1);
    expect(await next()).toEqual([{ key: "flags/a", value: undefined }]);
    expect(await next()).toEqual([{ key: "flags/brief", value: 1 }]);
    expect(await next()).toEqual([{ key: "flags/brief", value: undefined }]);
  });

  test.each([undefined, "", "flags", "bank/"])("can't follow the prefix %j", async (prefix) => {
    const { counters } = changes().counters;
    const { cursor: after } = (await counters({ prefix: "usage/" }).next()).value;
    await expect(counters({ prefix }).next()).rejects.toMatchObject(forbidden);
    await expect(counters({ prefix, after }).next()).rejects.toMatchObject(forbidden);
  });

  test("can resume a quiet prefix after the feed has turned over", async () => {
    const { registers } = changes().registers;
    const feed = registers({ prefix: "flags/" });
    let { value: item } = await feed.next();
    await writeElsewhere(async () => {
      ({ value: item } = await feed.next());
      expect(item.writes).toEqual([]);
    });
    await service.node.call.registers.set({ key: "flags/a", value: true });
    const resumed = await registers({ prefix: "flags/", after: item.cursor }).next();
    expect(resumed.value.writes).toMatchObject([{ key: "flags/a" }]);
  });

  test("loses its feed when its read prefix is removed", async () => {
    const feed = changes().counters.counters({ prefix: "flags/" });
    await feed.next();
    const waiting = Promise.allSettled([feed.next()]);
    service.setAccess({ tokens: [web] });
    await add("flags/a");
    expect(await waiting).toMatchObject([{ reason: forbidden }]);
  });
});

describe.each(["/v1/changes/counters", "/v1/changes/counters/counters"])("%s", (path) => {
  test("only replays its own prefix, even from somebody else's cursor", async () => {
    const beginning = `${service.node.raft.clusterId}.0`;
    await add("flags/b");
    const next = await follow(`${path}?prefix=flags/`, { "last-event-id": beginning });
    expect(await next()).toContain('"writes":[{"key":"flags/a","value":1}]');
    expect(await next()).toContain('"writes":[{"key":"flags/b","value":1}]');
  });

  test.each(["", "?prefix=", "?prefix=flags", "?prefix=bank/"])("refuses %j", async (query) => {
    const response = await get(path + query, { "last-event-id": "other.1" });
    expect(await response.json()).toMatchObject({
      ...forbidden,
      hint: expect.stringContaining("`prefix`"),
    });
  });

  test("ends before its next event when its read prefix is removed", async () => {
    const next = await follow(`${path}?prefix=flags/`);
    await next();
    service.setAccess({ tokens: [web] });
    await add("flags/a");
    expect(await next()).toBeUndefined();
  });
});

test("an event stream's ID keeps a quiet prefix from expiring", async () => {
  const path = "/v1/changes/registers?prefix=flags/";
  const next = await follow(path);
  let event = await next();
  const first = idOf(event);
  await writeElsewhere(async () => {
    event = await next();
    expect(event).toMatch(/^id: \S+$/);
  });
  await service.node.call.registers.set({ key: "flags/a", value: true });
  const resumed = await follow(path, { "last-event-id": idOf(event) });
  expect(await resumed()).toContain('"key":"flags/a"');
  const expired = await get(path, { "last-event-id": first });
  expect(expired.status).toBe(410);
  expect(await expired.text()).not.toContain("bank");
});

test.each([
  ["watch/quorate/changes", { prefix: ["flags/"] }],
  ["watch/quorate/changes", { prefix: null }],
  ["watch/quorate/changes", { nextKey: "flags/" }],
  ["watch/quorate/rows", { prefix: "flags/" }],
  ["read/quorate/rows", { prefix: "flags/", key: "bank/a" }],
])("/v1/%s refuses %j", async (path, fields) => {
  const input = JSON.stringify({ table: "counters.counters", ...fields });
  expect((await get(`/v1/${path}?input=${input}`)).status).toBe(403);
});
