// Tests that a restore doesn't stop listing the archive until it has found every segment it needs.
import { memoryArchive } from "@quorate/memory";
import { assert, expect, test } from "vitest";
import { clustersIn } from "../../src/archive/format/clusters.ts";
import { keyOf } from "../../src/archive/format/keys.ts";
import { excerptOf } from "../../src/archive/restore/excerpt.ts";

function segment(firstIndex: number, index: number): [string, Uint8Array] {
  const writer = { term: 1, inheritedIndex: 0, id: "a" };
  const times = { firstMs: 0, lastMs: 0, elapsedMs: 0 };
  const key = keyOf({ clusterId: "c", folder: "log", firstIndex, index, writer, ...times });
  return [key, new Uint8Array(1)];
}

test("finds a long segment that fills a gap, even if it's listed after later ones", async () => {
  const archive = memoryArchive(new Map([segment(1, 2), segment(6, 7), segment(3, 9)]));
  const clusters = await clustersIn(archive);
  assert(clusters[0]);
  const range = { firstIndex: 4, lastIndex: 4 };

  const { periods } = await excerptOf({ archive, clusters }, clusters[0], range);

  expect(periods).toMatchObject([{ last: { index: 9 } }]);
});
