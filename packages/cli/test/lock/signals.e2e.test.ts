// Whether `quorate lock` ends by a signal, which decides whether the calling shell continues.

import { expect, test } from "vitest";
import { SignalCatcher } from "../../src/lock/signals.ts";

/** Calls only the newest listener, so that the test runner does not see the signal. */
function receive(signal: "SIGINT"): void {
  process.listeners(signal).at(-1)?.(signal);
}

function catcherWithProgram(): SignalCatcher {
  const signals = new SignalCatcher();
  signals.forwardTo(() => {}, []);
  return signals;
}

test("Ctrl-C is fatal if Node reports it before the death of the program", () => {
  using signals = catcherWithProgram();
  receive("SIGINT");
  signals.onProgramKilled("SIGINT");
  expect(signals.fatal).toBe("SIGINT");
});

test("Ctrl-C is fatal if Node reports it after the death of the program", () => {
  using signals = catcherWithProgram();
  signals.onProgramKilled("SIGINT");
  receive("SIGINT");
  expect(signals.fatal).toBe("SIGINT");
});

test("a signal that only the program gets, or that the program survives, is not fatal", () => {
  using signals = catcherWithProgram();
  receive("SIGINT");
  signals.onProgramKilled("SIGTERM");
  expect(signals.fatal).toBeUndefined();
});

test("a signal that Node has not reported yet still interrupts the command", async () => {
  using signals = new SignalCatcher();
  process.kill(process.pid, "SIGUSR2");
  await expect(signals.throwIfInterrupted()).rejects.toMatchObject({ name: "AbortError" });
});
