// Tests the state machine suite itself: a correct machine passes, and each defect fails the test
// that forbids it.

import { describe, expect, test } from "vitest";
import type { CommittedCommand, SnapshotContent, StateMachine } from "@quorate/contracts";
import { stateMachineConformance } from "../src/index.ts";
import { brokenLaws, collectLaws } from "./suite-runner.ts";

/** The defects that a test can select. */
type Mistake =
  | "none"
  | "uses randomness"
  | "counts batches"
  | "returns too many results"
  | "changes in a query"
  | "changes in a snapshot"
  | "omits a key from its snapshot"
  | "keeps its old state in restore"
  | "restores only the last chunk"
  | "makes snapshot chunks of the current state"
  | "blocks until a snapshot is read";

const KEYS = 4;

/** Counts per key; a snapshot is one chunk for each key. */
class Counts implements StateMachine<number, number, number> {
  zeroCopy = true;
  readonly #mistake: Mistake;
  #counts: readonly number[] = Array.from({ length: KEYS }, () => 0);
  #isBeingRead = false;

  constructor(mistake: Mistake) {
    this.#mistake = mistake;
  }

  apply(batch: readonly CommittedCommand[]): readonly number[] {
    if (this.#mistake === "counts batches") this.#add(0);
    const results = batch.map(({ data }) => this.#add(data[0] ?? 0));
    return this.#mistake === "returns too many results" ? [...results, 0] : results;
  }

  query(key: number): number {
    if (this.#mistake === "changes in a query") this.#add(key);
    return this.#counts[key] ?? 0;
  }

  snapshot(): SnapshotContent {
    if (this.#isBeingRead) return Uint8Array.of(0);
    if (this.#mistake === "changes in a snapshot") this.#add(0);
    const counts = this.#counts;
    return this.#chunks(() =>
      this.#mistake === "makes snapshot chunks of the current state" ? this.#counts : counts,
    );
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    const snapshot: number[] = [];
    for await (const chunk of chunks) {
      if (this.#mistake === "restores only the last chunk") snapshot.length = 0;
      snapshot.push(...chunk);
    }
    const earlier = this.#mistake === "keeps its old state in restore" ? this.#counts : [];
    this.#counts = Array.from(
      { length: KEYS },
      (_, key) => (snapshot[key] ?? 0) + (earlier[key] ?? 0),
    );
  }

  *#chunks(counts: () => readonly number[]): Generator<Uint8Array> {
    this.#isBeingRead = this.#mistake === "blocks until a snapshot is read";
    const keys = this.#mistake === "omits a key from its snapshot" ? KEYS - 1 : KEYS;
    for (let key = 0; key < keys; key += 1) yield Uint8Array.of(counts()[key] ?? 0);
    this.#isBeingRead = false;
  }

  #add(key: number): number {
    const chance = this.#mistake === "uses randomness" ? Math.random() : 0;
    this.#counts = this.#counts.with(key, (this.#counts[key] ?? 0) + 1);
    return (this.#counts[key] ?? 0) + chance;
  }
}

const lawsOf = (mistake: Mistake, { zeroCopy = true } = {}) =>
  collectLaws((framework) =>
    stateMachineConformance(framework, {
      name: "counts",
      newMachine: () => Object.assign(new Counts(mistake), { zeroCopy }),
      command: (random) => Uint8Array.of(Math.floor(random() * KEYS)),
      queries: [0, 1, 2, 3],
    }),
  );

/** Tests a state machine whose snapshot has one byte per command, so it starts out empty. */
function lawsOfTally({ skipsEmptyChunks }: { skipsEmptyChunks: boolean }) {
  function newMachine(): StateMachine<undefined, number, number> {
    let count = 0;
    return {
      apply: (commands) => commands.map(() => (count += 1)),
      query: () => count,
      snapshot: () => new Uint8Array(count),
      async restore(chunks) {
        let restored = 0;
        for await (const chunk of chunks) {
          if (skipsEmptyChunks && chunk.length === 0) continue;
          restored += chunk.length;
          count = restored;
        }
      },
    };
  }
  const options = { name: "tally", newMachine, command: () => Uint8Array.of(1) };
  return collectLaws((framework) => stateMachineConformance(framework, options));
}

describe("the state machine suite", () => {
  test("passes a correct machine", async () => {
    expect(await brokenLaws(lawsOf("none"))).toEqual([]);
  });

  test("passes chunks of the current state if the node copies them", async () => {
    const laws = lawsOf("makes snapshot chunks of the current state", { zeroCopy: false });
    expect(await brokenLaws(laws)).toEqual([]);
  });

  test("catches a machine that treats an empty chunk as nothing to restore", async () => {
    const law = "restoring a snapshot of the empty state resets the state machine";
    expect(await brokenLaws(lawsOfTally({ skipsEmptyChunks: true }), law)).toEqual([law]);
  });

  test("passes a machine that resets its state when the first chunk arrives", async () => {
    expect(await brokenLaws(lawsOfTally({ skipsEmptyChunks: false }))).toEqual([]);
  });

  test.each<{ mistake: Mistake; law: string }>([
    { mistake: "restores only the last chunk", law: "restore() replaces all existing state" },
    {
      mistake: "uses randomness",
      law: "the same log always produces the same results and snapshot",
    },
    {
      mistake: "counts batches",
      law: "results and state don't depend on how commands are batched",
    },
    {
      mistake: "returns too many results",
      law: "returns one result per command, and none for an empty batch",
    },
    { mistake: "changes in a query", law: "queries and snapshots don't modify the state" },
    { mistake: "changes in a snapshot", law: "queries and snapshots don't modify the state" },
    {
      mistake: "omits a key from its snapshot",
      law: "restoring a snapshot and applying the rest of the log matches applying the whole log",
    },
    {
      mistake: "keeps its old state in restore",
      law: "restore() replaces all existing state",
    },
    {
      mistake: "makes snapshot chunks of the current state",
      law: "a snapshot captures the state when it was started, even if its chunks are produced later",
    },
    {
      mistake: "blocks until a snapshot is read",
      law: "abandoning a snapshot partway through doesn't affect the state or the next snapshot",
    },
  ])("catches a machine that $mistake", async ({ mistake, law }) => {
    expect(await brokenLaws(lawsOf(mistake), law)).toEqual([law]);
  });
});
