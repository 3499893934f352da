// A process that competes for one lock: `lock-contender SYSTEM TTL_MS POSITION PORT…`. It sends its parent "ready" before it waits,
// "holds" when it has the lock, "acts" every 10 ms while its signal is not aborted, and "lost" after that.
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
const tell = (event: string) => process.send?.({ event, atMs: Date.now() });
process.on("disconnect", () => process.exit());

async function work(signal: { readonly aborted: boolean }): Promise<void> {
  for (tell("holds"); !signal.aborted; await delay(10)) tell("acts");
  tell("lost");
}

async function lead(caller: LocksCaller): Promise<void> {
  tell("ready");
  for await (const { signal } of locks(caller).lead("lock", { ttlMs })) await work(signal);
}

/** Each contender is a member of the cluster. */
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

/** Polls at the default interval of redlock, and renews after a third of the time like the others. */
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
  tell("ready");
  // Retries inside of redlock would also repeat a failed renewal, and so delay its signal.
  for (;;) await lock.using(["lock"], ttlMs, work).catch(() => delay(200));
}

/** Uses the lock service of etcd through its JSON gateway. */
async function etcd(): Promise<void> {
  const post = async (path: string, body: object) => {
    const answer = await fetch(`http://127.0.0.1:${ports[0]}/v3/${path}`, {
      method: "POST",
      body: JSON.stringify(body),
    });
    return (await answer.json()) as { ID?: string; key?: string; result?: { TTL?: string } }; // etcd's API
  };
  for (tell("ready"); ; ) {
    const { ID } = await post("lease/grant", { TTL: ttlMs / 1000 });
    const lease = { aborted: false };
    const renew = async () =>
      (lease.aborted = (await post("lease/keepalive", { ID })).result?.TTL === undefined);
    const timer = setInterval(() => void renew().catch(() => {}), ttlMs / 3);
    if ((await post("lock/lock", { name: btoa("lock"), lease: ID })).key !== undefined)
      await work(lease);
    clearInterval(timer);
  }
}

const service = () =>
  lead(connect<typeof state>({ endpoints: ports.map((port) => `tcp://127.0.0.1:${port}`) }));
await new Map(Object.entries({ service, member, redlock, etcd })).get(system)?.();
