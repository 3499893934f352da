// Counts steps instead of measuring time: a tree that is correct but slow would pass the model.

import { expect, test, vi } from "vitest";
import { BlockPool, NONE, Pages } from "../../src/store/pages.ts";
import { Slots } from "../../src/store/slots.ts";
import { Tree } from "../../src/store/tree.ts";

const COUNT = 4096;
const KEY = 20;
const numbers = Array.from({ length: COUNT }, (_, index) => index);
const orders = {
  ascending: numbers,
  descending: numbers.toReversed(),
  inward: numbers.map((index) => (index % 2 === 0 ? index : 2 * COUNT - index)),
  scattered: numbers.map((index) => (index * 2731) % COUNT),
};

test.each(Object.entries(orders))("%s insertions and removals keep the tree low", (_name, keys) => {
  const { insert, remove, depthOf } = numberTree();
  for (const key of keys) insert(key, 0);
  expect(Math.max(...keys.map(depthOf))).toBeLessThan(1.45 * Math.log2(COUNT));

  const kept = keys.filter((_key, index) => Number.isInteger(Math.log2(index)));
  for (const key of keys.filter((other) => !kept.includes(other))) remove(key);
  expect(Math.max(...kept.map(depthOf))).toBeLessThan(1.45 * Math.log2(kept.length + 2));
});

test("a walk passes over newer nodes without visiting them", () => {
  const { tree, pages, insert } = numberTree();
  for (const key of numbers) insert(key, key % 2000 === 0 ? 0 : 1);
  const reads = vi.spyOn(pages, "get");

  const found = [...tree.ascending(() => -1, 0)];

  expect(reads.mock.calls.length).toBeLessThan(300);
  expect(found.map((node) => pages.get(node, KEY))).toEqual([0, 2000, 4000]);
});

test("a walk does not visit subtrees whose old nodes were removed", () => {
  const { tree, pages, insert, remove } = numberTree();
  for (const key of numbers) insert(key, key % 16 === 0 ? 0 : 1);
  for (let key = 0; key < COUNT; key += 16) remove(key);
  const reads = vi.spyOn(pages, "get");

  expect([...tree.ascending(() => -1, 0)]).toEqual([]);
  expect(reads.mock.calls.length).toBeLessThan(300);
});

function numberTree() {
  const pages = new Pages(new BlockPool());
  const slots = new Slots(pages, () => {});
  const tree = new Tree(pages, 0);
  const at = (key: number) => (node: number) => key - pages.get(node, KEY);
  const insert = (key: number, generation: number) => {
    const node = slots.allocate(32);
    pages.set(node, KEY, key);
    tree.insert(node, at(key), generation);
  };
  const depthOf = (key: number) => {
    let depth = 0;
    const found = tree.find((node) => {
      depth += 1;
      return at(key)(node);
    });
    return found === NONE ? Infinity : depth;
  };
  return { tree, pages, insert, remove: (key: number) => tree.remove(at(key)), depthOf };
}
