// Crashes a store at every step of a script, with every state in which a disk may leave unsynced
// data.
//
// The deepest search tries more: unfinished files cut at every byte, many more crashes
// during recovery, and 20 scripts.

import { byDepth } from "@quorate/repo/depth";
import { search, seedsOf } from "@quorate/repo/seeds";
import { beforeAll, describe, expect, test } from "vitest";
import {
  expectRecovered,
  goOnAfter,
  recordScript,
  recover,
  type RecordedScript,
} from "./crash-script.ts";
import {
  type CrashImage,
  type CrashKind,
  crashImages,
  diskWith,
  recording,
  type Step,
} from "./recorded-disk.ts";

const everywhere = byDepth({ normal: false, deepest: true });
/** Only every nth cut write, and every nth crash of the additional scripts, is tried. */
const tryEvery = byDepth({ normal: 11, deep: 1 });
const operations = 200;
/** After every nth crash, the recovery crashes too. */
const recoveryEvery = everywhere ? 10 : 150;
/** After every nth step, a second process takes over. */
const secondLifeEvery = everywhere ? 1 : 5;
const moreSeeds = seedsOf(everywhere ? 20 : 2, 2);

let script: RecordedScript;

beforeAll(async () => {
  script = await recordScript(1, operations);
});

/**
 * Recovers from every crash of a kind, or from one in `sampleEvery`. Returns the number of crashes.
 */
async function crashEverywhere(
  recorded: RecordedScript,
  kind: CrashKind,
  sampleEvery = 1,
): Promise<number> {
  let crashes = 0;
  for (const image of crashImages(recorded.steps, { kind, everywhere })) {
    if (crashes % sampleEvery === 0) {
      const found = await expectRecovered(image, recorded);
      if (crashes % (recoveryEvery * sampleEvery) === 0) await crashWhileRecovering(image, found);
    }
    crashes += 1;
  }
  return crashes;
}

/** Crashes a recovery at every step. The next recovery must find the same state. */
async function crashWhileRecovering(image: CrashImage, found: string): Promise<void> {
  const steps: Step[] = [{ type: "allowed", acknowledged: 0, issued: 0 }];
  expect(await recover(recording(diskWith(image.files), steps))).toBe(found);
  for (const kind of ["boundaries", "lost sectors"] as const) {
    for (const second of crashImages(steps, { kind, start: image.files })) {
      await expectRecovered(
        { ...second, what: `${image.what}, then ${second.what}` },
        { steps, states: [found] },
      );
    }
  }
}

describe("after a crash, everything acknowledged is there and nothing in part", () => {
  test("the script does everything that a log and its snapshots can do", () => {
    const count = (type: Step["type"]): number =>
      script.steps.filter((step) => step.type === type).length;
    expect(script.states.length).toBeGreaterThan(operations * 0.9);
    // Segments and snapshots are created by a rename, and deleted later.
    expect(count("rename")).toBeGreaterThan(15);
    expect(count("remove")).toBeGreaterThan(15);
    expect(count("sync")).toBeGreaterThan(150);
  });

  test("at every boundary between two operations of the disk", async () => {
    expect(await crashEverywhere(script, "boundaries")).toBeGreaterThan(1000);
  });

  test("wherever a write was cut off", async () => {
    expect(await crashEverywhere(script, "cut writes", tryEvery)).toBeGreaterThan(20_000);
  });

  test("whichever unsynced sectors were lost", async () => {
    expect(await crashEverywhere(script, "lost sectors")).toBeGreaterThan(1000);
  });

  test("when the power fails after a second process has taken over from a crashed process", async () => {
    // The second process can read the writes of the first, even if they are not durable.
    let crashes = 0;
    for (let until = 1; until < script.steps.length; until += secondLifeEvery) {
      const both = await goOnAfter(script, until);
      for (const image of crashImages(both.steps, { kind: "boundaries", from: until })) {
        await expectRecovered(image, both);
        crashes += 1;
      }
    }
    expect(crashes).toBeGreaterThan(1000);
  });

  test("while segments are being reused", async () => {
    const isReuse = (step: Step): boolean =>
      step.type === "rename" && step.to.endsWith(".log") && step.from !== `${step.to}.tmp`;
    await search({
      seeds: seedsOf(byDepth({ normal: 2, deep: 10 })),
      run: async (seed) => {
        const recorded = await recordScript(seed, 2 * operations, { reusesSegments: true });
        await crashEverywhere(recorded, "boundaries");
        await crashEverywhere(recorded, "lost sectors", tryEvery);
        return recorded.steps.filter(isReuse).length;
      },
      expectGoals: (reuses) => expect(Math.max(...reuses)).toBeGreaterThan(2),
    });
  });

  test.each(moreSeeds)("in the script of seed %i", async (chosenSeed) => {
    await search({
      seeds: [chosenSeed],
      run: async (seed) => {
        const recorded = await recordScript(seed, operations);
        const atBoundaries = await crashEverywhere(recorded, "boundaries", tryEvery);
        const withLostSectors = await crashEverywhere(recorded, "lost sectors", tryEvery);
        return Math.min(atBoundaries, withLostSectors);
      },
      expectGoals: ([crashes]) => expect(crashes).toBeGreaterThan(1000),
    });
  });
});
