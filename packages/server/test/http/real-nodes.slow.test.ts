// The service on real Raft nodes: a write that one node has acknowledged is visible on all nodes,
// and survives their restarts.

import { type LogStorage, QuorateError } from "@quorate/contracts";
import { eventually } from "@quorate/testkit/eventually";
import { expect, test } from "vitest";
import type { NodeStatus } from "../../src/http/index.ts";
import { MemoryCluster } from "../support/memory-cluster.ts";

const increments = "/v1/counters/hits/increments";
const redirecting = { headers: { prefer: "redirect" } };

test("a follower redirects a write on request, and serves stale reads itself", async () => {
  await using cluster = await MemoryCluster.start(3);
  const leader = await cluster.leader();
  const follower = cluster.ids.find((id) => id !== leader) ?? "";
  const write = await cluster.request(follower, "POST", increments, redirecting);
  expect(write.status).toBe(307);
  expect(write.headers.get("location")).toBe(`http://${leader}.test${increments}`);
  await cluster.request(leader, "POST", increments, { body: { by: 3 } });
  const stale = await eventually("the follower applies the write", async () => {
    const reply = await cluster.request(follower, "GET", "/v1/counters/hits?consistency=stale");
    return reply.status === 200 ? reply : undefined;
  });
  expect(stale.json).toMatchObject({ value: 3 });
  expect(stale.headers.get("raft-consistency")).toBe("stale");
});

test("P74 a request that is retried at the next leader gets its first response", async () => {
  await using cluster = await MemoryCluster.start(3);
  const first = await cluster.leader();
  const request = { body: { by: 7 }, headers: { "idempotency-key": "only-once" } };
  const response = await cluster.request(first, "POST", increments, request);
  expect(response.status).toBe(200);
  await cluster.stopNode(first);
  const next = await cluster.leader();
  expect(next).not.toBe(first);
  const again = await cluster.request(next, "POST", increments, request);
  expect(again.text).toBe(response.text);
  expect(again.headers.get("idempotency-replayed")).toBe("true");
  expect((await cluster.request(next, "GET", "/v1/counters/hits")).json).toMatchObject({
    value: 7,
  });
});

test("all nodes come to the same state, including those that were down", async () => {
  await using cluster = await MemoryCluster.start(3);
  const leader = await cluster.leader();
  const away = cluster.ids.find((id) => id !== leader) ?? "";
  await cluster.stopNode(away);
  await cluster.request(leader, "PUT", "/v1/registers/r", { body: { value: { a: 1 } } });
  await cluster.request(leader, "POST", increments, { headers: { "idempotency-key": "k" } });
  await cluster.startNode(away);
  const expected = (await cluster.request(leader, "GET", "/v1/status")).json["stateHash"];
  const hashes = await eventually("all nodes have the leader's state", async () => {
    const statuses = await Promise.all(
      cluster.ids.map((id) => cluster.request(id, "GET", "/v1/status")),
    );
    const found = statuses.map(({ json }) => json["stateHash"]);
    return found.every((hash) => hash === expected) ? found : undefined;
  });
  expect(hashes).toHaveLength(3);
});

test("without a majority a write is rejected or unknown, never acknowledged", async () => {
  await using cluster = await MemoryCluster.start(3);
  const leader = await cluster.leader();
  await Promise.all(cluster.ids.filter((id) => id !== leader).map((id) => cluster.stopNode(id)));
  const during = await cluster.request(leader, "POST", increments);
  expect(during.status).toBeOneOf([503, 504]);
  const after = await eventually("the leader steps down", async () => {
    const reply = await cluster.request(leader, "POST", increments);
    return reply.json["code"] === "QUORATE_NO_LEADER" ? reply : undefined;
  });
  expect(after).toMatchObject({ status: 503, json: { outcome: "none", leader: null } });
  expect((await cluster.request(leader, "GET", "/readyz")).status).toBe(503);
  expect((await cluster.request(leader, "GET", "/livez")).status).toBe(200);
});

test("a restarted node still has what it acknowledged, idempotency keys included", async () => {
  await using cluster = await MemoryCluster.start(1);
  const request = { body: { by: 2 }, headers: { "idempotency-key": "k" } };
  const response = await cluster.request(await cluster.leader(), "POST", increments, request);
  await cluster.stopNode("n1");
  await cluster.startNode("n1");
  await cluster.leader();
  const again = await cluster.request("n1", "POST", increments, request);
  expect(again.text).toBe(response.text);
  expect(again.headers.get("idempotency-replayed")).toBe("true");
});

test("a node whose storage fails stops responding, reports the failure, and fails its liveness probe", async () => {
  await using cluster = new MemoryCluster(1);
  const disk = { failing: false };
  await cluster.startNode("n1", (storage) => failingStorage(storage, disk));
  await cluster.leader();
  // A write that waits for the first entries of the leader would fail without having run.
  await cluster.request("n1", "POST", increments);
  disk.failing = true;
  const write = await cluster.request("n1", "POST", increments);
  expect(write).toMatchObject({
    status: 504,
    json: { code: "QUORATE_STORAGE_FAILED", outcome: "unknown" },
  });
  expect(await cluster.request("n1", "GET", "/livez")).toMatchObject({ status: 503 });
  expect(await cluster.request("n1", "GET", "/readyz")).toMatchObject({ status: 503 });
  expect((await cluster.request("n1", "GET", "/v1/status")).status).toBe(200);
  expect(await cluster.request("n1", "POST", increments)).toMatchObject({
    status: 503,
    json: { outcome: "none" },
  });
});

