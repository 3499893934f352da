// Tests the configurations that membership changes produce, and the reasons why a change can be
// rejected.
import { describe, expect, test } from "vitest";
import { applyChanges } from "../../src/data/membership-change.ts";
import type {
  Configuration,
  InvalidChangeReason,
  MembershipChange,
  ServerRecord,
} from "../../src/index.ts";

const plain = { voters: ["a", "b"], learners: ["c"] };

function recording(...records: readonly ServerRecord[]): Configuration {
  return { ...plain, records };
}

test.each<[MembershipChange, Partial<Configuration>]>([
  [{ type: "addLearner", id: "d" }, { learners: ["c", "d"] }],
  [{ type: "addLearner", id: "d", promotes: false }, { learners: ["c", "d"] }],
  [
    { type: "addLearner", id: "d", address: "d:1", promotes: true },
    { learners: ["c", "d"], records: [{ id: "d", address: "d:1", promotes: true }] },
  ],
  [
    { type: "promote", id: "c" },
    { voters: ["a", "b", "c"], learners: [] },
  ],
  [
    { type: "demote", id: "a" },
    { voters: ["b"], learners: ["c", "a"] },
  ],
  [{ type: "remove", id: "a" }, { voters: ["b"] }],
  [{ type: "remove", id: "c" }, { learners: [] }],
  [
    { type: "readmit", id: "a", incarnation: "a2" },
    {
      voters: ["b"],
      learners: ["c", "a"],
      records: [{ id: "a", incarnation: "a2", promotes: true }],
    },
  ],
  [{ type: "readmit", id: "c", incarnation: "c2" }, { records: [{ id: "c", incarnation: "c2" }] }],
  [{ type: "move", id: "c", address: "c:2" }, { records: [{ id: "c", address: "c:2" }] }],
  [{ type: "prioritize", id: "a", priority: 1 }, { records: [{ id: "a", priority: 1 }] }],
  [{ type: "prioritize", id: "a", priority: 0 }, {}],
])("%j only changes %j", (change, changed) => {
  expect(applyChanges(plain, [change])).toStrictEqual({ ...plain, ...changed });
});

test("a removed server loses its record", () => {
  const before = recording({ id: "c", address: "c:1" });
  expect(applyChanges(before, [{ type: "remove", id: "c" }])).toEqual({ ...plain, learners: [] });
});

test("a readmitted learner keeps its pending promotion", () => {
  const before = recording({ id: "c", incarnation: "c1", promotes: true });
  expect(applyChanges(before, [{ type: "readmit", id: "c", incarnation: "c2" }])).toEqual(
    recording({ id: "c", incarnation: "c2", promotes: true }),
  );
});

describe("a promotion in a bootstrapped cluster", () => {
  const promotion = [{ type: "promote", id: "c" }] as const;
  const initialVoter = { id: "a", incarnation: "a1" };

  test("records the incarnation from the learner's last response", () => {
    const before = recording(initialVoter, { id: "c", promotes: true });
    expect(applyChanges(before, promotion, (id) => `${id}2`)).toStrictEqual({
      voters: ["a", "b", "c"],
      learners: [],
      records: [initialVoter, { id: "c", incarnation: "c2" }],
    });
  });

  test("keeps an incarnation that is already recorded", () => {
    const records = [initialVoter, { id: "c", incarnation: "c1" }];
    expect(applyChanges(recording(...records), promotion, () => "c2")).toMatchObject({ records });
  });

  test("is rejected until the learner has responded", () => {
    expect(applyChanges(recording(initialVoter), promotion)).toEqual({
      invalid: "noContactYet",
      id: "c",
    });
  });
});

test.each<[InvalidChangeReason, MembershipChange]>([
  ["alreadyMember", { type: "addLearner", id: "a" }],
  ["alreadyMember", { type: "addLearner", id: "c" }],
  ["alreadyMember", { type: "readmit", id: "a", incarnation: "a1" }],
  ["notALearner", { type: "promote", id: "a" }],
  ["notAVoter", { type: "demote", id: "c" }],
  ["unknownServer", { type: "remove", id: "d" }],
  ["unknownServer", { type: "readmit", id: "d", incarnation: "d1" }],
  ["unknownServer", { type: "move", id: "d", address: "d:1" }],
  ["unknownServer", { type: "prioritize", id: "d", priority: 1 }],
  ["notAPriority", { type: "prioritize", id: "a", priority: 101 }],
  ["malformed", { type: "addLearner", id: "" }],
  ["malformed", { type: "addVoter" as never, id: "d" }],
  ["malformed", { type: "readmit", id: "a", incarnation: "" }],
  ["malformed", { type: "readmit", id: "a", incarnation: undefined as never }],
])("reports %s for %j", (invalid, change) => {
  const before = recording({ id: "a", incarnation: "a1" });
  expect(applyChanges(before, [change])).toEqual({ invalid, id: change.id });
});

test("an address can't be longer than 1024 characters", () => {
  const move = (address: string) => applyChanges(plain, [{ type: "move", id: "a", address }]);
  expect(move("x".repeat(1024))).toEqual(recording({ id: "a", address: "x".repeat(1024) }));
  expect(move("x".repeat(1025))).toEqual({ invalid: "addressTooLong", id: "a" });
});

describe("a batch of changes", () => {
  test("is rejected at its last change if it wouldn't leave any voters", () => {
    const removals = ["a", "b", "c"].map((id) => ({ type: "remove", id }) as const);
    const before = { voters: ["a", "b", "c"], learners: [] };
    expect(applyChanges(before, removals)).toEqual({ invalid: "noVotersLeft", id: "c" });
  });

  test.each(["def", "fed", "efd"])("applies changes of the same type in ID order: %s", (ids) => {
    const additions = ids.split("").map((id) => ({ type: "addLearner", id }) as const);
    expect(applyChanges(plain, additions)).toEqual({ ...plain, learners: ["c", "d", "e", "f"] });
  });

  test("can add a server and promote it, even if the promotion is listed first", () => {
    const changes = [
      { type: "promote", id: "d" },
      { type: "addLearner", id: "d" },
    ] as const;
    expect(applyChanges(plain, changes)).toEqual({ ...plain, voters: ["a", "b", "d"] });
  });

  test("with two contradictions reports the one that would be applied first", () => {
    const changes = [
      { type: "promote", id: "c" },
      { type: "demote", id: "c" },
      { type: "move", id: "d", address: "d:1" },
      { type: "addLearner", id: "d" },
    ] as const;
    expect(applyChanges(plain, changes)).toEqual({ invalid: "contradictory", id: "d" });
  });

  const types = ["addLearner", "readmit", "promote", "demote", "move", "prioritize", "remove"];

  test.each([
    ["addLearner", ["addLearner", "move", "remove"]],
    ["readmit", ["readmit", "promote", "demote", "remove"]],
    ["promote", ["readmit", "promote", "demote", "remove"]],
    ["demote", ["readmit", "promote", "demote", "remove"]],
    ["move", ["addLearner", "move", "remove"]],
    ["prioritize", ["prioritize", "remove"]],
    ["remove", types],
  ])("for a single server: %s only contradicts %j", (first, expected) => {
    const fields = { id: "c", incarnation: "c2", address: "c:2", priority: 1 };
    const contradicting = types.filter((second) => {
      const changes = [first, second].map((type) => ({ type, ...fields }) as MembershipChange);
      const result = applyChanges(plain, changes);
      return "invalid" in result && result.invalid === "contradictory" && result.id === "c";
    });
    expect(contradicting).toEqual(expected);
  });
});
