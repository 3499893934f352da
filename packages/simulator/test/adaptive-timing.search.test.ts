// Adaptive timing in whole clusters: overload, failover, and faults in idle clusters. In these
// scripts, n1 wins the first election.
import type { Message } from "@quorate/contracts";
import { checkHistory, register } from "@quorate/linearizability";
import { seedsOf } from "@quorate/repo/seeds";
import { expect, test } from "vitest";
import { registers, simulate, type SimulationOptions, type TimedAction } from "../src/index.ts";
import { execute } from "../src/run/run.ts";
import { prepareRun } from "../src/simulate.ts";
import { SeededRandom } from "../src/world/random.ts";

const calm = { faults: "none", raft: { adaptive: true }, clients: 2, thinkMs: 100 } as const;
const seeds = [1, 2, 3, 4, 5];

/** Each process runs for a few milliseconds at a time, and then waits for up to 600 ms. */
function starvation(seed: number): readonly TimedAction[] {
  const random = new SeededRandom(seed);
  const script: TimedAction[] = [];
  for (const node of ["n1", "n2", "n3"]) {
    for (let atMs = 500; atMs < 30_000;) {
      const forMs = random.heavyTail(40, 600);
      script.push({ fault: "pause", node, atMs, forMs });
      atMs += forMs + 15;
    }
  }
  return script.toSorted((a, b) => a.atMs - b.atMs);
}

test.each([1, 2, 3])(
  "starved nodes elect at most once more, and often with fixed timeouts: seed %i",
  async (seed) => {
    const options = { ...calm, seed, durationMs: 30_000, script: starvation(seed) };
    const adaptive = await simulate({ ...options, ...registers() });
    const fixed = await simulate({ ...options, raft: {}, ...registers() });
    expect(adaptive.reached.leaderships).toBeLessThanOrEqual(2);
    expect(fixed.reached.leaderships).toBeGreaterThan(5);
  },
);

const crash = { fault: "crash", node: "n1", downMs: 1000, atMs: 1700 } as const;
const pause = { fault: "pause", node: "n1", forMs: 1000, atMs: 1700 } as const;

test.each([
  { leader: "a busy leader that crashes", action: crash, clients: 2, withinMs: 230 },
  { leader: "an idle leader that crashes", action: crash, clients: 0, withinMs: 180 },
  { leader: "a busy leader that is paused", action: pause, clients: 2, withinMs: 320 },
  { leader: "an idle leader that is paused", action: pause, clients: 0, withinMs: 820 },
])("$leader is replaced within $withinMs ms", async ({ action, clients, withinMs }) => {
  const failoversMs: number[] = [];
  for (const seed of seeds) {
    let electedMs = Number.POSITIVE_INFINITY;
    const options = { ...calm, seed, clients, durationMs: 3000, script: [action], ...registers() };
    const run = prepareRun(options as SimulationOptions<unknown, unknown, unknown>);
    run.cluster.world.trace.onNote = ({ atMs, kind, detail }) => {
      const isOfNewLeader = kind === "heartbeatRequest" && (detail as Message).from !== "n1";
      if (isOfNewLeader) electedMs = Math.min(electedMs, atMs);
    };
    await execute(run);
    failoversMs.push(electedMs - action.atMs);
  }
  // Compare the median, because a split vote costs another timeout.
  expect(failoversMs.toSorted((a, b) => a - b)[2]).toBeLessThan(withinMs);
  expect(Math.min(...failoversMs)).toBeGreaterThan(0);
});

test.each([3, 5])("every property holds in mostly idle clusters of %i nodes", async (nodes) => {
  for (const seed of seedsOf(15)) {
    const { history } = await simulate({
      ...calm,
      seed,
      nodes,
      faults: "swarm",
      thinkMs: 3000,
      ...registers(),
    });
    expect(checkHistory(history, register()).verdict).toBe("linearizable");
  }
});
