// Workloads ("floods") that try to make a member run out of memory. They run inside the member's
// own process, as application code would.

import { codeOf } from "@quorate/contracts";
import type { StateNode } from "@quorate/node";
import type { Data } from "@quorate/state";
import { unwrap, encodeRequest } from "@quorate/state/protocol";
import type { store } from "./releases.ts";

type Node = StateNode<{ app: typeof store }>;
/** Returns a random integer in the range [0, end). */
type Draw = (end: number) => number;
type Step = (node: Node, draw: Draw, count: number) => Promise<unknown>;

export type Flood = {
  readonly kind: keyof typeof steps;
  readonly seed: number;
  readonly inFlight: number;
  /** The maximum number of calls across all callers. Each caller also stops at its first error. */
  readonly maxCalls: number;
};

const KiB = 1024;
const patient = { timeoutMs: 60_000 };
/**
 * Use a short timeout, because calls are retried until they time out while the result cache is
 * full.
 */
const impatient = { timeoutMs: 2000 };

/**
 * Each generator returns a value and the number of keys that a single call should store it under.
 */
const shapes: readonly ((draw: Draw) => readonly [Data, number])[] = [
  (draw) => [Array.from({ length: draw(20_000) }, () => null), 20],
  (draw) => [Array.from({ length: draw(5000) }, () => ({})), 20],
  (draw) => [draw(10), 500],
  (draw) => ["€".repeat(draw(1000)), 100],
  (draw) => [new Uint8Array(draw(900 * KiB)), 2],
];

const steps = {
  shapes(node, draw, count) {
    const [value, copies] = shapes[draw(shapes.length)]?.(draw) ?? [null, 1];
    const padding = "k".repeat(draw(4) === 0 ? draw(Math.min(4000, (500 * KiB) / copies)) : 0);
    const keys = Array.from({ length: copies }, (_, at) => `${draw(1e9)}/${count}/${at}${padding}`);
    const ttlMs = draw(2) === 0 ? 3_600_000 : undefined;
    return node.call.app.put({ keys, value, ttlMs }, patient);
  },
  /**
   * Overwrites the keys that are written last in a snapshot, which forces a snapshot in progress to
   * keep their old values in memory.
   */
  overwrites(node, draw, count) {
    const value = new Uint8Array(400 * KiB).fill(draw(256));
    return node.call.app.put({ keys: [`z${count % 100}`], value }, patient);
  },
  largeCalls: (node) => node.call.app.put({ keys: ["z0"], value: largeValue }, patient),
  largeResults: (node, draw) => node.call.app.text(draw(900 * KiB), patient),
  keys(node, draw, count) {
    const idempotencyKey = `${draw(1e9)}/${count}`.padEnd(draw(128), "k");
    return node.call.app.text(draw(20), { idempotencyKey, ...impatient });
  },
  async sessions(node) {
    const { result } = await node.runRequest(encodeRequest({ type: "openSession" }), patient);
    return unwrap(result);
  },
} satisfies Record<string, Step>;

const largeValue = new Uint8Array(400 * KiB).fill(1);

/**
 * Runs a flood and returns the number of calls that failed with each error code. Successful calls
 * are counted under `ok`.
 */
export async function flood(node: Node, plan: Flood): Promise<Record<string, number>> {
  const ends: Record<string, number> = {};
  const note = (end: string) => {
    ends[end] = (ends[end] ?? 0) + 1;
  };
  const step: Step = steps[plan.kind];
  let state = plan.seed;
  // Use a seeded Lehmer generator so that floods are reproducible.
  const draw: Draw = (end) => {
    state = (state * 48_271) % 2_147_483_647;
    return Math.floor((state / 2_147_483_647) * end);
  };
  let count = 0;
  const callUntilError = async () => {
    while (count < plan.maxCalls) {
      count += 1;
      await step(node, draw, count);
      note("ok");
    }
  };
  const callers = Array.from({ length: plan.inFlight }, () =>
    callUntilError().catch((error: unknown) => note(codeOf(error) ?? String(error))),
  );
  await Promise.all(callers);
  return ends;
}
