// Long randomized runs in which messages are duplicated and reordered. Each message is delivered up
// to three times, and shuffled within a window of 20.
import { byDepth } from "@quorate/repo/depth";
import { reportSeed } from "@quorate/repo/progress";
import { search, seedsOf } from "@quorate/repo/seeds";
import { expect, test } from "vitest";
import { Soup, type SoupReport } from "./support/soup.ts";

const seeds = byDepth({ normal: 3, deep: 10, deepest: 1000 });
const steps = byDepth({ normal: 8_000, deepest: 100_000 });

test(`P77 duplicated and reordered messages are harmless (${seeds} seeds, ${steps} steps)`, async () => {
  await search({
    seeds: seedsOf(seeds),
    run: (seed) => {
      reportSeed(seed);
      try {
        return new Soup(seed).run(steps);
      } catch (error) {
        throw new Error(`seed ${seed}, ${steps} steps`, { cause: error });
      }
    },
    expectGoals: (reports) => {
      const sum = (key: keyof SoupReport) =>
        reports.reduce((total, report) => total + report[key], 0);
      expect(sum("delivered"), "messages were delivered").toBeGreaterThan(seeds * steps);
      expect(sum("committed"), "entries were committed").toBeGreaterThan((seeds * steps) / 100);
      expect(sum("terms"), "leaders changed").toBeGreaterThan(seeds);
    },
  });
});
