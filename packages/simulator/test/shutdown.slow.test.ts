// The `shutdown` fault, in which a process calls `close()` and exits once that resolves.
import { expect, test } from "vitest";
import { type Build, presentBuild, registers, simulate, type TimedAction } from "../src/index.ts";

const quiet = { seed: 1, faults: "none", durationMs: 1_500, shrinkRuns: 0 } as const;
const ids = ["n1", "n2", "n3"];

type Shutdown = Extract<TimedAction, { fault: "shutdown" }>;

const shutdown = (node: string, fields: Partial<Shutdown> = {}): Shutdown => ({
  fault: "shutdown",
  node,
  atMs: 1_000,
  timeoutMs: 200,
  downMs: 100,
  ...fields,
});

/** Returns a build in which the given function replaces each node's `close` method. */
function closingWith(close: (closeNode: () => Promise<void>) => Promise<void>): Build {
  return {
    name: "faulty",
    start: async (options, host) => {
      const node = await presentBuild.start(options, host);
      const closeNode = node.close.bind(node);
      node.close = () => close(() => closeNode({ timeoutMs: 0 }));
      return node;
    },
  };
}

test("a rolling restart doesn't leave any write with an unknown outcome", async () => {
  const script = [...ids, ...ids].map((node, turn) =>
    shutdown(node, { atMs: 1_000 + 400 * turn, timeoutMs: 10_000 }),
  );
  const load = { durationMs: 3_500, forwardsProposals: true, thinkMs: 20 };
  const { reached, operations } = await simulate({ ...quiet, ...load, script, ...registers() });
  expect(reached).toMatchObject({ shutdownsFinished: 6, crashesInShutdown: 0 });
  expect(reached.handovers).toBeGreaterThan(0);
  expect(operations.unknown).toBe(0);
});

test("a `close()` that hangs fails the run", async () => {
  const builds = [closingWith(() => new Promise(() => {}))];
  const run = simulate({ ...quiet, builds, script: [shutdown("n1")], ...registers() });
  await expect(run).rejects.toMatchObject({ property: "bounded close" });
});

test("a `close()` that rejects on a healthy node fails the run", async () => {
  const fail = () => Promise.reject(new Error("no reason"));
  const builds = [closingWith((closeNode) => closeNode().then(fail))];
  const run = simulate({ ...quiet, builds, script: [shutdown("n1")], ...registers() });
  await expect(run).rejects.toMatchObject({ property: "bounded close" });
});

test("a `close()` may outlast its timeout while the disk is stalled", async () => {
  const stall = { fault: "diskStall", node: "n1", atMs: 999, forMs: 400 } as const;
  const { reached } = await simulate({ ...quiet, script: [stall, shutdown("n1")], ...registers() });
  expect(reached.shutdownsFinished).toBe(1);
});

const timers = () => process.getActiveResourcesInfo().filter((name) => name === "Timeout");

test("processes that crash during a handover don't leave a real timer behind", async () => {
  const script = ids.map((node) => shutdown(node, { effects: 0 }));
  const before = timers();
  const { reached } = await simulate({ ...quiet, script, ...registers() });
  expect(reached.crashesInShutdown).toBe(3);
  expect(timers()).toEqual(before);
});

test("a run that fails during a handover doesn't leave a real timer behind", async () => {
  const failing: Build = {
    name: "failing",
    start: (options, host) => {
      host.world.at(1_000.01, () => host.report("planted", "the run ends here"));
      return presentBuild.start(options, host);
    },
  };
  const script = ids.map((node) => shutdown(node));
  const before = timers();
  const run = simulate({ ...quiet, builds: [failing], script, ...registers() });
  const failure = await run.catch((error: unknown) => error);
  expect(timers()).toEqual(before);
  expect(failure).toMatchObject({ property: "planted" });
});
