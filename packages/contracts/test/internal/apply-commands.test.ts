// applyCommands rejects a state machine that breaks its contract. The error has the reason, the
// indexes and the commands.

import { expect, test } from "vitest";
import type { CommittedCommand } from "../../src/index.ts";
import { applyCommands } from "../../src/internal/index.ts";

const batchOf = (...commands: readonly (string | Uint8Array)[]): CommittedCommand[] =>
  commands.map((command, position) => ({
    index: 7 + position,
    term: 1,
    data: typeof command === "string" ? new TextEncoder().encode(command) : command,
  }));

/** A state machine in plain JavaScript. */
const machine = (apply: () => unknown) => ({ apply: apply as () => readonly unknown[] });

test("the results of a machine that keeps its contract are returned", () => {
  expect(
    applyCommands(
      machine(() => [1, undefined]),
      batchOf("a", "b"),
    ),
  ).toEqual([1, undefined]);
});

test("a machine that throws is reported with the command, its index and the error", () => {
  const cause = new Error("cannot count");
  const apply = () => {
    throw cause;
  };
  expect(() => applyCommands(machine(apply), batchOf("{bad"))).toThrow(
    expect.objectContaining({
      code: "QUORATE_APPLY_FAILED",
      message: expect.stringMatching(/threw: cannot count.* command at index 7 \("\{bad"\)/),
      hint: expect.stringMatching(/newer release.*every node will stop here/),
      details: { firstIndex: 7, lastIndex: 7 },
      cause,
    }),
  );
});

test.each<[string, () => unknown]>([
  ["returned 1 results for 2 commands", () => [1]],
  ["returned 3 results for 2 commands", () => [1, 2, 3]],
  ["returned undefined for 2 commands", () => undefined],
])("a machine that %s is rejected with that reason", (reason, apply) => {
  expect(() => applyCommands(machine(apply), batchOf("a", "b"))).toThrow(reason);
});

test.each<[string, () => unknown]>([
  ["threw: no disk", async () => Promise.reject(new Error("no disk"))],
  ["returned 1 results for 2 commands", async () => [1]],
])("an asynchronous machine that %s is rejected with that reason", async (reason, apply) => {
  await expect(applyCommands(machine(apply), batchOf("a", "b"))).rejects.toThrow(reason);
});

test.each<[string, string | Uint8Array]>([
  [`"${"x".repeat(60)}"…, 1000 bytes in total`, "x".repeat(1000)],
  [`"${"x".repeat(59)}"…, 61 bytes in total`, `${"x".repeat(59)}ü`],
  ["0xff0001", Uint8Array.of(255, 0, 1)],
  [`0x${"00".repeat(30)}…, 31 bytes in total`, new Uint8Array(31)],
  ['""', ""],
])("an error quotes %s", (quoted, command) => {
  expect(() =>
    applyCommands(
      machine(() => []),
      batchOf(command),
    ),
  ).toThrow(`at index 7 (${quoted})`);
});

test("an error quotes a few commands of a large batch", () => {
  expect(() =>
    applyCommands(
      machine(() => []),
      batchOf("a", "b", "c", "d", "e"),
    ),
  ).toThrow('the commands at index 7 ("a"), 8 ("b"), 9 ("c") and 2 more');
});

test("the error of a wrapper that applies commands one by one is kept, since it names the one that failed", () => {
  const inner = machine(() => []);
  const wrapper = {
    apply: (batch: readonly CommittedCommand[]) =>
      batch.flatMap((one) => applyCommands(inner, [one])),
  };
  expect(() => applyCommands(wrapper, batchOf("a", "b"))).toThrow('the command at index 7 ("a")');
});
