// The samples of the last minute: their times, and their bounds.

import { VirtualClock } from "@quorate/memory";
import { NodeMonitor, type NodeStatus } from "@quorate/raft";
import { expect, test } from "vitest";
import { LastMinute } from "../../src/node/last-minute.ts";

function setUp() {
  const clock = new VirtualClock();
  const wall = { offsetMs: 1_000_000 };
  const monitor = new NodeMonitor({ clock, wallClock: () => wall.offsetMs + clock.now() });
  const status = {
    state: "running",
    id: "n1",
    clusterId: "aa",
    role: "follower",
    term: 1,
    configuration: { voters: ["n1"], learners: [] },
    peers: [],
    conditions: [],
  };
  const raft = { currentStatus: () => status as unknown as NodeStatus }; // only these are read
  const minute = new LastMinute({ raft, monitor }, clock);
  const emit = () => monitor.record({ type: "joining", detail: "none" });
  return { clock, wall, status, minute, emit };
}

test("a quiet node keeps one sample for each of the last 60 seconds", async () => {
  const { clock, minute } = setUp();
  await clock.run(300_000);
  expect(minute.samples()).toHaveLength(60);
  expect(minute.samples().at(-1)?.timeMs).toBe(1_300_000);
});

test("events bring samples forward, but a flood of events leaves at most 600", async () => {
  const { clock, minute, emit } = setUp();
  for (let count = 0; count < 3000; count += 1) {
    emit();
    await clock.run(25);
  }
  expect(minute.samples()).toHaveLength(600);
});

test("the samples keep their ages if the wall clock is set", async () => {
  const { clock, wall, minute } = setUp();
  await clock.run(1000);
  wall.offsetMs = 5000;
  await clock.run(1000);
  expect(minute.samples().map(({ timeMs }) => timeMs)).toEqual([5000, 6000, 7000]);
});

test("a stopped node takes no more samples", async () => {
  const { clock, status, minute } = setUp();
  status.state = "closed";
  await clock.run(5000);
  expect(minute.samples()).toHaveLength(1);
});
