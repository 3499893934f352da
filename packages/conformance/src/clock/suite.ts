// The conformance suite for `Clock` implementations.

import type { Clock } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import {
  assertEqual,
  assertThat,
  declareSuite,
  range,
  type TestFramework,
  withDeadline,
} from "../harness.ts";

const { anyObject, object } = schema;

export type ClockConformance = {
  /** The name shown in test titles. */
  readonly name: string;
  readonly clock: Clock;
  /** Advances a simulated clock. Omit this if the clock runs in real time. */
  readonly advance?: (ms: number) => Promise<void> | void;
};

/** Registers the tests that every `Clock` must pass. */
export function clockConformance(framework: TestFramework, options: ClockConformance): void {
  checkArgument(object({ clock: anyObject }), "options", options);
  const { clock, advance } = options;
  /** Schedules a callback and resolves with the time at which it ran. */
  const scheduled = (atMs: number) =>
    new Promise<number>((resolve) => clock.schedule(atMs, () => resolve(clock.now())));

  declareSuite(
    framework,
    { port: "clock", options, inSession: (check) => check(clock) },
    ({ law }) => {
      law("never runs a callback early", async () => {
        const dueMs = range(0, 39).map((step) => clock.now() + 1 + step / 7);
        const calls = Promise.all(dueMs.map((atMs) => scheduled(atMs)));
        await advance?.(10);
        const calledMs = await withDeadline(calls, "every scheduled callback runs");
        for (const [position, atMs] of dueMs.entries()) {
          const nowMs = calledMs[position] ?? Number.NaN;
          assertThat(
            nowMs >= atMs,
            `a callback scheduled for ${atMs} ms doesn't run early, but it ran at ${nowMs} ms`,
          );
        }
      });

      law("never runs a cancelled callback, and allows cancelling twice", async () => {
        const calls: string[] = [];
        const cancel = clock.schedule(clock.now() + 1, () => calls.push("cancelled"));
        cancel();
        cancel();
        const later = scheduled(clock.now() + 5);
        await advance?.(10);
        await withDeadline(later, "a callback that wasn't cancelled still runs");
        assertEqual(calls, [], "cancelled callbacks that ran");
      });

      law("runs deferred callbacks asynchronously, after pending microtasks", async () => {
        const order: string[] = [];
        const deferred = new Promise((resolve) =>
          clock.defer(() => resolve(order.push("deferred"))),
        );
        order.push("caller");
        await Promise.resolve();
        order.push("promise");
        await advance?.(1);
        await withDeadline(deferred, "the deferred callback runs");
        assertEqual(order, ["caller", "promise", "deferred"], "the execution order");
      });
    },
  );
}
