// Steps that many tests of a `VirtualCluster` share.

import { expect } from "vitest";
import type { Database, Transaction } from "../../src/index.ts";
import type { VirtualCluster } from "./virtual-cluster.ts";

/** Limits at which a few rows cause checkpoints and large transactions. */
export const smallLimits = { checkpointFrames: 40, largeFrames: 20, partPages: 8 };

export const roles = ["leader", "follower"] as const;

/** Expects that a linearizable read has these rows on every running member. */
export async function expectEverywhere(
  cluster: VirtualCluster,
  sql: string,
  expected: readonly unknown[],
): Promise<void> {
  for (const database of cluster.running.values()) {
    const { rows } = await cluster.settle(database.execute(sql));
    expect(rows).toEqual(expected);
  }
}

/** Lets time pass in steps of a millisecond until the condition holds. */
export async function runUntil(cluster: VirtualCluster, condition: () => boolean): Promise<void> {
  const deadlineMs = cluster.clock.now() + 60_000;
  while (!condition() && cluster.clock.now() < deadlineMs) await cluster.clock.run(1);
  expect(condition()).toBe(true);
}

/** Shows whether a promise has settled. A rejection no longer counts as unhandled. */
export function watch(promise: Promise<unknown>): { readonly isSettled: boolean } {
  const state = { isSettled: false };
  void Promise.allSettled([promise]).then(() => (state.isSettled = true));
  return state;
}

export function sleep({ clock }: VirtualCluster, ms: number): Promise<void> {
  return new Promise((resolve) => void clock.schedule(clock.now() + ms, resolve));
}

/** A transaction whose callback waits for the test. */
export type Held = {
  readonly tx: Transaction;
  /** Lets the callback return. */
  readonly release: () => void;
  /** Like `release`, and lets time pass until the transaction has ended. */
  readonly commit: () => Promise<void>;
};

/** Begins a transaction, and resolves when it has run `sql`. */
export async function hold(cluster: VirtualCluster, db: Database, sql: string): Promise<Held> {
  const begun = Promise.withResolvers<Transaction>();
  const released = Promise.withResolvers<void>();
  const ended = db.transaction(async (tx) => {
    await tx.execute(sql);
    begun.resolve(tx);
    await released.promise;
  });
  ended.catch(begun.reject);
  const commit = (): Promise<void> => {
    released.resolve();
    return cluster.settle(ended);
  };
  return { tx: await cluster.settle(begun.promise), release: released.resolve, commit };
}

/** Lets the leader replicate entries, but commit none. Returns a function that ends this. */
export function withholdAcknowledgements(cluster: VirtualCluster): () => void {
  cluster.isLost = ({ type }) => type === "appendResponse";
  return () => void (cluster.isLost = () => false);
}
