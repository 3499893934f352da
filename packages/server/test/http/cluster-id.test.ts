// The header Raft-Cluster-Id, and entity tags that contain the id of their cluster.

import { expect, test } from "vitest";
import { fakeClusterId, FakeService } from "../support/fake-service.ts";

const otherId = "00000000000000aa";
const requests = [
  ["POST", "/v1/counters/hits/increments"],
  ["GET", "/v1/counters/missing"],
  ["GET", "/v1/counters?after=a&consistency=stale"],
  ["DELETE", "/v1/registers/r"],
  ["GET", "/v1/cluster/members"],
  ["DELETE", "/v1/cluster/members/n3"],
  ["POST", "/v1/cluster/leader-transfer"],
  ["GET", "/v1/status"],
];

test.each(requests)("%s %s has the id in its response, and accepts it", async (method, path) => {
  const headers = { "raft-cluster-id": fakeClusterId };
  const without = await new FakeService().request(method, path);
  const withId = await new FakeService().request(method, path, { headers });
  expect(without.headers.get("raft-cluster-id")).toBe(fakeClusterId);
  expect(withId.status).toBe(without.status);
});

test.each([...requests, ["GET", "/v1/watch?counter=hits"]])(
  "%s %s for another cluster is rejected before it has an effect",
  async (method, path) => {
    const service = new FakeService();
    const reply = await service.request(method, path, { headers: { "raft-cluster-id": otherId } });
    const details = { clusterId: fakeClusterId, expectedClusterId: otherId };
    expect(reply).toMatchObject({
      status: 412,
      json: { code: "QUORATE_CLUSTER_CHANGED", outcome: "none", retryable: false, ...details },
    });
    expect(service).toMatchObject({ proposals: 0, changes: [], transfers: [] });
  },
);

test.each([undefined, otherId])(
  "a node without a leader and with the cluster id %s serves no stale read of this cluster",
  async (clusterId) => {
    const service = new FakeService();
    service.status = { clusterId, leaderId: undefined, role: "follower" };
    const headers = { "raft-cluster-id": fakeClusterId };
    const reply = await service.request("GET", "/v1/counters?consistency=stale", { headers });
    expect(reply).toMatchObject({ status: 503, json: { code: "QUORATE_NO_LEADER" } });
  },
);

test("the ETag of another cluster's members permits no change at the same index", async () => {
  const lost = new FakeService();
  lost.status = { clusterId: otherId };
  const etag = (await lost.request("GET", "/v1/cluster/members")).headers.get("etag") ?? "";
  const service = new FakeService();
  const headers = { "if-match": etag };
  const reply = await service.request("DELETE", "/v1/cluster/members/n3", { headers });
  expect(reply).toMatchObject({ status: 412, json: { code: "QUORATE_CLUSTER_CHANGED" } });
  expect(service.changes).toEqual([]);
});
