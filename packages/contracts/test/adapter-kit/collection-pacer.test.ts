// The pacer keeps the total size of a thread's buffers level under load, and otherwise does nothing.

import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { CollectionPacer, counterOf } from "../../src/adapter-kit/collection-pacer.ts";

const MiB = 2 ** 20;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Simulates a thread in which each command leaves 1 MiB of garbage behind. */
function thread() {
  let garbageBytes = 0;
  const totalBytes = () => garbageBytes + pacer.stockBytes;
  const pacer = new CollectionPacer(totalBytes);
  const receive = (count: number) =>
    Array.from({ length: count }, () => {
      garbageBytes += MiB;
      pacer.onCommands(MiB);
      return totalBytes();
    });
  return { pacer, receive };
}

test("under load, the total only rises by more than a few MiB once per stock", () => {
  const totals = thread().receive(400);
  const rises = totals.slice(1).map((total, position) => total - (totals[position] ?? 0));
  const restocks = rises.filter((rise) => rise > MiB).length;
  expect(restocks).toBeGreaterThan(0);
  expect(restocks).toBeLessThanOrEqual(4);
  expect(rises.filter((rise) => rise === 0).length).toBeGreaterThan(360);
});

test("once the load subsides, there's no stock and no timer", () => {
  const { pacer, receive } = thread();
  receive(20);
  expect(pacer.stockBytes).toBeGreaterThan(0);
  vi.advanceTimersByTime(2000);
  expect([pacer.stockBytes, vi.getTimerCount()]).toEqual([0, 0]);
});

test("occasional large commands don't build up a stock", () => {
  const { pacer, receive } = thread();
  for (let second = 0; second < 10; second += 1) {
    receive(7);
    pacer.onFreed(MiB);
    expect(pacer.stockBytes).toBe(0);
    vi.advanceTimersByTime(1000);
  }
});

test.each(["Bun/1.5.0", "Deno/2.9.6", "Mozilla/5.0", "Node.js/40", undefined])(
  "nothing is paced if the runtime is %s",
  (userAgent) => {
    const pacer = new CollectionPacer(counterOf({ navigator: { userAgent }, process }));
    pacer.onCommands(100 * MiB);
    pacer.onFreed(MiB);
    expect([pacer.stockBytes, vi.getTimerCount()]).toEqual([0, 0]);
  },
);
