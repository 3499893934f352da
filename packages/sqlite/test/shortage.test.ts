// An error about disk space says how much more is needed, and what would help.

import { expect, test } from "vitest";
import { checkTransaction } from "../src/space/admission.ts";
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

test.each([
  { freeBytes: 900, grows: true, hint: /^increase the size.*delete rows.*reserve of 1000 bytes/ },
  { freeBytes: 1100, grows: true, hint: /^change fewer rows/ },
  { freeBytes: 100, grows: false, hint: /^change fewer rows/ },
])(
  "a smaller transaction is only suggested if one could fit: $freeBytes bytes free, grows: $grows",
  ({ freeBytes, grows, hint }) => {
    const voters = new Map([["n1", { freeBytes, reserveBytes: 1000 }]]);

    expect(() => checkTransaction({ sizeBytes: 100, isLarge: false, grows }, voters)).toThrow(
      expect.objectContaining({ code: "SQLITE_FULL", hint: expect.stringMatching(hint) }),
    );
  },
);
