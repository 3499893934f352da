// Tests the cases in which a follower's own expected pause must not delay an election.
import { expect, test } from "vitest";
import { following } from "../rules/situations.ts";

test("a follower's expected pause is ignored once its connection to the leader has closed", () => {
  const { raft, now } = following({ timing: { adaptive: true } });
  raft.reportDisconnect("n2", now);
  const deadline = raft.nextDeadline();
  raft.expectPause(5000, now);
  expect(raft.nextDeadline()).toBe(deadline);
});

test("a follower that announces the same pause again doesn't postpone its timeout", () => {
  const { raft, now } = following();
  raft.expectPause(5000, now);
  const deadline = raft.nextDeadline();
  raft.expectPause(5000, deadline - 1);
  expect(raft.nextDeadline()).toBe(deadline);
});
