// The service on one real node, up to the limits of its log and of its state.

import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { expect, test } from "vitest";
import { startService } from "../src/index.ts";
import { MemoryCluster } from "./support/memory-cluster.ts";

const increments = "/v1/counters/hits/increments";

test("one node alone elects itself, counts and reads its own writes", async () => {
  await using cluster = await MemoryCluster.start(1);
  const leader = await cluster.leader();
  expect(await cluster.request(leader, "POST", increments, { body: { by: 5 } })).toMatchObject({
    status: 200,
    json: { value: 5, term: 1 },
  });
  expect((await cluster.request(leader, "GET", "/v1/counters/hits")).json).toMatchObject({
    value: 5,
  });
  expect((await cluster.request(leader, "GET", "/readyz")).status).toBe(200);
  expect(cluster.defects).toEqual([]);
});

test("a body of 1 MiB fits into the log, even if it holds only fractions", async () => {
  await using cluster = await MemoryCluster.start(1);
  const body = `{"value":[${Array(260_000).fill("0.1").join(",")}]}`;
  const { status } = await cluster.request(await cluster.leader(), "PUT", "/v1/registers/r", {
    body,
  });
  expect(status).toBe(201);
});

test("when the state is full, writes that make it larger are rejected, and reads and deletions go on", async () => {
  await using service = await startService({
    access: "open",
    cluster: "test",
    id: "n1",
    members: { n1: { http: "http://n1.test" } },
    storage: memoryLogStorage(),
    transport: memoryNetwork().transport("n1"),
    stateLimits: { maxStateBytes: 10_000 },
    onDefect: (error) => expect.fail(String(error)),
  });
  await service.node.ready();
  const request = (method: string, key: string, value?: string) =>
    service.handle(
      new Request(`http://n1.test/v1/registers/${key}`, {
        method,
        ...(value !== undefined && {
          body: JSON.stringify({ value }),
          headers: { "content-type": "application/json" },
        }),
      }),
    );
  expect((await request("PUT", "first", "x".repeat(9_000))).status).toBe(201);
  const rejected = await request("PUT", "second", "x".repeat(9_000));
  expect(rejected.status).toBe(507);
  expect(await rejected.json()).toMatchObject({ code: "QUORATE_STATE_FULL", outcome: "none" });
  expect((await request("GET", "first")).status).toBe(200);
  expect((await request("DELETE", "first")).status).toBe(204);
  expect((await request("PUT", "second", "x".repeat(9_000))).status).toBe(201);
});
