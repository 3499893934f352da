// Servers whose limits and timeouts differ, as during every change of them, keep their connections.

import { VirtualClock } from "@quorate/memory";
import { eventually } from "@quorate/testkit/eventually";
import { expect, test } from "vitest";
import { addressOf, append, beat, eventOf, Stage } from "./stage.ts";

/** The receiver needs an address of its peer, but not a connection to it. */
const peers = () => ({ host: "127.0.0.1", port: 1 });

test("a node receives a message that exceeds its own limit, but not that of the sender", async () => {
  await using stage = new Stage();
  const n2 = await stage.start("n2", { peers, limits: { maxMessageBytes: 65_536 } });
  const n1 = await stage.start("n1", { peers: { n2: addressOf(n2) } });
  n1.transport.send(append("n1", "n2", 500_000));
  await eventually(() => expect(n2.messages).toHaveLength(1));
});

test("a node waits for the pings of a peer that sends them less often", async () => {
  await using stage = new Stage();
  const clock = new VirtualClock();
  const n2 = await stage.start("n2", { peers, clock, timeouts: { keepAliveMs: 50, idleMs: 100 } });
  const n1 = await stage.start("n1", { peers: { n2: addressOf(n2) }, clock: new VirtualClock() });
  n1.transport.send(beat("n1", "n2", 1));
  await eventually(() => expect(n2.messages).toHaveLength(1));
  for (let passedMs = 0; passedMs < 4000; passedMs += 50) clock.runSync(50);
  n1.transport.send(beat("n1", "n2", 2));
  await eventually(() => expect(n2.messages).toHaveLength(2));
  expect(eventOf(n1, "peerDisconnected")).toBeUndefined();
});
