// The text that a node without `onEvent` prints.

import { expect, onTestFinished, test, vi } from "vitest";
import { printProblem } from "../src/events.ts";

test.each(["call b", "call b."])("the hint %j is printed with one full stop", (hint) => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  printProblem({ type: "nodeWarning", code: "QUORATE_BUSY", detail: "a is busy", hint });
  expect(warn).toHaveBeenCalledWith("QUORATE_BUSY: a is busy. To do: call b.");
});
