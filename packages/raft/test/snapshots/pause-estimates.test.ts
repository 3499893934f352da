// Tests when a node announces a pause for a snapshot, and how long a pause it asks for. The minimum
// election timeout is 150 ms, and a MiB of state is assumed to take 25 ms.
import { Raft } from "@quorate/core";
import { ENTRY_OVERHEAD_BYTES } from "@quorate/core/internal";
import { describe, expect, test } from "vitest";
import type { NodeEvent } from "../../src/index.ts";
import { Blocking } from "../../src/snapshots/blocking.ts";

const MiB = 2 ** 20;

/** `initialMs` is how long the snapshot of the initial state took, if there was one. */
function setUp(initialMs?: number) {
  const calls: (number | "end")[] = [];
  const events: NodeEvent[] = [];
  const raft = new Raft({
    id: "n1",
    configuration: { voters: ["n1"], learners: [] },
    random: () => 0,
  });
  const pauses = {
    announce: async (ms: number) => void calls.push(ms),
    end: () => void calls.push("end"),
  };
  const blocking = new Blocking(
    { raft, publish: (event) => events.push(event) },
    pauses,
    initialMs,
  );
  /** Applies the log up to `index`, which adds `bytes` to it. */
  const apply = ({ index, bytes }: { index: number; bytes: number }): void => {
    const data = new Uint8Array(bytes - ENTRY_OVERHEAD_BYTES);
    blocking.afterApply([{ index, term: 1, kind: "command", data }]);
  };
  return { blocking, calls, events, apply };
}

describe("the length of a pause", () => {
  test("comes from the sizes of the snapshot and the log if nothing has been measured", () => {
    const { blocking, calls, apply } = setUp();
    apply({ index: 2, bytes: MiB });
    expect(blocking.announce("persist", 4 * MiB)).toBeInstanceOf(Promise);
    expect(calls).toEqual([5000 + 10 * 100 + 25]);
  });

  test("comes from the last measurement and the growth of the log since then", () => {
    const { blocking, calls, apply } = setUp(0);
    apply({ index: 2, bytes: 3 * MiB });
    blocking.record(40);
    apply({ index: 3, bytes: 2 * MiB });
    void blocking.announce("persist", 100 * MiB);
    expect(calls).toEqual([5000 + 10 * 40 + 50]);
  });

  test("ignores measurements of the state that an install replaces", () => {
    const { blocking, calls } = setUp(1);
    expect(blocking.lastSnapshotMs).toBe(1);
    void blocking.announce("install", 2 * MiB);
    blocking.end("install");
    void blocking.announce("persist", 2 * MiB);
    expect(calls).toEqual([5500, "end", 5500]);
    expect(blocking.lastSnapshotMs).toBe(0);
  });

  test.each([
    { share: "a third", laterBytes: 2 * MiB, expectedMs: 10 + 50 },
    { share: "less than a third", laterBytes: 3 * MiB, expectedMs: 5000 + 10 + 75 },
  ])("is $expectedMs ms if the state was still tiny after $share of the log", (row) => {
    const { blocking, calls, apply } = setUp(0);
    apply({ index: 2, bytes: MiB });
    blocking.record(1);
    apply({ index: 3, bytes: row.laterBytes });
    void blocking.announce("persist", 0);
    expect(calls).toEqual([row.expectedMs]);
  });
});

describe("a snapshot", () => {
  test("runs right away if ten times its estimate is less than an election timeout", () => {
    const { blocking, calls } = setUp(14);
    expect(blocking.announce("persist", 100 * MiB)).toBeUndefined();
    blocking.end("persist");
    expect(calls).toEqual([]);
  });

  test("is announced if ten times its estimate reaches an election timeout", () => {
    const { blocking, calls } = setUp(15);
    void blocking.announce("persist", 0);
    expect(calls).toEqual([5150]);
  });

  test.each([
    { index: 1400, announcements: 0 },
    { index: 1500, announcements: 1 },
  ])("is expected to slow down with the number of entries ($index)", (row) => {
    const { blocking, calls, apply } = setUp();
    apply({ index: 100, bytes: 100 });
    blocking.record(1);
    apply({ index: row.index, bytes: 100 });
    void blocking.announce("persist", 0);
    expect(calls).toHaveLength(row.announcements);
  });
});

describe("a snapshot and an install at the same time", () => {
  test.each([
    { first: "persist", second: "install" },
    { first: "install", second: "persist" },
  ] as const)("share the longer pause until both have finished ($first first)", (tasks) => {
    const { blocking, calls } = setUp();
    void blocking.announce(tasks.first, 4 * MiB);
    void blocking.announce(tasks.second, MiB);
    blocking.end(tasks.first);
    expect(calls).toEqual([6000, 6000]);
    blocking.end(tasks.second);
    expect(calls).toEqual([6000, 6000, "end"]);
  });

  test("keep the install's pause when a snapshot that wasn't announced finishes", () => {
    const { blocking, calls } = setUp(0);
    void blocking.announce("persist", 0);
    void blocking.announce("install", 0);
    blocking.end("persist");
    expect(calls).toEqual([5000]);
  });
});

test("a snapshot that outlasts an election timeout is a condition, which is reported once", () => {
  const { blocking, events } = setUp();
  blocking.record(150);
  expect([blocking.conditions, events]).toEqual([[], []]);
  blocking.record(150.6);
  const slow = {
    code: "QUORATE_SNAPSHOT_SLOW",
    detail: expect.stringMatching(/node "n1" for 151 ms.*`zeroCopy`/),
    hint: expect.stringMatching(/`zeroCopy: true`.*"Handle a large state".*guide/),
  };
  expect(blocking.conditions).toEqual([slow]);
  blocking.record(1);
  expect(blocking.conditions).toEqual([]);
  blocking.record(400);
  expect(events).toEqual([{ type: "condition", ...slow }]);
});
