// A child process that competes for a lock. It sends the following events to its parent:
//
// - "ready" just before it starts waiting for the lock
// - "holds" once it has acquired the lock
// - "acts" every 10 ms until the lock's abort signal fires
// - "lost" once the signal has fired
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

/** Competes for the lock as a client of the counter service. */
async function service(): Promise<void> {
  const endpoints = ports.map((port) => `tcp://127.0.0.1:${port}`);
  await lead(connect<typeof state>({ endpoints }));
}

/** Competes for the lock as a node in a cluster made up of the contenders themselves. */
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
 * Competes for the lock using Redlock. Polls at Redlock's default interval and, like the other
 * contenders, renews the lock after a third of its TTL.
 */
async function redlock(): Promise<void> {
  const { Redis } = await import("ioredis");
  // @ts-expect-error The redlock package doesn't export its types.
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
  // Retry here rather than in Redlock, which would also retry failed renewals and so delay its
  // abort signal.
  for (;;) await lock.using(["lock"], ttlMs, work).catch(() => delay(200));
}

/** Competes for the lock using etcd's lock service, via the JSON gateway. */
async function etcd(): Promise<void> {
  const post = async (path: string, body: object) => {
    const response = await fetch(`http://127.0.0.1:${ports[0]}/v3/${path}`, {
      method: "POST",
      body: JSON.stringify(body),
    });
    // These response fields are defined by etcd's API.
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
