// The route of backups: its facts, its bytes, and how many clients may read one at once.

import { expect, test } from "vitest";
import { notLeader } from "../support/errors.ts";
import { FakeService } from "../support/fake-service.ts";

const path = "/v1/cluster/snapshot";
const configuration = { voters: ["n1"], learners: [] };
const details = { clusterId: "c1", index: 8, term: 2, configuration, sizeBytes: 6, checksum: 99 };

function withSnapshot(): FakeService {
  const service = new FakeService({ limits: { maxSnapshots: 2 } });
  const chunks = async function* (): AsyncIterable<Uint8Array> {
    yield Buffer.from("sta");
    yield Buffer.from("te!");
  };
  service.snapshot = { snapshot: details, chunks };
  return service;
}

async function get(service: FakeService, method = "GET"): Promise<Response> {
  return service.handle(new Request(`http://node.test${path}`, { method }));
}

test("a line of facts comes first, then the state", async () => {
  const response = await get(withSnapshot());
  expect(response.status).toBe(200);
  expect(response.headers.get("raft-index")).toBe("8");
  expect(response.headers.get("raft-consistency")).toBe("linearizable");
  const text = await response.text();
  expect(response.headers.get("content-length")).toBe(String(text.length));
  const [header = "", state] = text.split("\n");
  expect(JSON.parse(header)).toEqual({
    format: "quorate-snapshot",
    version: 1,
    cluster: "demo",
    node: "n1",
    ...details,
  });
  expect(state).toBe("state!");
});

test("two clients at once get one; the next may come when one was read, left, or never wanted", async () => {
  const service = withSnapshot();
  await get(service);
  const first = await get(service);
  expect(await (await get(service)).json()).toMatchObject({
    code: "QUORATE_BUSY",
    retryable: true,
  });
  await first.text();
  expect((await get(service, "HEAD")).status).toBe(200);
  const second = await get(service);
  expect(second.status).toBe(200);
  await second.body?.cancel();
  expect((await get(service)).status).toBe(200);
});

test("the stored snapshot is closed also if the client has left before the first byte", async () => {
  const service = withSnapshot();
  let isClosed = false;
  const chunks = async function* (): AsyncIterable<Uint8Array> {
    try {
      yield Buffer.from("state!");
    } finally {
      isClosed = true;
    }
  };
  service.snapshot = { snapshot: details, chunks };
  await (await get(service)).body?.cancel();
  expect(isClosed).toBe(true);
});

test("a follower stores one too when it is asked to, and says what it holds", async () => {
  const service = withSnapshot();
  service.status = { role: "follower", leaderId: "n3", firstIndex: 9 };
  const reply = await service.request("POST", path);
  expect(reply).toMatchObject({
    status: 200,
    json: { node: "n1", index: 8, term: 2, sizeBytes: 6, firstIndex: 9 },
  });
  expect(reply.headers.get("raft-index")).toBe("8");
  expect((await service.request("POST", path, { body: { now: true } })).json["field"]).toBe("now");
  expect((await new FakeService().request("POST", path)).json).toMatchObject({
    detail: expect.stringContaining(`"n1" doesn't have a snapshot`),
  });
});

test("a node without snapshots says so, and a follower points to the leader", async () => {
  const none = await get(new FakeService());
  expect(await none.json()).toMatchObject({
    code: "QUORATE_NOT_FOUND",
    detail: expect.stringContaining(`"n1" doesn't have a snapshot`),
  });
  const service = withSnapshot();
  service.failure = notLeader;
  service.status = { role: "follower", leaderId: "n3" };
  const reply = await service.request("GET", path, { headers: { prefer: "redirect" } });
  expect(reply.status).toBe(307);
});
