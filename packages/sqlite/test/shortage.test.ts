// An error about disk space says how much more is needed.

import { expect, test } from "vitest";
import { describeShortage } from "../src/space/disk.ts";

const GiB = 2 ** 30;

test.each([
  [GiB, "1.0 GiB, which is 4.0 GiB too little"],
  [5 * GiB - 2048, "5.0 GiB, which is 2.0 KiB too little"],
])("with %i bytes free, the sizes are in the largest unit that fits", (freeBytes, ending) => {
  expect(describeShortage({ work: "the backup", place: "a", sizeBytes: 5 * GiB, freeBytes })).toBe(
    `the backup needs 5.0 GiB of free space, but the disk for "a" only has ${ending}`,
  );
});
