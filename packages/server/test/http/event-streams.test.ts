// Watches over HTTP: what their events say, what slow readers get, and how they end.

import { QuorateError } from "@quorate/contracts";
import type { MiddlewareHandler } from "hono";
import { expect, test } from "vitest";
import { fakeClusterId, FakeService } from "../support/fake-service.ts";
import { watch } from "../support/watch.ts";

test("a client that reads slowly misses changes, but not the latest one", async () => {
  const service = new FakeService();
  const events = await watch(service, "counter=hits");
  expect(await events.next()).toMatchObject({ data: { name: "hits" } });
  for (let by = 1; by <= 5; by += 1) {
    await service.request("POST", "/v1/counters/hits/increments");
    await new Promise((resolve) => setImmediate(resolve));
  }
  const seen = [];
  for (let value = 0; value < 5;) {
    // This stream sends the events of a counter.
    const event = (await events.next()) as { data: { value: number } };
    value = event.data.value;
    seen.push(value);
  }
  expect(seen.length).toBeLessThan(5);
  await events.leave();
});

test.each(["2", `2@${fakeClusterId}`])("a watch continues after the event %s", async (id) => {
  const service = new FakeService();
  await service.request("POST", "/v1/counters/hits/increments");
  const events = await watch(service, "counter=hits", { "last-event-id": id });
  expect(await events.next()).toMatchObject({ data: { name: "hits", value: 1, index: 2 } });
  expect(service.lastQuery).toMatchObject({ consistency: "linearizable", forward: true });
  await events.leave();
});

test.each(["99", `99@${fakeClusterId}`])(
  "after the event %s, which is ahead of the log, a watch shows the state that the leader confirms",
  async (id) => {
    const service = new FakeService();
    await service.request("POST", "/v1/counters/hits/increments");
    const events = await watch(service, "counter=hits", { "last-event-id": id });
    expect(await events.next()).toMatchObject({ data: { name: "hits", value: 1, index: 2 } });
    expect(service.lastQuery).toMatchObject({ consistency: "linearizable", forward: true });
    await events.leave();
  },
);

test("a node without a leader that is behind an event ends the stream", async () => {
  const service = new FakeService();
  service.failure = new QuorateError({ code: "QUORATE_NO_LEADER", message: "no leader" });
  const events = await watch(service, "counter=hits", { "last-event-id": "99" });
  expect(await events.next()).toBeUndefined();
});

test.each([
  ["1@00000000000000aa", 412, "QUORATE_CLUSTER_CHANGED"],
  ["99@00000000000000aa", 412, "QUORATE_CLUSTER_CHANGED"],
  ["1@", 400, "QUORATE_REQUEST_INVALID"],
  ["-1", 400, "QUORATE_REQUEST_INVALID"],
  ["yesterday", 400, "QUORATE_REQUEST_INVALID"],
])("a watch after the event %s is rejected with %i", async (id, status, code) => {
  const headers = { "last-event-id": id };
  const reply = await new FakeService().request("GET", "/v1/watch?counter=hits", { headers });
  expect(reply).toMatchObject({ status, json: { code } });
});

test("an empty node ends a continued watch, so that a browser asks again", async () => {
  const service = new FakeService();
  service.status = { clusterId: undefined, leaderId: undefined };
  const headers = { "last-event-id": `1@${fakeClusterId}` };
  const reply = await service.request("GET", "/v1/watch?counter=hits", { headers });
  expect(reply).toMatchObject({ status: 200, text: "" });
});

test("further watches than allowed are rejected until one ends", async () => {
  const service = new FakeService({ limits: { maxWatches: 1 } });
  const events = await watch(service, "counter=hits");
  const rejected = await service.request("GET", "/v1/watch?counter=hits");
  expect(rejected).toMatchObject({ status: 503, json: { code: "QUORATE_BUSY", retryable: true } });
  await events.leave();
  await (await watch(service, "counter=hits")).leave();
});

const eventSource = { accept: "text/event-stream", "cache-control": "no-cache" };

test.each([
  [{ "last-event-id": "1" }, 200],
  [eventSource, 200],
  [{ accept: "text/event-stream" }, 503],
])("a full node responds to a watch that has the headers %j with %i", async (headers, status) => {
  const service = new FakeService({ limits: { maxWatches: 1 } });
  const events = await watch(service, "counter=hits");
  const reply = await service.request("GET", "/v1/watch?counter=hits", { headers });
  expect(reply.status).toBe(status);
  await events.leave();
});

/** A service whose middleware sets a CORS header, and then refuses every request. */
function refusing(code: string): FakeService {
  const refuse: MiddlewareHandler = (c) => {
    c.header("access-control-allow-origin", "*");
    throw new QuorateError({ code, message: "refused", outcome: "none" });
  };
  return new FakeService({ beforeAuthentication: [refuse] });
}

test.each(["QUORATE_NO_LEADER", "QUORATE_CLOSED", "QUORATE_RATE_LIMITED", "QUORATE_READ_TIMEOUT"])(
  "an EventSource gets an empty stream instead of %s, so that it asks again",
  async (code) => {
    const request = new Request("http://localhost/any-stream", { headers: eventSource });
    const response = await refusing(code).handle(request);
    expect([response.status, await response.text()]).toEqual([200, ""]);
    expect(Object.fromEntries(response.headers)).toMatchObject({
      "content-type": "text/event-stream",
      "access-control-allow-origin": "*",
    });
  },
);

test.each([
  ["QUORATE_FORBIDDEN", "/v1/watch?counter=hits", eventSource, 403],
  ["QUORATE_BUSY", "/v1/counters/hits", { "last-event-id": "1" }, 503],
])("%s is still an error for %s", async (code, path, headers, status) => {
  expect(await refusing(code).request("GET", path, { headers })).toMatchObject({ status });
});
