// Tests the functions that work on configurations: listing members, updating records, validation
// and encoding.
import { describe, expect, test } from "vitest";
import {
  incarnationOf,
  isConfiguration,
  isBootstrapped,
  isJoint,
  isRecord,
  membersOf,
  priorityOf,
  votersOf,
  withoutStaleRecords,
  withRecord,
} from "../../src/data/configuration.ts";
import { decodeConfiguration, encodeConfiguration } from "../../src/index.ts";

const plain = { voters: ["a", "b"], learners: ["c"] };
const joint = { ...plain, outgoing: ["b", "d"] };
const recordOfA = { id: "a", address: "a:1" };
const recordOfB = { id: "b", incarnation: "b1", address: "b:1", priority: 7 };
const recorded = { ...plain, records: [recordOfA, recordOfB] };

test("the members are the voters and the learners", () => {
  expect(isJoint(plain)).toBe(false);
  expect(votersOf(plain)).toEqual(["a", "b"]);
  expect(membersOf(plain)).toEqual(["a", "b", "c"]);
});

test("a joint configuration includes its outgoing voters and lists each server once", () => {
  expect(isJoint(joint)).toBe(true);
  expect(votersOf(joint)).toEqual(["a", "b", "d"]);
  expect(membersOf(joint)).toEqual(["a", "b", "d", "c"]);
});

describe("records", () => {
  test("a member without a record has priority 0 and no incarnation", () => {
    const detailsOf = (id: string) =>
      [incarnationOf, priorityOf].map((factOf) => factOf(recorded, id));
    expect(detailsOf("b")).toEqual(["b1", 7]);
    expect(detailsOf("c")).toEqual([undefined, 0]);
  });

  test("a cluster is bootstrapped once any record has an incarnation", () => {
    expect(isBootstrapped(plain)).toBe(false);
    expect(isBootstrapped({ ...plain, records: [recordOfA] })).toBe(false);
    expect(isBootstrapped(recorded)).toBe(true);
  });

  test("setting a member's first field creates its record", () => {
    expect(withRecord(plain, recordOfA)).toStrictEqual({ ...plain, records: [recordOfA] });
  });

  test("an update replaces or removes the given fields and keeps the rest", () => {
    expect(withRecord(recorded, { id: "b", address: "b:2", priority: undefined })).toStrictEqual({
      ...plain,
      records: [recordOfA, { id: "b", incarnation: "b1", address: "b:2" }],
    });
  });

  test("an empty record is removed, and so is an empty list of records", () => {
    const removal = { id: "a", address: undefined };
    expect(withRecord(recorded, removal)).toStrictEqual({ ...plain, records: [recordOfB] });
    expect(withRecord({ ...plain, records: [recordOfA] }, removal)).toStrictEqual(plain);
  });

  test("a record is stale once its server is neither a member nor an outgoing voter", () => {
    const records = [{ id: "d", priority: 1 }];
    expect(withoutStaleRecords({ ...joint, records })).toStrictEqual({ ...joint, records });
    expect(withoutStaleRecords({ ...plain, records })).toStrictEqual(plain);
  });

  test.each<[string, unknown[], unknown[]]>([
    ["id", ["a"], [undefined, "", 1]],
    ["incarnation", [undefined, "x".repeat(256)], ["x".repeat(257), ["x"]]],
    ["address", [undefined, "x".repeat(1024)], ["x".repeat(1025), ["x"]]],
    ["promotes", [undefined, true, false], [1, null]],
    ["priority", [undefined, 0, 100], [-1, 101, 0.5, "1"]],
  ])("a record's %s must have the right type and be within bounds", (field, valid, invalid) => {
    const isValid = (value: unknown) => isRecord({ id: "a", [field]: value });
    expect(valid.filter(isValid)).toEqual(valid);
    expect(invalid.filter(isValid)).toEqual([]);
  });
});

describe("configuration validation", () => {
  test("allows records for voters, learners and outgoing voters", () => {
    expect(isConfiguration(plain)).toBe(true);
    expect(isConfiguration({ ...joint, records: [{ id: "a" }, { id: "c" }, { id: "d" }] })).toBe(
      true,
    );
  });

  test.each<[string, unknown]>([
    ["undefined", undefined],
    ["null", null],
    ["no voters", { ...joint, voters: [] }],
    ["no outgoing voters", { ...joint, outgoing: [] }],
    ["an invalid voter", { ...joint, voters: ["a", ""] }],
    ["an invalid learner", { ...joint, learners: ["c", ""] }],
    ["an invalid outgoing voter", { ...joint, outgoing: ["d", ""] }],
    ["records that aren't an array", { ...plain, records: recordOfA }],
    ["an invalid record", { ...plain, records: [recordOfA, { id: "b", priority: -1 }] }],
    ["a record for a non-member", { ...plain, records: [recordOfA, { id: "d" }] }],
    ["two records for one member", { ...plain, records: [recordOfA, recordOfA] }],
  ])("rejects %s", (_, value) => {
    expect(isConfiguration(value)).toBe(false);
  });
});

describe("configuration encoding", () => {
  test("produces JSON in printable ASCII", () => {
    const data = encodeConfiguration({ voters: [" ~\x7fé😀"], learners: [] });
    expect(new TextDecoder().decode(data)).toBe(
      String.raw`{"voters":[" ~\u007f\u00e9\ud83d\ude00"],"learners":[]}`,
    );
  });

  test("round-trips a configuration that's several kilobytes long", () => {
    const voters = "abcdefghi".split("");
    const records = voters.map((id) => ({ id, address: id.repeat(1024) }));
    const large = { voters, learners: [], records };
    expect(decodeConfiguration({ data: encodeConfiguration(large) })).toEqual(large);
  });

  test.each([undefined, {}, { voters: "a" }])("refuses to encode %j", (value) => {
    expect(() => encodeConfiguration(value as never)).toThrow(
      expect.objectContaining({
        message: expect.stringContaining("not a valid configuration"),
        hint: 'pass { voters: ["n1"], learners: [] }',
      }),
    );
  });

  test.each([undefined, {}, { data: "{}" }])("refuses to decode %j", (value) => {
    expect(() => decodeConfiguration(value as never)).toThrow(
      expect.objectContaining({
        message: expect.stringContaining("not a log entry"),
        hint: expect.stringContaining("{ data: Uint8Array }"),
      }),
    );
  });
});
