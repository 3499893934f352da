// A node keeps a connection that's slowly moving data, and hangs up on one that isn't.

import { eventually } from "@quorate/testkit/eventually";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { beforeEach, expect, test } from "vitest";
import { SlowLink } from "./slow-link.ts";
import { type Actor, append, beat, eventsOf, Stage } from "./stage.ts";

beforeEach(skipWithoutNatsServer);

/** With this limit, a message is too large for the socket buffers or for the test to wait out. */
const limits = { maxMessageBytes: 8_000_000 };
const config = "max_payload: 8000000";

function expectHangUp(actor: Actor): void {
  expect(eventsOf(actor, "brokerDisconnected")[0]?.detail).toContain("stopped responding");
}

test.for([
  { direction: "down", from: "fast", to: "slow" },
  { direction: "up", from: "slow", to: "fast" },
] as const)(
  "a message that takes many pings to cross a slow $direction link arrives",
  async ({ direction, from, to }) => {
    await using stage = await Stage.open();
    await using link = await SlowLink.open(stage.broker.port);
    const fast = await stage.start("fast");
    const slow = await stage.start("slow", { servers: link.url });
    const actors = { fast, slow };
    link.bytesPerTick[direction] = 5000;
    actors[from].transport.send(append(from, to, 900_000));
    await eventually(() => expect(actors[to].messages).toHaveLength(1));
    expect(eventsOf(slow, "brokerDisconnected")).toEqual([]);
  },
);

test("a node hangs up on a frozen broker even though its write buffer is full", async () => {
  await using stage = await Stage.open(config);
  const n1 = await stage.start("n1", { limits });
  await stage.broker.pause();
  n1.transport.send(append("n1", "n2", 7_900_000));
  await eventually(() => expectHangUp(n1));
});

test("another broker behind the same address doesn't vouch for a frozen one", async () => {
  await using stage = await Stage.open(config);
  await using other = await Stage.open(config);
  await using link = await SlowLink.open(stage.broker.port);
  const n1 = await stage.start("n1", { servers: link.url, limits });
  link.brokerPort = other.broker.port;
  await stage.broker.pause();
  n1.transport.send(append("n1", "n2", 7_900_000));
  await eventually(() => expectHangUp(n1));
});

test("a node hangs up on a stuck connection even though the broker greets new ones", async () => {
  await using stage = await Stage.open();
  await using link = await SlowLink.open(stage.broker.port);
  const n1 = await stage.start("n1", { servers: link.url });
  link.bytesPerTick.up = 0;
  n1.transport.send(append("n1", "n2", 10_000));
  n1.transport.send(beat("n1", "n2"));
  await eventually(() => expectHangUp(n1));
});
