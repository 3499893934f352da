// The snapshot of the committed state: its bytes, its chunks, and what corrupted bytes cause.
import { describe, expect, test } from "vitest";
import { CommittedState } from "../../../src/calls/committed/committed-state.ts";
import type { CachedResult } from "../../../src/calls/format/cache-changes.ts";
import { encodeEntry } from "../../../src/calls/format/entries.ts";
import { framed } from "../../../src/calls/format/frames.ts";
import { loadSnapshot, takeSnapshot } from "../../../src/calls/format/snapshot.ts";
import {
  cachedResult,
  encoded,
  fragmentOf,
  sessionOf,
  streamOf,
} from "../../support/batch-parts.ts";
import { Tape } from "../../support/tape.ts";

const CHUNK_BYTES = 16 * 1024;
const emptySnapshot = frame(0, encoded("quorate-calls-1", 0, 0, 0, 0, 0, 0, undefined));

function frame(section: number, chunk: Uint8Array): Uint8Array[] {
  return [...framed(section, [chunk])];
}

function placed(completionBytes: number): CachedResult {
  return cachedResult(completionBytes, { index: 20, term: 2 });
}

function addKey({ results }: CommittedState, key: string, result: CachedResult): void {
  results.keys.add({ key, result, windowMs: 100, keptUntilMs: 105, isReplaced: false });
}

function tapeOf(...committed: number[]): Tape {
  return Object.assign(new Tape(), { committed });
}

function fullState(): CommittedState {
  const state = new CommittedState([tapeOf(30, 31), tapeOf(32)]);
  state.lastBatch = { term: 2, counter: 3 };
  state.revision = 4;
  state.elapsedMs = 5;
  state.restoredAt = 6;
  state.assembler.add(fragmentOf(0));
  state.assembler.add(fragmentOf(1));
  const session = state.results.open(sessionOf(8), 1);
  session.acknowledgedBelow = 14;
  for (const sequence of [16, 15, 17]) state.results.save(session, sequence, placed(1));
  state.results.lastSession = 9;
  state.results.keys.completeSinceMs = 8;
  addKey(state, "k", placed(2));
  return state;
}

function fullSnapshot(): Uint8Array[] {
  const session = [0, 8, "s", 4, 90, 1, 14];
  const ofSession = [15, 16, 17].flatMap((number) => [1, 8, number, 7, new Uint8Array(1), 20, 2]);
  const keyed = [2, "k", 100, 105, 7, new Uint8Array(2), 20, 2];
  return [
    ...frame(0, encoded("quorate-calls-1", 2, 3, 4, 5, 9, 8, 6)),
    ...frame(1, encodeEntry(fragmentOf(0))),
    ...frame(1, encodeEntry(fragmentOf(1))),
    ...frame(2, encoded(...session, ...ofSession, ...keyed)),
    ...frame(16, Uint8Array.of(30)),
    ...frame(16, Uint8Array.of(31)),
    ...frame(17, Uint8Array.of(32)),
  ];
}

describe("taking a snapshot", () => {
  test("an empty state has only its position", () => {
    expect([...takeSnapshot(new CommittedState([]))]).toEqual(emptySnapshot);
  });

  test("the sections have a fixed format, with results in the order of their numbers", () => {
    expect([...takeSnapshot(fullState())]).toEqual(fullSnapshot());
  });

  test("later changes of the state do not affect it", () => {
    const state = fullState();
    const snapshot = takeSnapshot(state);
    state.restore(50);
    state.results.keys.expire(1000);
    expect([...snapshot]).toEqual(fullSnapshot());
  });
});

describe.each([
  ["stays open one byte below 16 KiB", CHUNK_BYTES - 1, 1],
  ["ends at 16 KiB", CHUNK_BYTES, 2],
])("a chunk of results %s", (_, sizeBytes, chunkCount) => {
  function countResultChunks(state: CommittedState): number {
    const chunks = [...takeSnapshot(state)];
    return (chunks.length - emptySnapshot.length) / 2;
  }

  test("after a session", () => {
    const state = new CommittedState([]);
    const otherBytes = 9;
    state.results.open(sessionOf(1, "s".repeat(sizeBytes - otherBytes)), 0);
    state.results.open(sessionOf(2), 0);
    expect(countResultChunks(state)).toBe(chunkCount);
  });

  test("after a session's result", () => {
    const state = new CommittedState([]);
    const otherBytes = 19;
    const session = state.results.open(sessionOf(1), 0);
    state.results.save(session, 1, placed(sizeBytes - otherBytes));
    state.results.save(session, 2, placed(1));
    expect(countResultChunks(state)).toBe(chunkCount);
  });

  test("after a key", () => {
    const state = new CommittedState([]);
    const otherBytes = 13;
    addKey(state, "a", placed(sizeBytes - otherBytes));
    addKey(state, "b", placed(1));
    expect(countResultChunks(state)).toBe(chunkCount);
  });
});

