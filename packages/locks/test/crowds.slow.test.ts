// Locks with more waiters than their queue can hold. These tests count calls in virtual time.

import { QuorateError } from "@quorate/contracts";
import { expect, test, vi } from "vitest";
import { type AcquireOptions, type Locks, locks } from "../src/index.ts";
import { pass, settle, startCluster } from "./support/cluster.ts";

const ttlMs = 30_000;
/** How often a waiter in the queue renews its claim. */
const RENEWAL_MS = 3334;
/** The holder takes one of the queue's 256 places. */
const QUEUED = 255;
const numbers = (length: number) => Array.from({ length }, (_, at) => at);

/** Starts a cluster in which lock "x" is held and its queue is full. */
async function startWithFullQueue() {
  const { a, b } = await startCluster();
  const holder = await settle(a.locks.acquire("x", { ttlMs }));
  const served: string[] = [];
  const takeTurn = async (own: Locks, name: string, options: AcquireOptions = {}) => {
    const lock = await own.acquire("x", { ttlMs, ...options });
    served.push(name);
    await lock.release();
  };
  const queued = numbers(QUEUED).map((at) => takeTurn(a.locks, `queued ${at}`));
  await pass(100);
  const { call, read, watch, signal } = b.node;
  const acquire = vi.fn<typeof call.locks.acquire>(call.locks.acquire);
  const release = vi.fn<typeof call.locks.release>(call.locks.release);
  const counted = { call: { locks: { ...call.locks, acquire, release } }, read, watch, signal };
  return { holder, served, takeTurn, queued, acquire, release, counted };
}

test("a thousand callers outside a full queue make as few calls as one waiter", async () => {
  const { counted, acquire } = await startWithFullQueue();
  for (const _ of numbers(1000)) void locks(counted).acquire("x", { ttlMs });
  await pass(100);
  acquire.mockClear();

  await pass(2 * RENEWAL_MS);

  expect(acquire).toHaveBeenCalledTimes(2);
});

test("callers outside a full queue are served in order, before any newcomer", async () => {
  const { counted, holder, served, takeTurn, queued } = await startWithFullQueue();
  const names = numbers(20).map((at) => `outside ${at}`);
  const outside = names.map((name) => takeTurn(locks(counted), name));
  await pass(100);

  const newcomer = holder.release().then(() => takeTurn(locks(counted), "newcomer"));
  await settle(Promise.all([...queued, ...outside, newcomer]));

  expect(served.slice(QUEUED)).toEqual([...names, "newcomer"]);
});

test("a caller joins the queue as soon as half of it has been served", async () => {
  const { counted, holder, queued } = await startWithFullQueue();
  const own = locks(counted, { owner: "outside" });
  own.acquire("x", { ttlMs }).catch(() => {});
  await pass(100);

  await settle(Promise.all([holder.release(), queued[135]]));

  expect((await settle(own.inspect("x")))?.waiting).toContain("outside");
});

test("callers that give up outside a full queue make way, and have nothing to release", async () => {
  const { counted, holder, takeTurn, release, served } = await startWithFullQueue();
  const own = locks(counted);
  const first = takeTurn(own, "first", { waitMs: 2000 });
  const second = takeTurn(own, "second", { waitMs: 1500 });
  const third = takeTurn(own, "third");

  const timedOut = { reason: { code: "QUORATE_WAIT_TIMEOUT", outcome: "none" } };
  expect(await settle(Promise.allSettled([first, second]))).toMatchObject([timedOut, timedOut]);
  expect(release).not.toHaveBeenCalled();
  await settle(Promise.all([holder.release(), third]));
  expect(served.at(-1)).toBe("third");
});

test("closing ends the wait of callers outside a full queue", async () => {
  const own = locks((await startWithFullQueue()).counted);
  const waiting = Promise.allSettled(numbers(3).map(() => own.acquire("x")));
  await pass(100);

  await settle(own.close());

  const closed = { reason: { code: "QUORATE_CLOSED" } };
  expect(await settle(waiting)).toMatchObject([closed, closed, closed]);
});

test("a caller polls if the leader doesn't say which claim to watch", async () => {
  const { counted, acquire } = await startWithFullQueue();
  const details = { rejection: { maxClaims: 256 } };
  const full = new QuorateError({ code: "QUORATE_BUSY", message: "full", details });
  acquire.mockRejectedValueOnce(full).mockRejectedValueOnce(full);

  const both = Promise.all([locks(counted).acquire("y"), locks(counted).acquire("z")]);
  await pass(100);

  expect(acquire).toHaveBeenCalledTimes(4);
  expect(await settle(both)).toMatchObject([{ name: "y" }, { name: "z" }]);
});
