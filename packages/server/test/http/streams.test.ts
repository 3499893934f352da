// Responses that arrive in parts, as reverse proxies see them.

import { afterEach, expect, test, vi } from "vitest";
import { FakeService } from "../support/fake-service.ts";

afterEach(() => void vi.useRealTimers());

const snapshot = {
  clusterId: "c1",
  index: 8,
  term: 2,
  configuration: { voters: ["n1"], learners: [] },
  sizeBytes: 0,
  checksum: 99,
};

test.each(["/v1/watch?counter=hits", "/v1/cluster/snapshot"])(
  "no proxy holds back or changes %s",
  async (path) => {
    const service = new FakeService();
    service.snapshot = { snapshot, chunks: async function* () {} };
    const { headers, body } = await service.handle(new Request(`http://node.test${path}`));
    expect(headers.get("x-accel-buffering")).toBe("no");
    expect(headers.get("cache-control")).toBe("no-store, no-transform");
    await body?.cancel();
  },
);

test("all watches of one value are sent the same bytes, so that it is in memory once", async () => {
  const service = new FakeService();
  await service.request("PUT", "/v1/registers/large", { body: { value: "x".repeat(1000) } });
  const events = [];
  for (let i = 0; i < 2; i += 1) {
    const { body } = await service.handle(new Request("http://node.test/v1/watch?register=large"));
    const reader = body?.getReader();
    await reader?.read();
    events.push((await reader?.read())?.value);
    await reader?.cancel();
  }
  expect(new TextDecoder().decode(events[0])).toContain('"value":"xxx');
  expect(events[1]).toBe(events[0]);
});

test("a watch sends a first byte at once, also if the state that it waits for is far away", async () => {
  const request = new Request("http://node.test/v1/watch?counter=hits", {
    headers: { "last-event-id": "1000" },
  });
  const { body } = await new FakeService().handle(request);
  const reader = body?.getReader();
  expect(new TextDecoder().decode((await reader?.read())?.value)).toBe(":\n\n");
  await reader?.cancel();
});

test("a quiet watch sends a comment every 15 seconds, but never a second one that its client has not read", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  const { body } = await new FakeService().handle(
    new Request("http://node.test/v1/watch?counter=hits"),
  );
  const reader = body?.getReader();
  // The first byte and the present state.
  await reader?.read();
  await reader?.read();
  let comments = 0;
  const count = async (): Promise<void> => {
    while ((await reader?.read())?.done === false) comments += 1;
  };
  vi.advanceTimersByTime(14_999);
  vi.advanceTimersByTime(60_000);
  const counting = count();
  await new Promise((resolve) => setImmediate(resolve));
  expect(comments).toBe(1);
  vi.advanceTimersByTime(15_000);
  await new Promise((resolve) => setImmediate(resolve));
  expect(comments).toBe(2);
  await reader?.cancel();
  await counting;
});
