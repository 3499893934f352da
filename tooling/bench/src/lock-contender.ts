// A process that competes for one lock. It sends these events to its parent:
//
// - "ready" before it waits for the lock
// - "holds" when it has the lock
// - "acts" every 10 ms, until the lock's signal is aborted
// - "lost" after that
//
// Usage: `node lock-contender.ts SYSTEM TTL_MS POSITION PORT…`
import { setTimeout as delay } from "node:timers/promises";
import { connect } from "@quorate/client";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { locks, type LocksCaller } from "@quorate/locks";
import { startNode } from "@quorate/node";
import { files } from "@quorate/storage-file";
import { tcp } from "@quorate/transport-tcp";

const [system = "", ttl, position = "", ...ports] = process.argv.slice(2);
const ttlMs = Number(ttl);
const state = { locks: locks.state };
const report = (event: string) => process.send?.({ event, atMs: Date.now() });
process.on("disconnect", () => process.exit());

const contenders = new Map(Object.entries({ service, member, redlock, etcd }));
await contenders.get(system)?.();

async function work(signal: { readonly aborted: boolean }): Promise<void> {
  report("holds");
  while (!signal.aborted) {
    report("acts");
    await delay(10);
  }
  report("lost");
}

async function lead(caller: LocksCaller): Promise<void> {
  report("ready");
  for await (const { signal } of locks(caller).lead("lock", { ttlMs })) await work(signal);
}

/** Competes as a client of the service. */
async function service(): Promise<void> {
  const endpoints = ports.map((port) => `tcp://127.0.0.1:${port}`);
  await lead(connect<typeof state>({ endpoints }));
}

/** Competes as a member of a cluster that the contenders form themselves. */
async function member(): Promise<void> {
  const members = Object.fromEntries(ports.map((port, at) => [at, `127.0.0.1:${port}`]));
  const place = {
    id: position,
    members,
    ...files(position),
    transport: tcp({ codec: msgpackCodec() }),
  };
  const node = await startNode({ cluster: "bench", state, ...place, onEvent: () => {} });
  await node.ready();
  await lead(node);
}

/**
 * Competes with redlock. Polls at its default interval, and renews after a third of the TTL like
 * the other contenders.
 */
async function redlock(): Promise<void> {
  const { Redis } = await import("ioredis");
  // @ts-expect-error The package does not export its types.
  const { default: Redlock } = (await import("redlock")) as {
    default: new (
      clients: unknown[],
      settings: object,
    ) => { using(names: string[], ms: number, run: typeof work): Promise<void> };
  };
  const client = new Redis(Number(ports[0]), "127.0.0.1").on("error", () => {});
  const lock = new Redlock([client], {
    retryCount: 0,
    automaticExtensionThreshold: (2 * ttlMs) / 3,
  });
  await client.ping();
  report("ready");
  // Redlock's own retries would also repeat a failed renewal, and so delay the abort of its signal.
  for (;;) await lock.using(["lock"], ttlMs, work).catch(() => delay(200));
}

/** Competes with the lock service of etcd, through its JSON gateway. */
async function etcd(): Promise<void> {
  const post = async (path: string, body: object) => {
    const response = await fetch(`http://127.0.0.1:${ports[0]}/v3/${path}`, {
      method: "POST",
      body: JSON.stringify(body),
    });
    // The fields are those of etcd's API.
    return (await response.json()) as { ID?: string; key?: string; result?: { TTL?: string } };
  };
  report("ready");
  for (;;) {
    const { ID } = await post("lease/grant", { TTL: ttlMs / 1000 });
    const lease = { aborted: false };
    const renew = async () => {
      const { result } = await post("lease/keepalive", { ID });
      lease.aborted = result?.TTL === undefined;
    };
    const timer = setInterval(() => void renew().catch(() => {}), ttlMs / 3);
    const { key } = await post("lock/lock", { name: btoa("lock"), lease: ID });
    if (key !== undefined) await work(lease);
    clearInterval(timer);
  }
}
