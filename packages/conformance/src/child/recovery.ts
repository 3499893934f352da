// Opens a store that a killed child has left, and checks its data against the child's last report.

import { codeOf, messageOf } from "@quorate/contracts";
import { failureOf, range, withDeadline } from "../harness.ts";
import type { OpenStore, Progress } from "./protocol.ts";

/** A node waits this long for the lock of a process that has ended. */
const LOCK_WAIT_MS = 30_000;
const LOCK_POLL_MS = 20;
/** The number of calls that the recovered store makes. */
const FURTHER_CALLS = 2;

/** A location that a child has written to. */
export type Remains<Call> = {
  start(): Promise<OpenStore<Call>>;
  /** All calls of the script, of which the child has made the first. */
  readonly calls: readonly Call[];
  describe(call: Call): string;
  readonly progress: Progress;
  /** Completes "after …", as in `a kill before rename()`. */
  readonly fault: string;
};

/**
 * Fails unless the store opens with the data of the first n calls, where n includes every
 * acknowledged call. The store must then keep further calls: a store that appends them behind the
 * rest of an interrupted write loses them only at the next start.
 */
export function assertRecovers<Call>(remains: Remains<Call>): Promise<void> {
  const { calls, fault } = remains;
  const recover = async (): Promise<void> => {
    const made = await withStore(remains, `the store opens after ${fault}`, async (store) => {
      const count = await countKeptCalls(store, remains);
      for (const call of calls.slice(count, count + FURTHER_CALLS)) {
        await explained(store.make(call), `the store accepts further calls after ${fault}`);
      }
      return calls.slice(0, count + FURTHER_CALLS);
    });
    const rule = `the store keeps the calls that follow its recovery from ${fault}`;
    await withStore(remains, rule, (store) => explained(store.assertHolds(made), rule));
  };
  return withDeadline(recover(), `the store recovers from ${fault}`, 2 * LOCK_WAIT_MS);
}

/** Calls `load` as a node does, which waits for the lock of the previous process. */
export async function whenUnlocked<Loaded>(load: () => Promise<Loaded>): Promise<Loaded> {
  for (let waitedMs = 0; ; waitedMs += LOCK_POLL_MS) {
    try {
      return await load();
    } catch (error) {
      if (codeOf(error) !== "QUORATE_DATA_LOCKED" || waitedMs > LOCK_WAIT_MS) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, LOCK_POLL_MS));
  }
}

/** Adds the broken rule to a failure. */
export function explained<Value>(work: Promise<Value>, rule: string): Promise<Value> {
  return work.catch((cause: unknown) => {
    throw new Error(`Expected: ${rule}. But: ${messageOf(cause)}`, { cause });
  });
}

async function withStore<Call, Result>(
  remains: Remains<Call>,
  rule: string,
  use: (store: OpenStore<Call>) => Promise<Result>,
): Promise<Result> {
  const store = await explained(
    whenUnlocked(() => remains.start()),
    rule,
  );
  try {
    return await use(store);
  } finally {
    await store.close();
  }
}

async function countKeptCalls<Call>(
  store: OpenStore<Call>,
  remains: Remains<Call>,
): Promise<number> {
  const { calls, progress, fault } = remains;
  const describeAt = (position: number) => `"${remains.describe(calls[position] as Call)}"`;
  let differences = "";
  for (const count of range(progress.acknowledged, progress.begun)) {
    const failure = await failureOf(store.assertHolds(calls.slice(0, count)));
    if (failure === undefined) return count;
    const state = count === 0 ? "an empty store" : `the data after ${describeAt(count - 1)}`;
    differences += `\n  Compared with ${state}: ${messageOf(failure.reason)}`;
  }
  for (const count of range(0, progress.acknowledged - 1).toReversed()) {
    if ((await failureOf(store.assertHolds(calls.slice(0, count)))) !== undefined) continue;
    throw new Error(
      "Expected: a call resolves only when its data is durable. " +
        `But ${describeAt(count)} had resolved, and is lost after ${fault}.`,
    );
  }
  const rule =
    progress.begun > progress.acknowledged
      ? "an interrupted call is whole or absent, and leaves the earlier data intact"
      : "the data of every call that has resolved is durable and whole";
  throw new Error(`Expected: ${rule}. But after ${fault}, the data differs.${differences}`);
}
