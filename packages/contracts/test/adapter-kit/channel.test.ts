// A channel batches its messages until the end of the turn, unless a call is urgent.

import { setImmediate as microtasksDone } from "node:timers/promises";
import { expect, test } from "vitest";
import { Channel, type ChannelMessage } from "../../src/adapter-kit/index.ts";

/** Connects two channels whose turns never end, and returns the caller's end. */
function connect() {
  const listeners: ((batch: readonly ChannelMessage[]) => void)[] = [];
  const [caller] = [0, 1].map(
    (side) =>
      new Channel<{ double: (value: number) => number }>({
        port: {
          post: (batch) => listeners[1 - side]?.(batch),
          listen: (onBatch) => listeners.push(onBatch),
        },
        clock: { defer() {} },
        methods: { double: (value: number) => 2 * value },
        onError() {},
      }),
  );
  expect.assert(caller);
  return caller;
}

test.each([
  [true, 42],
  [false, "pending"],
])("if isUrgent is %s, the result before the turn ends is %s", async (isUrgent, expected) => {
  const caller = connect();
  const calling = caller.call("double", 21, { isUrgent });
  caller.flush();
  expect(await Promise.race([calling, microtasksDone("pending")])).toBe(expected);
});
