// What a node says of itself, as leader and as follower.

import { beforeEach, expect, test } from "vitest";
import { FakeService } from "../support/fake-service.ts";

let service: FakeService;

beforeEach(() => {
  service = new FakeService();
});

test("a leader's status names every member with its progress", async () => {
  const reply = await service.request("GET", "/v1/status");
  expect(reply.status).toBe(200);
  expect(reply.json).toEqual({
    cluster: "demo",
    clusterId: "5f0c2a9e41d7b386",
    id: "n1",
    name: "n1",
    role: "leader",
    term: 2,
    leaderId: "n1",
    leader: { id: "n1", http: "http://127.0.0.1:8101" },
    commitIndex: 1,
    lastApplied: 1,
    lastIndex: 1,
    firstIndex: 1,
    stateHash: service.machine.stateHash(),
    limits: expect.objectContaining({ keyWindowMs: 60_000, maxStateBytes: 2 ** 30 }),
    members: [
      {
        id: "n1",
        name: "n1",
        voter: true,
        http: "http://127.0.0.1:8101",
        matchIndex: 1,
        lastContactMs: 0,
        state: "ok",
      },
      {
        id: "n2",
        name: "n2",
        voter: true,
        http: "http://127.0.0.1:8102",
        matchIndex: 1,
        lastContactMs: 12,
        state: "ok",
      },
      {
        id: "n3",
        name: "n3",
        voter: true,
        http: "http://127.0.0.1:8103",
        matchIndex: 1,
        lastContactMs: 480,
        state: "silent",
      },
    ],
    votedFor: "n1",
    tolerates: 0,
    conditions: [
      {
        code: "QUORATE_PEER_UNREACHABLE",
        peer: "n3",
        detail: expect.stringMatching(/"n3" .* 480 ms/),
      },
    ],
    electionTimeoutMs: [150, 300],
    heartbeatMs: 50,
    timeMs: expect.any(Number),
    version: "1.2.3",
  });
  expect(Object.fromEntries(reply.headers)).toMatchObject({ "raft-index": "1", "raft-term": "2" });
});

test("a follower's status works without a leader", async () => {
  service.status = { role: "follower", leaderId: undefined, peers: [] };
  const reply = await service.request("GET", "/v1/status");
  expect(reply).toMatchObject({ status: 200, json: { role: "follower", leader: null } });
  expect(reply.json["members"]).toContainEqual({
    id: "n2",
    name: "n2",
    voter: true,
    http: "http://127.0.0.1:8102",
    state: "unknown",
  });
});

test("the state's hash changes with the state", async () => {
  const before = (await service.request("GET", "/v1/status")).json["stateHash"];
  await service.request("POST", "/v1/counters/a/increments");
  expect((await service.request("GET", "/v1/status")).json["stateHash"]).not.toBe(before);
});