describe("the snapshots of the engines", () => {
  function* endless(): Generator<Uint8Array> {
    for (;;) yield Uint8Array.of(1);
  }

  function engineWith(chunks: Iterable<Uint8Array>): Tape {
    return Object.assign(new Tape(), { snapshot: () => chunks });
  }

  test("are released if the snapshot is abandoned before its first chunk", () => {
    const chunks = endless();
    const snapshot = takeSnapshot(new CommittedState([tapeOf(1), engineWith(chunks)]));
    expect(snapshot.return?.()).toEqual({ done: true, value: undefined });
    expect([chunks.next().done, snapshot.next().done]).toEqual([true, true]);
  });

  test("are released if an earlier engine fails", () => {
    const next = (): never => {
      throw new Error("a page is corrupted");
    };
    const failing = engineWith({ [Symbol.iterator]: () => ({ next }) });
    const chunks = endless();
    const snapshot = takeSnapshot(new CommittedState([failing, engineWith(chunks)]));
    expect(() => [...snapshot]).toThrow("a page is corrupted");
    expect(chunks.next().done).toBe(true);
  });
});

describe("loading a snapshot", () => {
  function load(chunks: readonly Uint8Array[]): Promise<void> {
    return loadSnapshot(new CommittedState([]), streamOf(chunks));
  }

  function withSection(section: number, chunk: Uint8Array): Uint8Array[] {
    return [...emptySnapshot, ...frame(section, chunk)];
  }

  test("restores every part of the state", async () => {
    const state = new CommittedState([new Tape(), new Tape()]);
    await loadSnapshot(state, streamOf(fullSnapshot()));
    expect([...takeSnapshot(state)]).toEqual(fullSnapshot());
    expect(state.results.size).toEqual(fullState().results.size);
  });

  test("leaves nothing of the previous state", async () => {
    const state = fullState();
    await loadSnapshot(state, streamOf(emptySnapshot));
    expect([...takeSnapshot(state)]).toEqual(emptySnapshot);
  });

  test("takes only a number as the time of a restore", async () => {
    const state = fullState();
    const position = encoded("quorate-calls-1", 0, 0, 0, 0, 0, 0, null);
    await loadSnapshot(state, streamOf(frame(0, position)));
    expect(state.restoredAt).toBeUndefined();
  });

  const foreign = "wasn't written by a node that uses replicated tables";
  const corruptedFragment = "fragment is corrupted";

  test.each([
    ["no bytes", [], foreign],
    ["no position", frame(2, encoded()), foreign],
    ["a barrier as a fragment", withSection(1, encoded(0x31, 1, 1)), corruptedFragment],
    ["a short fragment", withSection(1, encoded(0x30, 1)), corruptedFragment],
  ])("fails for %s", async (_, chunks, problem) => {
    await expect(load(chunks)).rejects.toMatchObject({
      code: "QUORATE_SNAPSHOT_CORRUPT",
      message: expect.stringContaining(problem),
    });
  });

  test.each([
    [encoded(1, 8), "byte 2 of 2: found a result for an unknown session"],
    [encoded(3), "byte 1 of 1: unknown record kind 3"],
  ])("fails for the malformed results %j, and names the cause", async (chunk, problem) => {
    await expect(load(withSection(2, chunk))).rejects.toMatchObject({
      code: "QUORATE_SNAPSHOT_CORRUPT",
      message: expect.stringContaining(problem),
      cause: { code: "QUORATE_INPUT_INVALID", details: { reason: "malformedBytes" } },
    });
  });

  test.each([
    ['a snapshot in format "quorate-calls-2"', frame(0, encoded("quorate-calls-2"))],
    ["snapshot section 3", withSection(3, encoded())],
    ["snapshot section 16", withSection(16, encoded())],
  ])("asks for a later version for %s", async (found, chunks) => {
    await expect(load(chunks)).rejects.toMatchObject({
      code: "QUORATE_VERSION_MISMATCH",
      details: { reason: "log" },
      message: expect.stringContaining(found),
    });
  });

  test("recognises the pages of a database", async () => {
    await expect(load([new TextEncoder().encode("QSQL1")])).rejects.toMatchObject({
      code: "QUORATE_STORAGE_MISMATCH",
      details: { reason: "database" },
      message: expect.stringContaining("snapshot contains a SQLite database"),
    });
  });

  test("ends the source after a failure", async () => {
    const source = streamOf(frame(2, encoded(1)));
    await expect(loadSnapshot(new CommittedState([]), source)).rejects.toThrow(foreign);
    expect(await source.next()).toEqual({ done: true, value: undefined });
  });
});
