// Tests which voters a leader considers ready to take over. The maximum election timeout is 300 ms.
import { expect, test } from "vitest";
import { noteAbsences, obstacleOf, votingPeers } from "../../src/additions/successors.ts";
import { Progress } from "../../src/state/progress.ts";
import { bareServer } from "../support/bare-server.ts";

const newPeer = () => new Progress({ nextIndex: 1, now: 0, sinceRound: 0 });

function obstaclesAt(times: readonly number[], peer: Progress) {
  const server = bareServer();
  return times.map((now) => obstacleOf(Object.assign(server, { now }), "n2", peer));
}

test("a voter isn't ready until it has accepted an append request", () => {
  const peer = newPeer();
  expect(obstaclesAt([0], peer)).toEqual(["it's still catching up"]);
  peer.onAccepted(0);
  expect(obstaclesAt([0], peer)).toEqual([undefined]);
});

test("a voter isn't ready once a heartbeat has gone unanswered for an election timeout", () => {
  const peer = newPeer();
  peer.onAccepted(0);
  peer.speed.onHeartbeatSent(1, 0);
  expect(obstaclesAt([299, 300], peer)).toEqual([undefined, "it isn't responding to heartbeats"]);
});

test("a voter that has installed a snapshot has ten timeouts to measure its lag", () => {
  const peer = newPeer();
  peer.awaitSnapshot();
  noteAbsences(bareServer(), new Map([["n2", peer]]));
  peer.onAccepted(0);
  expect(obstaclesAt([2999, 3000], peer)).toEqual(["it's still catching up", undefined]);
});

test("a learner is never considered", () => {
  const server = bareServer({ configuration: { voters: ["n1", "n2"], learners: ["n3"] } });
  const peers = new Map(["n2", "n3"].map((id) => [id, newPeer()]));
  expect(votingPeers(server, peers).map(([id]) => id)).toEqual(["n2"]);
});
