// How long a host waits for a guest's user-defined function.

import { once } from "node:events";
import type { Socket } from "node:net";
import { Duplex } from "node:stream";
import { expect, onTestFinished, test, vi } from "vitest";
import { type LinkEnd, send } from "../src/link/channel.ts";
import { serveGuest } from "../src/supervisor/host.ts";

test("a function fails after 10 seconds, not counting a pause of the host", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  const setInterval = vi.spyOn(globalThis, "setInterval").mockReturnValue(Object());
  const socket = new Duplex({
    read() {},
    write(_chunk, _encoding, done) {
      done();
      this.emit("written");
    },
  });
  onTestFinished(() => {
    socket.destroy();
    setInterval.mockRestore();
    vi.useRealTimers();
  });
  const attached = Promise.withResolvers<LinkEnd>();
  void serveGuest(socket as Socket, attached.resolve);
  const node = await attached.promise;
  const repliesAfter = (heartbeats: number) => {
    for (let count = 0; count < heartbeats; count += 1) setInterval.mock.lastCall?.[0]();
    return Atomics.load(node.received, 0);
  };
  send(node, { type: "callback" });
  await once(socket, "written");

  // Simulate a long pause of the process. When a real process resumes, all of its timeouts fire,
  // but each interval only fires once, so we advance the clock without running the heartbeat.
  vi.advanceTimersByTime(60_000);

  expect([repliesAfter(10), repliesAfter(1), repliesAfter(20)]).toEqual([0, 1, 1]);
});
