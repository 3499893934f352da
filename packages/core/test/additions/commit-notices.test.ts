// Tests when the leader treats commits as a stream and holds back the commit notice.
import { expect, test } from "vitest";
import { bareServer } from "../support/bare-server.ts";

test.each([
  { gapMs: 4, sizeBytes: 1, isDue: false },
  { gapMs: 5, sizeBytes: 1, isDue: true },
  { gapMs: 50, sizeBytes: 16_383, isDue: true },
  { gapMs: 50, sizeBytes: 16_384, isDue: false },
])(
  "a commit of $sizeBytes bytes, $gapMs ms after the last, is announced immediately: $isDue",
  ({ gapMs, sizeBytes, isDue }) => {
    const server = bareServer();
    server.commitNotices.onCommit(server, 1);
    server.now = gapMs;
    server.commitNotices.onCommit(server, sizeBytes);
    expect(server.commitNotices.isDue(server.now)).toBe(isDue);
  },
);
