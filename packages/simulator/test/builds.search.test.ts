// Clusters whose nodes move between builds under faults. The simulator must detect builds that are
// incompatible.
import { search, seedsOf } from "@quorate/repo/seeds";
import { describe, expect, test } from "vitest";
import {
  type Build,
  presentBuild,
  registers,
  simulate,
  type SimulationFailure,
} from "../src/index.ts";
import { firstFailure } from "./support/first-failure.ts";
import { type Quirks, jsonCodec } from "./support/json-codec.ts";
import { sumOf } from "./support/sums.ts";

const first: Build = { ...presentBuild, name: "first", codec: jsonCodec() };

function secondWith(quirks: Quirks): Build {
  return { ...presentBuild, name: "second", codec: jsonCodec(quirks) };
}

function failureOf(
  second: Build,
  passedOver?: readonly string[],
): Promise<SimulationFailure | undefined> {
  return firstFailure([first, second], { seeds: 40, passedOver });
}

describe("a cluster of two builds", () => {
  test("is upgraded and rolled back under all faults, and elects leaders and commits while mixed", async () => {
    // The earlier build ignores fields that it does not know.
    const later = secondWith({
      onWrite: (fields) => ({ ...fields, priority: 7, hints: ["later"] }),
    });
    await search({
      // Only about one run in five includes a rollback.
      seeds: seedsOf(30),
      run: (seed) => simulate({ seed, faults: "all", builds: [first, later], ...registers() }),
      expectGoals: (results) => {
        expect(sumOf(results, ({ faults }) => faults.upgrade)).toBeGreaterThan(30);
        expect(sumOf(results, ({ reached }) => reached.rollbacks)).toBeGreaterThan(0);
        expect(sumOf(results, ({ reached }) => reached.mixedElections)).toBeGreaterThan(0);
        expect(sumOf(results, ({ reached }) => reached.mixedCommits)).toBeGreaterThan(30);
      },
    });
  });

  test("gives the same trace again, even when it follows its own script", async () => {
    const options = {
      seed: 3,
      faults: "all",
      builds: [first, secondWith({})],
      ...registers(),
    } as const;
    const { traceHash, settings, script } = await simulate(options);
    expect((await simulate(options)).traceHash).toBe(traceHash);
    expect((await simulate({ ...options, ...settings, script })).traceHash).toBe(traceHash);
  });

  test("never rolls a node back from a build with goesBack: false", async () => {
    const second = { ...secondWith({}), goesBack: false };
    const { faults, reached } = await simulate({
      seed: 1,
      builds: [first, second],
      faults: { upgrade: 60 },
      ...registers(),
    });
    expect(faults.upgrade).toBe(3);
    expect(reached.rollbacks).toBe(0);
  });

  test("never rolls a node back past such a build from a later one", async () => {
    const builds = [
      first,
      { ...secondWith({}), goesBack: false },
      { ...secondWith({}), name: "third" },
    ];
    const { script } = await simulate({
      seed: 1,
      builds,
      faults: { upgrade: 120 },
      ...registers(),
    });
    const assigned = script.flatMap((action) => (action.fault === "upgrade" ? [action.build] : []));
    expect(assigned).toContain("second");
    expect(assigned).toContain("third");
    expect(assigned).not.toContain("first");
  });

  test("is not the default: without builds, no node is upgraded", async () => {
    const { faults, reached } = await simulate({
      seed: 1,
      faults: { upgrade: 60 },
      ...registers(),
    });
    expect([faults.upgrade, reached.mixedCommits]).toEqual([0, 0]);
  });
});

describe("an incompatible build is detected", () => {
  test("when it reads another index from an acknowledgement", async () => {
    const failure = await failureOf(
      secondWith({
        onWrite: (fields) =>
          isAccepted(fields) ? { ...fields, matchIndex: Number(fields["matchIndex"]) + 1 } : fields,
        onRead: (fields) =>
          isAccepted(fields) ? { ...fields, matchIndex: Number(fields["matchIndex"]) - 1 } : fields,
      }),
      // The leader may commit the entry that it counted too early.
      ["durable commitment"],
    );
    expect(failure?.property).toBe("true progress");
  });

  test("when it has renamed a field", async () => {
    const failure = await failureOf(
      secondWith({
        onWrite: ({ entries, ...fields }) =>
          entries === undefined ? fields : { ...fields, commands: entries },
        onRead: ({ commands, ...fields }) =>
          commands === undefined ? fields : { ...fields, entries: commands },
      }),
    );
    expect(failure?.property).toBe("readable messages");
    expect(failure?.message).toContain(`can't decode the "appendRequest" message`);
  });

  test("and the failure names the builds", async () => {
    const broken = secondWith({
      onRead: (fields) => ({ ...fields, term: 1 + Number(fields["term"]) }),
    });
    const failure = await failureOf(broken);
    expect(failure?.message).toContain("  builds, // first, second");
  });
});

describe("an invalid list of builds is rejected", () => {
  test.each([
    { builds: [], words: "`builds` is empty" },
    { builds: [first, first], words: "duplicate names: first, first" },
    { builds: [first, presentBuild], words: "without a codec (missing from present)" },
  ])("$words", async ({ builds, words }) => {
    await expect(simulate({ seed: 1, builds, ...registers() })).rejects.toThrow(words);
  });
});

function isAccepted({ type, accepted }: Readonly<Record<string, unknown>>): boolean {
  return type === "appendResponse" && accepted === true;
}
