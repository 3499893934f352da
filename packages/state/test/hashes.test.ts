// The hashes of a state at fixed indexes of the log, by which servers find out that their states differ.
import { expect, test } from "vitest";
import { hashOf } from "../src/data-hash.ts";
import { encodeCall, ReplicatedState } from "../src/index.ts";
import { service } from "./service-state.ts";

function hit(
  machine: ReplicatedState,
  { from, to, by = 1 }: { from: number; to: number; by?: number },
): void {
  const data = encodeCall({ path: "counters.add", input: { name: "hits", by } });
  machine.apply(
    Array.from({ length: to - from + 1 }, (_, at) => ({ index: from + at, term: 1, data })),
  );
}

function copyOf(machine: ReplicatedState): ReplicatedState {
  const copy = new ReplicatedState(service);
  copy.restore(Buffer.concat([...machine.snapshot()]));
  return copy;
}

test("a state keeps its hash at every 1,024th index, also if that entry is no command", () => {
  const machine = new ReplicatedState(service);
  hit(machine, { from: 1, to: 1023 });
  const atFirst = machine.stateHash();
  hit(machine, { from: 1025, to: 2048 });
  const atSecond = machine.stateHash();
  hit(machine, { from: 2049, to: 2049 });
  expect(machine.hashes).toEqual([
    { index: 1024, hash: atFirst },
    { index: 2048, hash: atSecond },
  ]);
});

test("a restored state has the hashes of its snapshot, and goes on like the others", () => {
  const machine = new ReplicatedState(service);
  hit(machine, { from: 1, to: 2048 });
  const copy = copyOf(machine);
  expect(copy.hashes).toEqual(machine.hashes);
  for (const each of [machine, copy]) hit(each, { from: 2049, to: 5000 });
  expect(copy.hashes).toEqual(machine.hashes);
  expect(copy.hashes.map(({ index }) => index)).toEqual([1024, 2048, 3072, 4096]);
});

test("states that differed once have different hashes from there on, also if their tables are equal again", () => {
  const machines = [new ReplicatedState(service), new ReplicatedState(service)] as const;
  for (const each of machines) hit(each, { from: 1, to: 1500 });
  hit(machines[0], { from: 1501, to: 1501, by: 2 });
  hit(machines[0], { from: 1502, to: 1502, by: 1 });
  hit(machines[1], { from: 1501, to: 1501, by: 1 });
  hit(machines[1], { from: 1502, to: 1502, by: 2 });
  for (const each of machines) hit(each, { from: 1503, to: 3073 });
  const [one, other] = machines.map(({ hashes }) => hashes.map(({ hash }) => hash));
  expect(one?.map((hash, at) => hash === other?.[at])).toEqual([true, false, false]);
});

test("the number of hashes is limited: the oldest ones are discarded", () => {
  const machine = new ReplicatedState(service);
  hit(machine, { from: 1, to: 66 * 1024 + 1 });
  expect(machine.hashes).toHaveLength(64);
  expect(machine.hashes[0]?.index).toBe(3 * 1024);
});

test("a state has the hash before each entry of an interval, and the command of the entry", () => {
  const machine = new ReplicatedState(service);
  const add = { path: "counters.add", input: { name: "hits", by: 1 } };
  const batches = [
    [add, add],
    [add, { path: "registers.remove", input: { key: "k" } }],
  ];
  hit(machine, { from: 1, to: 2044 });
  machine.apply(
    batches.map((calls, at) => ({ index: 2045 + at, term: 1, data: encodeCall(calls) })),
  );
  const hash = Number.parseInt(machine.stateHash().slice(8), 16) | 0;
  expect(machine.entryHashes(2048), "the interval is incomplete").toEqual([]);
  hit(machine, { from: 2048, to: 2049 });
  expect(machine.entryHashes(2048)).toHaveLength(1025);
  expect(machine.entryHashes(2048).slice(-5, -1)).toMatchObject([
    { index: 2045, command: "counters.add" },
    { index: 2046, command: "batch" },
    { index: 2047, command: undefined, hash },
    { index: 2048, command: "counters.add", hash },
  ]);
});

test("the hashes of entries are limited to the latest 65,536, and to those after a restored snapshot", () => {
  const machine = new ReplicatedState(service);
  hit(machine, { from: 1, to: 1500 });
  const copy = copyOf(machine);
  for (const each of [machine, copy]) hit(each, { from: 1501, to: 2049 });
  const entries = machine.entryHashes(2048);
  expect(copy.entryHashes(2048)).toEqual(entries.filter(({ index }) => index > 1500));
  hit(machine, { from: 2050, to: 65_536 + 2000 });
  expect(machine.entryHashes(1024)).toEqual([]);
  expect(machine.entryHashes(2048)).toEqual(entries.filter(({ index }) => index > 2000));
});

test.each([0, 1, 62, 63, 64, 65, 66, 16_382, 16_383, 16_384])(
  "text and bytes that differ only behind %d equal units have different hashes",
  (length) => {
    const texts = [
      "",
      "\0",
      "a",
      "b",
      "ab",
      "ba",
      "\u{1f600}",
      "\u{1f601}",
      "\u{1fa00}",
      "a....",
      "b....",
    ].map((end) => ".".repeat(length) + end);
    const values = [...texts, ...texts.map((text) => new TextEncoder().encode(text))];
    expect(new Set(values.map((value) => hashOf(value).join())).size).toBe(values.length);
  },
);
