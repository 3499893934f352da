// The pauses between attempts to connect.

import { describe, expect, test } from "vitest";
import { Backoff } from "../src/backoff.ts";

describe("backoff", () => {
  test("doubles up to its maximum and leaves out a random half", () => {
    const shortest = new Backoff({ minMs: 50, maxMs: 1000, random: () => 0 });
    expect(Array.from({ length: 7 }, () => shortest.nextMs())).toEqual([
      25, 50, 100, 200, 400, 500, 500,
    ]);
    const longest = new Backoff({ minMs: 50, maxMs: 1000, random: () => 0.999_999 });
    expect(longest.nextMs()).toBeCloseTo(50, 3);
  });

  test("begins anew after a connection that lasted, not after one that ended at once", () => {
    const backoff = new Backoff({ minMs: 50, maxMs: 1000, random: () => 0 });
    backoff.nextMs();
    backoff.ended(10);
    expect(backoff.nextMs()).toBe(50);
    backoff.ended(1000);
    expect(backoff.nextMs()).toBe(25);
  });
});
