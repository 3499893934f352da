// Upgrades the counter service from the previous release by following docs/operate/upgrade.md, and
// then rolls it back. The client and the operator's CLI stay on the previous release throughout.

import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findFreePorts } from "@quorate/testkit/ports";
import { run } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { Cluster, type Member, settings, threeMembers } from "./cluster.ts";
import { Load, readCounters, type Send, sendTo } from "./load.ts";
import { NodeProcess } from "./node-process.ts";
import { installPreviousRelease, presentRelease, type Release } from "./releases.ts";
import { waitFor } from "./wait-for.ts";

async function prepare(keys: object = {}) {
  const previous = await installPreviousRelease();
  const directory = temporaryDirectory();
  const members = await threeMembers();
  const config = writeConfig(directory, members, keys);
  const cluster = new Cluster({
    members,
    cli: previous.counter,
    command: ({ id }, { counter }) => [...counter, "start", "--config", config, "--id", id],
  });
  return { previous, present: presentRelease(), directory, members, config, cluster };
}

test("the service is upgraded and rolled back under load without failing a call", async () => {
  const { previous, present, directory, members, config, cluster } = await prepare();

  await cluster.explainFailure(async () => {
    await cluster.start(previous);
    const client = await startClient(previous, members);
    const load = new Load(client);
    await load.advance(10);

    await cluster.quorate(["snapshot", "save", join(directory, "before-upgrade.snapshot")]);
    await run([...present.counter, "config", "check", config]);
    await cluster.rollTo(present, load);
    await cluster.rollTo(previous, load);

    const acknowledged = await load.stop();
    for (const reader of [client, ...members.map(localReader)]) {
      expect(await readCounters(reader)).toEqual(acknowledged);
    }
  });
});

test("the service is rolled back after every node is killed during a bulk load", async () => {
  const snapshots = { everyEntries: 20, retainEntries: 0 };
  const { previous, present, directory, members, cluster } = await prepare({ snapshots });
  const urlOf = (key: number) => `http://${members[key % 3]?.http}/v1/registers/bulk-${key}`;
  const valueOf = (key: number) => `${key} `.padEnd(400_000, String(key));

  await cluster.explainFailure(async () => {
    await cluster.start(present);
    const acknowledged: number[] = [];
    let nextKey = 0;
    const write = async (): Promise<never> => {
      for (;;) {
        const key = nextKey++;
        const body = JSON.stringify({ value: valueOf(key) });
        const headers = { "Content-Type": "application/json" };
        const response = await fetch(urlOf(key), { method: "PUT", headers, body });
        await response.text();
        if (response.ok) acknowledged.push(key);
      }
    };
    const writers = Promise.allSettled(Array.from({ length: 16 }, write));
    await waitFor("100 large writes and a reused segment", () => {
      if (acknowledged.length < 100) throw new Error(`only ${acknowledged.length} succeeded`);
      if (!hasReusedSegment(directory)) throw new Error("no segment has been reused");
    });
    await cluster.kill();
    await writers;
    expect(hasReusedSegment(directory)).toBe(true);

    await cluster.start(previous);
    for (const key of acknowledged) {
      const { value } = JSON.parse(await (await fetch(urlOf(key))).text());
      expect(value === valueOf(key), `the value of key ${key}`).toBe(true);
    }
  });
});

test("a mixed cluster never ignores a bound, and keeps running plain increments", async () => {
  const { previous, present, members, cluster } = await prepare();
  const [old, upgraded] = members;
  expect.assert(old !== undefined && upgraded !== undefined);

  await cluster.explainFailure(async () => {
    await cluster.start(present);
    await cluster.replace(old, previous);
    for (const leader of [old, upgraded]) {
      await cluster.quorate(["leader", "transfer", leader.id]);
      await expectPlainIncrements(`plain-${leader.id}`, [old, upgraded]);
      await expectPlainIncrements(`reversed-${leader.id}`, [upgraded, old]);
      await expectBoundsHold(old);
      await expectBoundsHold(upgraded);
    }
  });
});

