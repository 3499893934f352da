// Heartbeat rounds restart from 1 in each term, so a delayed heartbeat from an earlier term can
// have the same number as a pending round. These tests check that the response to the old heartbeat
// doesn't confirm the new round.
import { expect, test } from "vitest";
import { LoneServer } from "../support/lone-server.ts";

test("a response to a heartbeat from an older term doesn't confirm a round in this term", () => {
  const follower = new LoneServer({ id: "n2", term: 4 });
  follower.tell({ type: "heartbeatRequest", from: "n1", term: 11, commitIndex: 0, round: 6 });
  const [response] = follower.tell({
    type: "heartbeatRequest",
    from: "n1",
    term: 4,
    commitIndex: 0,
    round: 7,
  });
  expect(response).toMatchObject({ type: "heartbeatResponse", to: "n1", term: 11, round: 0 });
});

test("a read waits for a response to a heartbeat that was sent after the read arrived", () => {
  const follower = new LoneServer({ id: "n2", term: 0 });
  const leader = new LoneServer({ id: "n1" });
  leader.elect();
  const { term } = leader.raft.status();
  leader.tell({ type: "appendResponse", from: "n2", term, accepted: true, matchIndex: 1 });
  follower.tell({ type: "heartbeatRequest", from: "n1", term, commitIndex: 0, round: 1 });
  const read = leader.raft.readIndex();
  const rounds = leader
    .messages()
    .flatMap((message) => (message.type === "heartbeatRequest" ? [message.round] : []));
  const round = Math.max(...rounds);
  // Deliver a delayed heartbeat that the same leader sent in an earlier term.
  const [late] = follower.tell({
    type: "heartbeatRequest",
    from: "n1",
    term: term - 1,
    commitIndex: 0,
    round,
  });
  expect(read).toMatchObject({ accepted: true });
  if (late !== undefined) leader.raft.step(late, leader.now);
  expect(leader.ready().confirmedReads).toEqual([]);
});
