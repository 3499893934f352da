// The seeds with which a search has found a defect. A change of the simulator changes what a seed
// does, so the package with the defect gets a directed test too.
import { expect, test } from "vitest";
import { registers, simulate } from "../src/index.ts";
import { asFound } from "./support/as-found.ts";

test("a leader that removes itself keeps running until the removal is committed", async () => {
  const raft = { preVote: false, leaderLease: false };
  const { operations } = await simulate({ seed: 100_863, raft, ...asFound() });
  expect(operations.ok).toBeGreaterThan(0);
});

test("a server that knows of its removal does not block elections", async () => {
  const { operations } = await simulate({ seed: 1_001_048, nodes: 7, ...asFound() });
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

test("a follower may store its next snapshot before it has compacted its log", async () => {
  const { operations } = await simulate({ seed: 1_000_963, nodes: 5, ...registers() });
  expect(operations.ok).toBeGreaterThan(0);
});