/** Increments through both nodes, and retries the first node's keyed requests on the second. */
async function expectPlainIncrements(name: string, nodes: readonly Member[]): Promise<void> {
  const path = `counters/${name}/increments`;
  const batch = { writes: [{ type: "increment", name, by: 10 }] };
  for (const node of nodes) {
    expect(await post(node, path, { ttlMs: 600_000 }, name)).toMatchObject({ value: 1 });
    const { results } = await post(node, "batch", batch, `${name}-batch`);
    expect(results).toMatchObject([{ status: 200, value: 11 }]);
  }
  for (const [position, node] of nodes.entries()) {
    expect(await post(node, path, {})).toMatchObject({ value: 12 + position });
  }
}

/**
 * A leader that doesn't know about bounds refuses them. A follower that doesn't know about them
 * passes them on, so they're then refused or enforced by its leader.
 */
async function expectBoundsHold(node: Member): Promise<void> {
  const name = "bounded";
  const path = `counters/${name}/increments`;
  const refusal = { outcome: "none", retryable: false };
  for (const body of [
    { by: 5, max: 2 },
    { by: -5, min: 0 },
  ]) {
    const writes = [
      { type: "increment", name },
      { type: "increment", name, ...body },
    ];
    expect(await post(node, path, body)).toMatchObject(refusal);
    expect(await post(node, "batch", { writes, atomic: true })).toMatchObject(refusal);
  }
  await post(node, path, { max: 0, clamp: true });
  expect((await fetch(`http://${node.http}/v1/counters/${name}`)).status).toBe(404);
}

async function post({ http }: Member, path: string, body: object, key?: string) {
  const headers = { "Content-Type": "application/json", ...(key && { "Idempotency-Key": key }) };
  const init = { method: "POST", headers, body: JSON.stringify(body) };
  return JSON.parse(await (await fetch(`http://${http}/v1/${path}`, init)).text());
}

/**
 * A reused segment contains old data where a new one has zeros. Nodes only reuse segments if the
 * disk has 4 GiB of free space.
 */
function hasReusedSegment(directory: string): boolean {
  const segments = globSync(join(directory, "**/segment-*.log"));
  return segments.some((path) => readFileSync(path).toString("latin1", 52, 56) === "USED");
}

function writeConfig(directory: string, members: readonly Member[], keys: object): string {
  const addresses = members.map(({ id, peer, http, port }) => [
    id,
    { peer, http, client: `127.0.0.1:${port}` },
  ]);
  const data = join(directory, "{id}");
  const path = join(directory, "cluster.json");
  writeFileSync(
    path,
    JSON.stringify({ ...settings, ...keys, data, members: Object.fromEntries(addresses) }),
  );
  return path;
}

async function startClient(release: Release, members: readonly Member[]): Promise<Send> {
  const [ownPort = 0] = await findFreePorts(1);
  const endpoints = members.map(({ port }) => `tcp://127.0.0.1:${port}`);
  const command = [...release.program("client.ts"), String(ownPort), ...endpoints] as const;
  await new NodeProcess("the client", command).printed(/serving counters/);
  return sendTo(ownPort);
}

/** Reads a node's own copy of a counter. */
function localReader({ http }: Member): Send {
  return async (_method, counter) => {
    const url = `http://${http}/v1/counters/${counter}`;
    return waitFor(`${url} to catch up`, async () => {
      const latest = await fetch(url);
      if (!latest.ok) throw new Error(await latest.text());
      const headers = { "Raft-Min-Index": latest.headers.get("Raft-Index") ?? "" };
      const local = await fetch(`${url}?consistency=stale`, { headers });
      const text = await local.text();
      if (!local.ok) throw new Error(text);
      return JSON.parse(text).value;
    });
  };
}
