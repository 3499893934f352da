// Tests that offline tools retry a listing that stalls, as it can in a versioned bucket that's full
// of delete markers.

import type { Archive } from "@quorate/contracts";
import { memoryArchive, VirtualClock } from "@quorate/memory";
import { expect, test } from "vitest";
import { openArchive } from "../../src/archive/restore/contents.ts";

/** Lists three objects in virtual time, in a bucket that takes `delayMs` to find the second one. */
async function listSlowly(delayMs: number, failure?: Error) {
  const clock = new VirtualClock();
  const stored = memoryArchive(new Map(["a", "b", "c"].map((key) => [key, new Uint8Array(0)])));
  const outcome = { keys: [] as string[], attempts: 0, error: undefined as unknown };
  const slow: Archive = {
    ...stored,
    async *list(folder, { after } = {}) {
      outcome.attempts += 1;
      for await (const object of stored.list(folder, { after })) {
        if (failure !== undefined) throw failure;
        const dueMs = clock.now() + (object.key === "b" ? delayMs : 0);
        await new Promise<void>((resolve) => clock.schedule(dueMs, resolve));
        yield object;
      }
    },
  };
  const archive = await openArchive(slow, { clock });
  const listing = (async () => {
    for await (const { key } of archive.list("")) outcome.keys.push(key);
  })().catch((error: unknown) => (outcome.error = error));
  await clock.run(3_600_000);
  await listing;
  return outcome;
}

test("a stalled listing continues after its last key, with a longer timeout", async () => {
  expect(await listSlowly(200_000)).toEqual({ keys: ["a", "b", "c"], attempts: 3 });
});

test("a listing fails once it has stalled three times in a row", async () => {
  const error = { message: expect.stringContaining("no progress for 240000 ms") };
  expect(await listSlowly(600_000)).toMatchObject({ keys: ["a"], attempts: 3, error });
});

test("a listing that fails for another reason isn't retried", async () => {
  const error = { message: expect.stringContaining("refused") };
  expect(await listSlowly(0, new Error("refused"))).toMatchObject({ attempts: 1, error });
});
