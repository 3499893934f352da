// The seeds with which a search has found a defect. A change of the simulator changes what a seed
// does, so the package with the defect gets a directed test too.
import { expect, test } from "vitest";
import { registers, simulate } from "../src/index.ts";

/** With forwarded proposals, a seed would give another run than the one that had the defect. */
const asFound = () => ({ ...registers(), forwardsProposals: false });

test("a leader that removes itself keeps running until the removal is committed", async () => {
  const raft = { preVote: false, leaderLease: false };
  const { operations } = await simulate({ seed: 100_863, raft, ...asFound() });
  expect(operations.ok).toBeGreaterThan(0);
});

test("the checkers do not inspect a node between two chunks of a large snapshot", async () => {
  const snapshots = { everyEntries: 5, retainEntries: 0, ballastBytes: 200_000 };
  const { reached } = await simulate({
    seed: 1,
    faults: { slowLoop: 6 },
    snapshots,
    thinkMs: 10,
    ...asFound(),
  });
  expect(reached.snapshots).toBeGreaterThan(20);
});

test("a server that knows of its removal does not block elections", async () => {
  const { operations } = await simulate({ seed: 1_001_048, nodes: 7, ...asFound() });
  expect(operations.ok).toBeGreaterThan(0);
});

test("a learner that was added again with a new store is promoted safely", async () => {
  const long = { durationMs: 300_000, thinkMs: 4000 };
  const { operations } = await simulate({ seed: 2_000_608, nodes: 5, ...long, ...asFound() });
  expect(operations.ok).toBeGreaterThan(0);
});

test("a recovered node serves after a restart if the old cluster is gone for good", async () => {
  const { operations } = await simulate({ seed: 1_000_975, nodes: 5, ...asFound() });
  expect(operations.ok).toBeGreaterThan(0);
});

test("an empty node with a part of a replaced cluster's snapshot joins the new one", async () => {
  const { operations } = await simulate({ seed: 143, nodes: 5, ...asFound() });
  expect(operations.ok).toBeGreaterThan(0);
});

test("a candidate that fails in the turn of its campaign still counts as a candidate", async () => {
  const long = { durationMs: 300_000, thinkMs: 4000 };
  const { operations } = await simulate({ seed: 2_000_042, nodes: 7, ...long, ...asFound() });
  expect(operations.ok).toBeGreaterThan(0);
});
