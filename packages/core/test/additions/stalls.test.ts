// Tests how a server detects its own stalls.
import { describe, expect, test } from "vitest";
import type { Server } from "../../src/state/server.ts";
import { bareServer, beginWrite } from "../support/bare-server.ts";

/** Runs one turn now, and then one every `stepMs` until `ms` have passed. */
function run(server: Server, ms: number, stepMs = 100): void {
  server.stallTimer.update(server);
  for (const end = server.now + ms; server.now < end;) {
    server.now = Math.min(end, server.now + stepMs);
    server.stallTimer.update(server);
  }
}

function waitingToApply(ms: number): Server {
  const server = bareServer();
  server.commitIndex = 1;
  run(server, ms);
  return server;
}

describe("a committed entry that's waiting to be applied", () => {
  test.each([
    [4999, undefined],
    [5000, { cause: "stateMachine", ms: 5000 }],
  ])("after %i ms, counts as lag and as a stall of %j", (ms, stall) => {
    const { stallTimer, fitness, now } = waitingToApply(ms);
    expect([fitness.lagMs(now), stallTimer.stall]).toEqual([ms, stall]);
  });

  test("keeps counting once it's applied, until the server has caught up", () => {
    const server = waitingToApply(2000);
    Object.assign(server, { lastApplied: 1, commitIndex: 2 });
    run(server, 100);
    expect(server.stallTimer.wait.ms).toBe(2000);
    server.lastApplied = 2;
    run(server, 0);
    expect(server.stallTimer.wait.ms).toBe(0);
  });

  test("only counts half a second of a process pause", () => {
    const server = waitingToApply(1000);
    run(server, 60_000, 60_000);
    expect(server.stallTimer.wait.ms).toBe(1500);
  });
});

test.each([
  [4999, undefined],
  [5000, { cause: "disk", ms: 5000 }],
])("a write that has taken %i ms counts as lag and as a stall of %j", (ms, stall) => {
  const server = bareServer();
  beginWrite(server);
  run(server, ms);
  expect([server.fitness.lagMs(server.now), server.stallTimer.stall]).toEqual([ms, stall]);
});

test.each([
  [400, "stateMachine"],
  [401, "disk"],
])("if a write starts 200 ms into a wait of %i ms, the cause is: %s", (ms, cause) => {
  const server = waitingToApply(200);
  beginWrite(server);
  run(server, ms - 200);
  expect(server.stallTimer.wait).toEqual({ cause, ms });
});
