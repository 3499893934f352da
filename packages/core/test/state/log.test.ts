// Tests which entries the log keeps cached in memory, and the slices that it returns.
import { describe, expect, test } from "vitest";
import { RaftLog, sizeOf } from "../../src/state/log.ts";
import { emptyState } from "../../src/state/restored-state.ts";
import { entryOf, logOf } from "../support/lone-server.ts";

const ENTRY_BYTES = sizeOf(entryOf(1, 1));

function logOfSix(): RaftLog {
  const log = new RaftLog(emptyState.log);
  log.append(logOf(1, 1, 1, 1, 1, 1));
  return log;
}

function indexesInMemory(log: RaftLog): readonly number[] {
  return log.cached.map(({ index }) => index);
}

describe("eviction", () => {
  test.each([
    ["waits until more than twice the limit is cached", 6, 3, [1, 2, 3, 4, 5, 6]],
    ["stops at the limit", 6, 2, [5, 6]],
    ["stops after the given index", 3, 0, [4, 5, 6]],
    ["can remove just the oldest entry", 1, 0, [2, 3, 4, 5, 6]],
  ])("%s", (_, upTo, keptEntries, expected) => {
    const log = logOfSix();
    log.evict(upTo, keptEntries * ENTRY_BYTES);
    expect(indexesInMemory(log)).toEqual(expected);
  });

  test("copies each entry a few times at most while a long backlog is applied", () => {
    const count = 10_000;
    const log = new RaftLog(emptyState.log);
    log.append(Array.from({ length: count }, (_, at) => entryOf(at + 1, 1)));
    let copied = 0;
    for (let applied = 10; applied <= count; applied += 10) {
      const before = log.cached;
      log.evict(applied, 0);
      if (log.cached !== before) copied += log.cached.length;
    }
    expect(log.cached).toEqual([]);
    expect(copied).toBeLessThan(8 * count);
  });

  test("doesn't count truncated entries", () => {
    const log = logOfSix();
    log.truncateFrom(5);
    expect(indexesInMemory(log)).toEqual([1, 2, 3, 4]);
    log.evict(4, ENTRY_BYTES);
    expect(indexesInMemory(log)).toEqual([4]);
  });

  test("doesn't count compacted entries", () => {
    const log = logOfSix();
    log.rebase({ index: 2, term: 1 });
    log.evict(6, ENTRY_BYTES);
    expect(indexesInMemory(log)).toEqual([6]);
  });
});

test("a slice stops at the end of the log", () => {
  expect(logOfSix().slice(6, 9, Infinity)).toEqual([entryOf(6, 1)]);
});

test("the conflict search never returns a position before the log's base", () => {
  const log = logOfSix();
  log.rebase({ index: 3, term: 1 });
  expect(log.lastPositionAtMost({ index: 2, term: 1 })).toEqual({ index: 3, term: 1 });
});
