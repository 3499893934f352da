// Realistic histories of systems with typical replication bugs. Every history must be decided, and
// the bugs must be found although each result alone looks plausible.

import { reportSeed } from "@quorate/repo/progress";
import { pinnedSeeds, search, seedsOf } from "@quorate/repo/seeds";
import { expect, test } from "vitest";
import {
  checkHistory,
  counter,
  type HistoryEvent,
  type Model,
  register,
  stringMap,
} from "../src/index.ts";
import { type Defect, defective } from "./support/defects.ts";
import {
  type Simulated,
  simulatedCounter,
  simulatedRegister,
  simulatedString,
} from "./support/objects.ts";
import { simulate, smallValues } from "./support/simulate.ts";

let pieces = 0;
const nextPiece = (): string => `${(pieces += 1)}.`;

type Verdict = (history: readonly HistoryEvent[]) => string;
type Case = readonly [
  name: string,
  verdictOf: Verdict,
  object: Simulated,
  defects: readonly Defect[],
];

// On a register, a lost or repeated write often looks like a write that was overwritten.
const cases: readonly Case[] = [
  [
    "registers with cas on few values",
    verdictWith(register()),
    simulatedRegister(smallValues(5)),
    ["stale read"],
  ],
  [
    "registers with unique values",
    verdictWith(register()),
    simulatedRegister(nextPiece),
    ["stale read"],
  ],
  [
    "counters",
    verdictWith(counter()),
    simulatedCounter(smallValues(5)),
    ["lost change", "repeated change"],
  ],
  [
    "strings",
    verdictWith(stringMap()),
    simulatedString(nextPiece),
    ["stale read", "lost change", "repeated change"],
  ],
  [
    "strings of few pieces",
    verdictWith(stringMap()),
    simulatedString((random) => random.pick(["a", "b", "c"])),
    ["stale read"],
  ],
];

const shape = { clients: 50, operations: 5000, keys: 10, unknownShare: 0.01 };

test.each(cases)(
  "%s of 50 clients, thousands of operations: without a defect linearizable",
  async (_, verdictOf, object) => {
    await search({
      seeds: seedsOf(3),
      run: (seed) => {
        reportSeed(seed);
        const verdict = verdictOf(simulate({ ...shape, seed, object }));
        expect(verdict, `seed ${seed}`).not.toBe("not-linearizable");
        return verdict;
      },
      expectGoals: (verdicts) => expect(new Set(verdicts)).toEqual(new Set(["linearizable"])),
    });
  },
);

test.each(cases)(
  "%s of 50 clients, thousands of operations: defects are found",
  (_, verdictOf, object, defects) => {
    for (const defect of defects) {
      const verdicts = pinnedSeeds(3).map((seed) => {
        reportSeed(seed);
        const broken = defective(object, { defect, share: 0.003, seed, after: 1000 });
        return verdictOf(simulate({ ...shape, seed, object: broken }));
      });
      expect(verdicts, `with a ${defect}`).toContain("not-linearizable");
      expect(verdicts, `with a ${defect}`).not.toContain("undecided");
    }
  },
);

function verdictWith<State>(model: Model<State>): Verdict {
  return (history) => checkHistory(history, model, { maxMs: 20_000, shrinkMs: 0 }).verdict;
}
