// A search that was cut short must not pass for complete, and a violation must be explained.
import { afterAll, beforeAll, expect, test } from "vitest";
import { provideTools } from "../../src/spin/tools.ts";
import { Verifier } from "../../src/spin/verifier.ts";

const bounds = { MIN_TIMEOUT: 3, MAX_EXTENSION: 1 };
const limits = { depth: 50_000, memoryMb: 30, tableBits: 16 };
const verifier = new Verifier({ name: "timing" }, await provideTools(), limits);
beforeAll(() => verifier.compile());
afterAll(() => verifier[Symbol.dispose]());

test("a search that reaches the limit of its depth fails", async () => {
  await expect(verifier.search(bounds, 10)).rejects.toThrow(/not complete.*depth too small/s);
});

test("a search whose stack exceeds the limit of its memory fails", async () => {
  await expect(verifier.search(bounds, 2_000_000)).rejects.toThrow(/not complete.*MEMLIM/s);
});

test("a goal that the bounds exclude is reported", async () => {
  const { unreached } = await verifier.search({ ...bounds, MIN_TIMEOUT: 2 });
  expect(unreached).toContain("the_promise_delays_an_early_campaign");
});

test("a trail tells the steps to a violation", async () => {
  const trail = await verifier.trail({ ...bounds, DISCONNECT_FREES_THE_VOTE: 1 });
  expect(trail.split("\n")).toEqual([
    "the server restarts",
    "the server hears from a leader that announces a pause of 0 ticks",
    "the connection to the leader closes",
    "the server votes after 0 ticks of silence",
    "violated: promise_is_kept",
  ]);
});
