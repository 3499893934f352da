// Tests how long a dropped message counts as a problem.
import { expect, test } from "vitest";
import { Links } from "../../src/monitor/links.ts";

test("a drop stops counting once a snapshot replaces the entry, even if it's reported late", () => {
  const links = new Links();
  const drop = { peer: "n2", lane: "append", reason: "tooLarge", count: 1 } as const;
  const dropAt = (nowMs: number): boolean => {
    links.onEvent({ type: "messagesDropped", ...drop }, { nowMs, wallMs: 0 });
    return links.hasDroppedLargeMessage("n2", nowMs);
  };
  expect(dropAt(0)).toBe(true);
  const entry = { peer: "n2", index: 5, sizeBytes: 2 ** 21 };
  links.onEvent({ type: "entryTooLarge", ...entry }, { nowMs: 10, wallMs: 0 });
  expect(dropAt(1000)).toBe(false);
  expect(dropAt(100_000)).toBe(true);
});
