// Tests the probe that checks whether both nodes see the same, up-to-date witness bucket.

import type { Archive, ArchiveObject } from "@quorate/contracts";
import { memoryArchive } from "@quorate/memory";
import { expect, test } from "vitest";
import type { Instance } from "../support/fleet.ts";
import { codesOf, Pair, ticketOf } from "../support/pair.ts";

/**
 * Simulates a caching storage gateway. It only lists each witness folder once, and after that the
 * listing only picks up objects written through this gateway.
 */
function cachingGateway(objects: Map<string, Uint8Array>): Archive {
  const archive = memoryArchive(objects);
  const cache = new Map<string, ArchiveObject[]>();
  return {
    ...archive,
    async put(key, chunks, options) {
      await archive.put(key, chunks, options);
      cache.get(key.slice(0, key.lastIndexOf("/") + 1))?.push({ key, sizeBytes: 0 });
    },
    async *list(folder, options) {
      const current: ArchiveObject[] = [];
      for await (const object of archive.list(folder, options)) current.push(object);
      const listed = cache.get(folder) ?? current;
      if (folder.startsWith("witness/")) cache.set(folder, listed);
      yield* listed;
    },
  };
}

function hasFailedProbe(instance: Instance): boolean {
  return codesOf(instance).includes("QUORATE_WITNESS_UNUSABLE/probeFailed");
}

test("two gateways that cache listings can't cause a split brain", async () => {
  const pair = new Pair();
  const start = (number: number) => pair.start(number, { archive: cachingGateway(pair.objects) });
  const both = [await start(1), await start(2)];
  await pair.ready(both);
  await pair.run(100);
  pair.partition([1], [2]);
  expect(await pair.writing(both)).toEqual([]);
});

test.each([1, 2])("the probe fails if only node %i uses cached listings", async (number) => {
  const pair = new Pair();
  await pair.start(number, { archive: cachingGateway(pair.objects) });
  await pair.start(3 - number);
  const [leader] = await pair.rolesWhen(hasFailedProbe);
  expect(ticketOf(leader)).toBeUndefined();
  expect(new Set(pair.kinds)).toEqual(new Set(["probe"]));
});

test("the ticket is dropped when a node restarts with a copy of the bucket", async () => {
  const pair = new Pair();
  const [leader, follower] = await pair.form();
  await pair.crash([follower]);
  await pair.restart(follower, { archive: memoryArchive(new Map(pair.objects)) });
  await pair.until(() => hasFailedProbe(leader));
  expect(ticketOf(leader)).toBeUndefined();
});
