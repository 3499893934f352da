// The responses of counters and registers to a request with a known idempotency key.

import { beforeEach, expect, test } from "vitest";
import { FakeService } from "../support/fake-service.ts";

let service: FakeService;
const increments = "/v1/counters/hits/increments";
const register = "/v1/registers/r";

beforeEach(() => {
  service = new FakeService();
});

function withKey(key: string): { headers: Record<string, string> } {
  return { headers: { "idempotency-key": key } };
}

test("the default increment is the same request as by = 1", async () => {
  await service.request("POST", increments, withKey("k"));
  const again = await service.request("POST", increments, { body: { by: 1 }, ...withKey("k") });
  expect(again.headers.get("idempotency-replayed")).toBe("true");
});

test("a retried creation stays 201, a retried deletion stays 204", async () => {
  const set = { body: { value: [1] }, ...withKey("set") };
  const created = await service.request("PUT", register, set);
  const removed = await service.request("DELETE", register, withKey("delete"));
  const createdAgain = await service.request("PUT", register, set);
  const removedAgain = await service.request("DELETE", register, withKey("delete"));
  expect([created.status, createdAgain.status]).toEqual([201, 201]);
  expect(createdAgain.text).toBe(created.text);
  expect([removed.status, removedAgain.status]).toEqual([204, 204]);
  expect(removedAgain.headers.get("idempotency-replayed")).toBe("true");
});
