// How many pings it takes to give up on a broker that has stopped answering them.

import { expect, test } from "vitest";
import { Liveness } from "../src/liveness.ts";

/** Returns the number of unanswered pings after which we hang up, if that's fewer than 1000. */
function pingsUntilDead(incoming: (ping: number) => number, unconfirmedBytes: number) {
  const liveness = new Liveness();
  const socket = { bytesRead: 0, remoteAddress: undefined, remotePort: undefined };
  for (let unansweredPings = 0; unansweredPings < 1000; unansweredPings += 1) {
    socket.bytesRead += incoming(unansweredPings);
    const traffic = { pingMs: 1000, unansweredPings, unconfirmedBytes, socket, brokerId: "b" };
    if (!liveness.check(traffic, new AbortController().signal)) return unansweredPings;
  }
  return undefined;
}

test.for([0, 1_000_000])("a silent broker gets two pings with %i bytes unconfirmed", (bytes) => {
  expect(pingsUntilDead(() => 0, bytes)).toBe(2);
});

test("a connection is kept for as long as it's busy receiving", () => {
  expect(pingsUntilDead(() => 10_000, 0)).toBeUndefined();
});

test("a broker that freezes during a download gets two more pings", () => {
  expect(pingsUntilDead((ping) => (ping <= 10 ? 250_000 : 0), 0)).toBe(12);
});

test("incoming heartbeats don't keep a connection whose outgoing direction is broken", () => {
  expect(pingsUntilDead(() => 3000, 0)).toBe(2);
});

test("incoming heartbeats keep a connection for as long as an upload could take", () => {
  expect(pingsUntilDead(() => 3000, 200_000)).toBe(21);
});