/** Storage whose writes fail while `disk.failing`. */
function failingStorage(storage: LogStorage, disk: { readonly failing: boolean }): LogStorage {
  return {
    supports: storage.supports,
    load: () => storage.load(),
    initialise: (identity) => storage.initialise(identity),
    writeMetadata: (notes) => storage.writeMetadata(notes),
    read: (range) => storage.read(range),
    compact: (base) => storage.compact(base),
    close: () => storage.close(),
    write: (write) => (disk.failing ? Promise.reject(diskFull()) : storage.write(write)),
  };
}

function diskFull(): QuorateError {
  return new QuorateError({
    code: "QUORATE_STORAGE_FAILED",
    message: "no space is left",
    hint: "Free some space.",
  });
}

test("a leader that is closed hands over first, so that no client waits for an election timeout", async () => {
  await using cluster = await MemoryCluster.start(3);
  const first = await cluster.leader();
  const events = cluster.eventsOf(first);
  await cluster.drainNode(first);
  const types: string[] = [];
  for await (const event of events) {
    types.push(event.type);
    if (event.type === "leaderChanged" && event.leaderId !== undefined) break;
  }
  expect(types).toContain("transferStarted");
  expect(types).not.toContain("transferAborted");
  await cluster.stopNode(first);
  expect(await cluster.leader()).not.toBe(first);
});

const leaderTransfer = "/v1/cluster/leader-transfer";

test("a transfer to a named node makes that node the leader, and the old one points to it", async () => {
  await using cluster = await MemoryCluster.start(3);
  const old = await cluster.leader();
  const target = cluster.ids.findLast((id) => id !== old) ?? "";
  const before = (await cluster.request(old, "GET", "/v1/status")).json["term"];
  const reply = await cluster.request(old, "POST", leaderTransfer, { body: { to: target } });
  expect(reply).toMatchObject({
    status: 200,
    json: { leader: { id: target, http: `http://${target}.test` } },
  });
  expect(reply.json["term"]).toBeGreaterThan(Number(before));
  expect(await cluster.leader()).toBe(target);
  const write = await cluster.request(old, "POST", increments, redirecting);
  expect(write.headers.get("location")).toBe(`http://${target}.test${increments}`);
});

test("a transfer to the current leader or to an unknown node is rejected", async () => {
  await using cluster = await MemoryCluster.start(3);
  const leader = await cluster.leader();
  const already = await cluster.request(leader, "POST", leaderTransfer, { body: { to: leader } });
  expect(already).toMatchObject({
    status: 409,
    json: { code: "QUORATE_TRANSFER_REJECTED", reason: "alreadyLeader" },
  });
  const unknown = await cluster.request(leader, "POST", leaderTransfer, { body: { to: "n9" } });
  expect(unknown).toMatchObject({
    status: 422,
    json: { code: "QUORATE_TRANSFER_REJECTED", reason: "notAVoter" },
  });
});

test("a cluster of one node rejects a transfer", async () => {
  await using cluster = await MemoryCluster.start(1);
  const reply = await cluster.request(await cluster.leader(), "POST", leaderTransfer);
  expect(reply).toMatchObject({
    status: 422,
    json: { code: "QUORATE_TRANSFER_REJECTED", reason: "noOtherVoter" },
  });
});

test("a transfer to a node that does not respond is aborted, and the old leader continues", async () => {
  await using cluster = await MemoryCluster.start(3);
  const leader = await cluster.leader();
  const target = cluster.ids.find((id) => id !== leader) ?? "";
  // A target that lacks an entry is never told to take over, and the outcome would be certain.
  const { json: written } = await cluster.request(leader, "POST", increments);
  await eventually("the leader knows that the target has the whole log", async () => {
    const { members } = (await cluster.request(leader, "GET", "/v1/status")).json as NodeStatus;
    return members.find(({ id, matchIndex }) => id === target && matchIndex === written["index"]);
  });
  await cluster.stopNode(target);
  const reply = await cluster.request(leader, "POST", leaderTransfer, { body: { to: target } });
  expect(reply).toMatchObject({
    status: 504,
    json: { code: "QUORATE_TRANSFER_ABORTED", outcome: "unknown" },
  });
  expect(await cluster.leader()).toBe(leader);
});

test("a lease read is labelled with the level that was used, and a follower serves it too", async () => {
  await using cluster = await MemoryCluster.start(3);
  const leader = await cluster.leader();
  await cluster.request(leader, "POST", increments, { body: { by: 4 } });
  const path = "/v1/counters/hits?consistency=lease";
  for (const label of ["linearizable", "lease"]) {
    const reply = await eventually(`a read labelled ${label}`, async () => {
      const read = await cluster.request(leader, "GET", path);
      return read.headers.get("raft-consistency") === label ? read : undefined;
    });
    expect(reply).toMatchObject({ status: 200, json: { value: 4 } });
  }
  const follower = cluster.ids.find((id) => id !== leader) ?? "";
  const forwarded = await cluster.request(follower, "GET", path);
  expect(forwarded).toMatchObject({ status: 200, json: { value: 4 } });
  expect(await cluster.request(follower, "GET", path, redirecting)).toMatchObject({ status: 307 });
});
