// The differences between versions of a page, and the hash of all pages.

import { seedOfRun } from "@quorate/repo/seeds";
import { describe, expect, it } from "vitest";
import { PAGE_BYTES } from "../../src/pages/page.ts";
import { applyDifference, differenceOf, PageBuffer } from "../../src/pages/page-diff.ts";
import { PageHash } from "../../src/pages/page-hash.ts";
import { Chance } from "../simulation/chance.ts";

const seed = seedOfRun();

/** Returns a random page, and a version of it in which the chosen bytes differ. */
function versions(chance: Chance, isChanged: (offset: number) => boolean) {
  const before = new PageBuffer();
  const after = new PageBuffer();
  before.words.set(before.words.map(() => chance.between(0, 2 ** 32 - 1)));
  after.bytes.set(before.bytes.map((byte, offset) => (isChanged(offset) ? ~byte : byte)));
  return { before, after };
}

describe("the difference of two pages", () => {
  it.each([
    ["no byte", 0, () => false],
    ["the first byte", 8, (offset: number) => offset === 0],
    ["the last byte", 8, (offset: number) => offset === PAGE_BYTES - 1],
    ["every byte", PAGE_BYTES + 4, () => true],
    ["every second word", PAGE_BYTES, (offset: number) => offset % 8 === 0],
    ["every third word", 342 * 8, (offset: number) => offset % 12 === 0],
  ])("with a change of %s has %i bytes", (_, length, isChanged) => {
    const pages = versions(new Chance(seed), isChanged);

    const difference = differenceOf(pages);
    applyDifference(pages.before.bytes, difference);

    expect(difference.length).toBe(length);
    expect(Buffer.compare(pages.before.bytes, pages.after.bytes)).toBe(0);
  });

  it(`turns the first into the second, wherever it is in memory (seed ${seed})`, () => {
    const chance = new Chance(seed);
    for (let round = 0; round < 300; round += 1) {
      const share = chance.pick([0.001, 0.02, 0.1, 0.3, 0.9]);
      const pages = versions(chance, () => chance.happens(share));

      const unaligned = Buffer.concat([Buffer.of(0), differenceOf(pages)]).subarray(1);
      applyDifference(pages.before.bytes, unaligned);

      expect(Buffer.compare(pages.before.bytes, pages.after.bytes)).toBe(0);
    }
  });
});

type Page = readonly [pageNumber: number, checksum: number];

function hashOf(pages: readonly Page[], digits?: string): string {
  const hash = new PageHash(digits);
  for (const [pageNumber, checksum] of pages) hash.toggle(pageNumber, checksum);
  return hash.toString();
}

describe("the hash of a database", () => {
  const chance = new Chance(seed);
  const pages = Array.from(
    { length: 200 },
    (_, at): Page => [at + 1, chance.between(1, 2 ** 32 - 1)],
  );

  it("does not depend on the order of the pages", () => {
    expect(hashOf(pages.toReversed())).toBe(hashOf(pages));
  });

  it("continues from its digits, and forgets a page that is toggled again", () => {
    expect(hashOf(pages.slice(50), hashOf(pages))).toBe(hashOf(pages.slice(0, 50)));
  });

  it("ignores a page of zeros", () => {
    expect(hashOf([[7, 0]])).toBe("0000000000000000");
  });

  it("differs for every pair of checksums in two pages, even swapped or equal ones", () => {
    const checksums = Array.from({ length: 40 }, (_, at) => at + 1);

    const hashes = checksums.flatMap((first) => {
      const start = hashOf([[1, first]]);
      return checksums.map((second) => hashOf([[2, second]], start));
    });

    expect(new Set(hashes).size).toBe(40 * 40);
  });
});
