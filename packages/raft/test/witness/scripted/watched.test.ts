// Tests the change detection that lets the witness skip most turns.

import { expect, test } from "vitest";
import { Watched } from "../../../src/witness/watched.ts";

test("a list starts out empty, and changes when its length or any of its values does", () => {
  const watched = new Watched();
  const lists = [[], [1, 2], [1, 2], [1, 3], [1], []];
  expect(lists.map((list) => watched.update(list))).toEqual([false, true, false, true, true, true]);
});
