// Property tests that check `RaftLog` against a plain array. The real log run-length encodes its
// terms and only caches recent entries, but should give the same answers.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { RaftLog } from "../../src/state/log.ts";
import type { Entry, EntryId } from "../../src/data/types.ts";
import { entryOf, restoredFrom } from "../support/lone-server.ts";

type Action =
  | { readonly type: "append"; readonly count: number; readonly termStep: number }
  | { readonly type: "truncate"; readonly back: number }
  | { readonly type: "evict"; readonly keepBytes: number };

const actions = fc.array(
  fc.oneof(
    fc.record({
      type: fc.constant("append"),
      count: fc.integer({ min: 1, max: 5 }),
      termStep: fc.nat(2),
    } as const),
    fc.record({ type: fc.constant("truncate"), back: fc.integer({ min: 1, max: 6 }) } as const),
    fc.record({ type: fc.constant("evict"), keepBytes: fc.nat(400) } as const),
  ),
  { maxLength: 40 },
);

/**
 * Applies the same steps to a `RaftLog` and to the model. The first `stored` entries are in storage
 * but not in the cache.
 */
function play(
  steps: readonly Action[],
  stored: number,
): { readonly log: RaftLog; readonly model: Entry[] } {
  const model = Array.from({ length: stored }, (_, position) =>
    entryOf(position + 1, 1 + Math.floor(position / 3)),
  );
  const log = new RaftLog(restoredFrom(model, 0).log);
  for (const step of steps) perform(step, log, model);
  return { log, model };
}

function perform(step: Action, log: RaftLog, model: Entry[]): void {
  const last = model.length;
  switch (step.type) {
    case "append": {
      const term = Math.max(1, (model.at(-1)?.term ?? 0) + step.termStep);
      const entries = Array.from({ length: step.count }, (_, position) =>
        entryOf(last + 1 + position, term),
      );
      log.append(entries);
      model.push(...entries);
      return;
    }
    case "truncate": {
      const from = Math.max(1, last + 1 - step.back);
      if (from > last) return;
      log.truncateFrom(from);
      model.splice(from - 1);
      return;
    }
    case "evict":
      log.evict(last, step.keepBytes);
  }
}

test("the log's terms, bounds and entry lookups match the array's", async () => {
  await fc.assert(
    fc.property(actions, fc.nat(10), (steps, stored) => {
      const { log, model } = play(steps, stored);
      expect(log.lastIndex).toBe(model.length);
      expect(log.lastTerm).toBe(model.at(-1)?.term ?? 0);
      for (let index = 0; index <= model.length + 2; index++) {
        const term = index === 0 ? 0 : model[index - 1]?.term;
        expect(log.termAt(index)).toBe(term);
        expect(log.contains({ index, term: 3 })).toBe(term === 3);
      }
    }),
    { numRuns: 500 },
  );
});

test("a cached slice matches the array and respects the byte limit, but is never empty", async () => {
  await fc.assert(
    fc.property(actions, fc.nat(10), fc.nat(20), fc.nat(500), (steps, stored, first, maxBytes) => {
      const { log, model } = play(steps, stored);
      const firstIndex = Math.min(Math.max(1, first), Math.max(1, model.length));
      if (model.length === 0) return;
      const slice = log.slice(firstIndex, model.length, maxBytes);
      if (slice === undefined) return;
      expect(slice.length).toBeGreaterThan(0);
      expect(slice).toEqual(model.slice(firstIndex - 1, firstIndex - 1 + slice.length));
      const bytes = slice.reduce((sum, { data }) => sum + data.byteLength + 64, 0);
      expect(slice.length === 1 || bytes <= maxBytes).toBe(true);
    }),
    { numRuns: 500 },
  );
});

test("P23 the conflict search skips whole terms but agrees with a linear search", async () => {
  await fc.assert(
    fc.property(actions, fc.nat(10), fc.nat(60), fc.nat(12), (steps, stored, index, term) => {
      const { log, model } = play(steps, stored);
      const naive = (): EntryId => {
        for (let at = Math.min(index, model.length); at > 0; at--) {
          const found = model[at - 1];
          if (found !== undefined && found.term <= term) return { index: at, term: found.term };
        }
        return { index: 0, term: 0 };
      };
      expect(log.lastPositionAtMost({ index, term })).toEqual(naive());
    }),
    { numRuns: 1_000 },
  );
});

test("a candidate is up to date if and only if the voter's last entry isn't later", async () => {
  await fc.assert(
    fc.property(actions, fc.nat(10), fc.nat(60), fc.nat(12), (steps, stored, index, term) => {
      const { log, model } = play(steps, stored);
      const ownTerm = model.at(-1)?.term ?? 0;
      const isLater = ownTerm > term || (ownTerm === term && model.length > index);
      expect(log.isAtMostAsUpToDateAs({ index, term })).toBe(!isLater);
    }),
    { numRuns: 500 },
  );
});
