// A large batch travels in fragments, and takes effect only if all of them commit in a row.
import { expect, test } from "vitest";
import { FragmentAssembler, join, split } from "../../../src/calls/format/fragments.ts";
import { fragmentOf } from "../../support/batch-parts.ts";

const name = { term: 1, counter: 1 };
const otherName = { term: 1, counter: 2 };
const first = fragmentOf(0);
const middle = fragmentOf(1);
const last = fragmentOf(2, { isLast: true });

test("fragments are numbered from 0, and only the last is marked", () => {
  expect(split(name, Uint8Array.of(0, 1, 2), 1)).toEqual([first, middle, last]);
});

test.each([
  [6, [5]],
  [5, [5]],
  [4, [4, 1]],
  [2, [2, 2, 1]],
])("five bytes in fragments of %i have the sizes %j, and join again", (fragmentBytes, sizes) => {
  const batch = Uint8Array.of(1, 2, 3, 4, 5);
  const fragments = split(name, batch, fragmentBytes);
  expect(fragments.map(({ bytes }) => bytes.length)).toEqual(sizes);
  expect(join(fragments)).toEqual(batch);
});

test("joining does not copy a single fragment", () => {
  expect(join([first])).toBe(first.bytes);
});

test("a batch is complete with its last fragment, and is then forgotten", () => {
  const assembler = new FragmentAssembler();
  expect(assembler.fragments).toEqual([]);
  expect([assembler.add(first), assembler.add(middle)]).toEqual([undefined, undefined]);
  expect(assembler.fragments).toEqual([first, middle]);
  expect(assembler.add(last)).toEqual([first, middle, last]);
  expect(assembler.fragments).toEqual([]);
});

test.each([
  ["lacks its first fragment", [middle, last]],
  ["lacks a fragment in the middle", [first, last]],
  ["has a fragment twice", [first, middle, middle, last]],
  ["begins with a fragment of another batch", [fragmentOf(0, { name: otherName }), middle, last]],
])("a batch that %s never completes", (_, fragments) => {
  const assembler = new FragmentAssembler();
  expect(fragments.flatMap((fragment) => assembler.add(fragment) ?? [])).toEqual([]);
  expect(assembler.fragments).toEqual([]);
});

test("a new batch replaces an incomplete batch", () => {
  const assembler = new FragmentAssembler();
  const whole = fragmentOf(0, { name: otherName, isLast: true });
  assembler.add(first);
  expect(assembler.add(whole)).toEqual([whole]);
});

test("a batch whose fragments were discarded never completes", () => {
  const assembler = new FragmentAssembler();
  assembler.add(first);
  assembler.add(middle);
  assembler.discard();
  expect(assembler.fragments).toEqual([]);
  expect(assembler.add(last)).toBeUndefined();
});
