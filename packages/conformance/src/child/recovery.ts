// Reopens a store after the child process has been killed, and verifies its contents against the
// child's last progress report.

import { codeOf, messageOf } from "@quorate/contracts";
import { failureOf, range, withDeadline } from "../harness.ts";
import type { OpenStore, Progress } from "./protocol.ts";

/** Matches how long a real node waits for a dead process's lock to be released. */
const LOCK_WAIT_MS = 30_000;
const LOCK_POLL_MS = 20;
/** The number of extra calls to make after recovery, to check that the store still works. */
const FURTHER_CALLS = 2;

/** The store that a killed child left behind, along with what's needed to verify it. */
export type CrashedStore<Call> = {
  start(): Promise<OpenStore<Call>>;
  /** Every call in the script. The child may only have made a prefix of them. */
  readonly calls: readonly Call[];
  describe(call: Call): string;
  readonly progress: Progress;
  /** A noun phrase that can follow "after" in a message, such as `a SIGKILL before rename()`. */
  readonly fault: string;
};

/**
 * Asserts that the store recovers a prefix of the calls that includes every acknowledged one. It
 * then writes more data and reopens the store again, because a store that appends after a torn
 * write won't lose the new data until the next restart.
 */
export function assertRecovers<Call>(remains: CrashedStore<Call>): Promise<void> {
  const { calls, fault } = remains;
  const recover = async (): Promise<void> => {
    const made = await withStore(
      remains,
      `the store can be reopened after ${fault}`,
      async (store) => {
        const count = await countKeptCalls(store, remains);
        for (const call of calls.slice(count, count + FURTHER_CALLS)) {
          await explained(store.make(call), `the store accepts new calls after ${fault}`);
        }
        return calls.slice(0, count + FURTHER_CALLS);
      },
    );
    const rule = `the store persists new writes after recovering from ${fault}`;
    await withStore(remains, rule, (store) => explained(store.assertHolds(made), rule));
  };
  return withDeadline(recover(), `the store recovers from ${fault}`, 2 * LOCK_WAIT_MS);
}

/** Retries `load` until the previous process's lock is released, just as a real node would. */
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

/** Wraps any rejection in an error that says which rule was violated. */
export function explained<Value>(work: Promise<Value>, rule: string): Promise<Value> {
  return work.catch((cause: unknown) => {
    throw new Error(`Expected: ${rule}. Actual: ${messageOf(cause)}`, { cause });
  });
}

async function withStore<Call, Result>(
  remains: CrashedStore<Call>,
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
  remains: CrashedStore<Call>,
): Promise<number> {
  const { calls, progress, fault } = remains;
  const describeAt = (position: number) => `"${remains.describe(calls[position] as Call)}"`;
  let differences = "";
  for (const count of range(progress.acknowledged, progress.begun)) {
    const failure = await failureOf(store.assertHolds(calls.slice(0, count)));
    if (failure === undefined) return count;
    const state = count === 0 ? "an empty store" : `the state after ${describeAt(count - 1)}`;
    differences += `\n  Compared with ${state}: ${messageOf(failure.reason)}`;
  }
  for (const count of range(0, progress.acknowledged - 1).toReversed()) {
    if ((await failureOf(store.assertHolds(calls.slice(0, count)))) !== undefined) continue;
    throw new Error(
      `Expected: a call only resolves once its data is durable. Actual: ${describeAt(count)} ` +
        `resolved, but its data was lost after ${fault}.`,
    );
  }
  const rule =
    progress.begun > progress.acknowledged
      ? "an interrupted call is applied completely or not at all, and leaves earlier data intact"
      : "every call that resolved is stored completely and durably";
  throw new Error(
    `Expected: ${rule}. Actual: the data doesn't match after ${fault}.${differences}`,
  );
}
