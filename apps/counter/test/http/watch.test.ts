// `GET /v1/watch`: the events of counters and registers, and wrong queries.

import { fakeClusterId, watch } from "@quorate/server/fixtures";
import { expect, test } from "vitest";
import { FakeService } from "../support/fake-service.ts";

test("a watch shows the present state, and every kind of change with its index", async () => {
  const service = new FakeService();
  const events = await watch(service, "register=r");
  expect(await events.next()).toMatchObject({ data: { key: "r" } });
  await service.request("PUT", "/v1/registers/r", { body: { value: { a: [1] } } });
  expect(await events.next()).toEqual({
    id: `id: 2@${fakeClusterId}`,
    data: { key: "r", value: { a: [1] }, revision: 1, index: 2 },
  });
  await service.request("PUT", "/v1/registers/other", { body: { value: 1 } });
  await service.request("DELETE", "/v1/registers/r");
  expect(await events.next()).toEqual({
    id: `id: 4@${fakeClusterId}`,
    data: { key: "r", index: 4 },
  });
  await events.leave();
});

test("the event of a counter has its name and its value", async () => {
  const service = new FakeService();
  await service.request("POST", "/v1/counters/hits/increments");
  const events = await watch(service, "counter=hits");
  expect(await events.next()).toMatchObject({ data: { name: "hits", value: 1, index: 2 } });
  await events.leave();
});

test.each(["", "counter=a&register=b", "counter=", "other=a", "counter=a&counter=b"])(
  "?%s is 400",
  async (query) => {
    const reply = await new FakeService().request("GET", `/v1/watch?${query}`);
    expect(reply).toMatchObject({ status: 400, json: { outcome: "none" } });
  },
);
