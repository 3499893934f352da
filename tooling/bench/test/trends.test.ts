// The summary of a long run tells a leak from a warm-up and from a cycle.
import { expect, test } from "vitest";
import { type Reading, trendsOf } from "../src/soak/trends.ts";

const memory = { main: 1, worker: 1, code: 1, external: 1, rss: 1 };
const flat = { ...memory, handles: 1, files: 1, disk: 1, archive: 1 };

function hourOf(at: (minute: number) => Partial<Reading>): Reading[] {
  return Array.from({ length: 60 }, (_, minute) => ({ ...flat, ...at(minute) }));
}

test("a leak in one thread of one node is growth", () => {
  const trends = trendsOf([hourOf(() => ({})), hourOf((minute) => ({ worker: minute }))]);
  expect(trends).toMatchObject({ value: 15, details: { "worker-growth": [15, "MiB"] } });
});

test("a heap that fills in the first half has levelled off", () => {
  expect(trendsOf([hourOf((minute) => ({ main: Math.min(minute, 30) }))]).value).toBe(0);
});

test("a disk that fills and empties has levelled off at its peak", () => {
  const { details } = trendsOf([hourOf((minute) => ({ disk: minute % 10 }))]);
  expect(details).toMatchObject({ disk: [9, "MiB"], "disk-growth": [0, "MiB"] });
});
