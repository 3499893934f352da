// When an iterator gives its cursor back to the node.

import { expect, onTestFinished, test, vi } from "vitest";
import { LazyRows } from "../src/lazy-rows.ts";

test("a loop that never yields closes a recalled cursor at its next row", () => {
  const now = vi.spyOn(performance, "now").mockReturnValue(0);
  onTestFinished(() => now.mockRestore());
  const source = Array.from({ length: 500 }, (_, at) => [at]);
  const cursor = {
    columns: ["a"],
    take: (count: number) => source.splice(0, count),
    isRecalled: vi.fn<() => boolean>(() => false),
    close: vi.fn<() => void>(),
  };
  const rows = new LazyRows({ cursor, loadAll: () => expect.unreachable(), onLoaded() {} });
  expect(rows.next()).toEqual([0]);
  expect(cursor.close).not.toHaveBeenCalled();

  cursor.isRecalled.mockReturnValue(true);

  expect(rows.next()).toEqual([1]);
  expect(source).toEqual([]);
  expect(cursor.close).toHaveBeenCalledOnce();
});
