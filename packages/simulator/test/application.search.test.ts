// `simulateApplication`: releases, seeded globals, wall clocks, settling, and the guide's example.
import { readFileSync } from "node:fs";
import { defineState, table } from "@quorate/state";
import { expect, expectTypeOf, test } from "vitest";
import { type NodeContext, simulateApplication } from "../src/index.ts";

const DAY_MS = 86_400_000;
const tables = { notes: table<string>("notes") };

const older = defineState({
  tables,
  commands: {
    draw({ notes }) {
      const bytes = crypto.getRandomValues(new Uint8Array(4));
      const parts = [Date.now(), new Date().getTime(), Math.random(), crypto.randomUUID(), bytes];
      notes.set("drawn", parts.join(" "));
      return parts.join(" ");
    },
    fail() {
      throw new Error("broken");
    },
  },
  queries: { now: () => Date.now() },
});
const newer = defineState({ tables, commands: { added: () => "added" } });

const releases = [{ app: older }, { app: newer }] as const;
const calm = { seed: 1, faults: "none", durationMs: 1000, state: { app: older } } as const;
const idle = async (): Promise<void> => {};

async function drawnWith(seed: number) {
  const drawn: string[] = [];
  const { traceHash } = await simulateApplication({
    ...calm,
    seed,
    faults: "all",
    async main({ node, sleep }) {
      for (;;) {
        drawn.push(await node.call.app.draw().catch(() => "failed"));
        await sleep(100);
      }
    },
  });
  return { traceHash, drawn };
}

function globals(): readonly unknown[] {
  const owners: readonly object[] = [Date, Math, crypto];
  return [Date, ...owners.map((owner) => Object.getOwnPropertyDescriptors(owner))];
}

test("a seed repeats the times and random numbers of commands", async () => {
  const first = await drawnWith(1);
  expect(first.drawn).toContainEqual(expect.stringMatching(/^(\d+) \1 0\.\d+ [\da-f-]{36} /));
  expect(await drawnWith(1)).toEqual(first);
  expect((await drawnWith(2)).drawn).not.toEqual(first.drawn);
});

test("a command that throws fails the run, and the globals are restored", async () => {
  const before = globals();
  const run = simulateApplication({ ...calm, main: ({ node }) => node.call.app.fail() });
  await expect(run).rejects.toMatchObject({ property: "commands" });
  expect(globals()).toEqual(before);
});

test("a recovered cluster continues the time and the revisions of the lost one", async () => {
  const { reached } = await simulateApplication({
    ...calm,
    faults: { recover: 60 },
    durationMs: 6000,
    mayLoseCluster: true,
    snapshots: false,
    async main({ node, sleep }) {
      for (;;) {
        await node.call.app.draw().catch(() => {});
        await sleep(100);
      }
    },
  });
  expect(reached.clustersRestored).toBeGreaterThan(1);
});

test("nodes move forwards and back between releases, and end with the chosen one", async () => {
  const latest = new Map<string, number>();
  const { reached } = await simulateApplication({
    seed: 1,
    releases,
    faults: { upgrade: 100 },
    async main(instance) {
      latest.set(instance.node.id, instance.release);
      if (instance.release === 1) expectTypeOf(instance.node.call.app).toHaveProperty("added");
      else expectTypeOf(instance.node.call.app).not.toHaveProperty("added");
    },
    settle: { release: 0, check: ({ node }) => node.call.app.draw() },
  });
  expect(reached.rollbacks).toBeGreaterThan(2);
  expect([...latest.values()]).toEqual([0, 0, 0]);
});

test("wall clocks jump forwards and back by years, and are right again in the end", async () => {
  const errorsMs: number[] = [];
  const errorMsOf = async ({ node, trueMs }: NodeContext<typeof calm.state>) =>
    (await node.read.app.now(undefined, { consistency: "stale" })) - 1.7e12 - trueMs();
  await simulateApplication({
    ...calm,
    faults: { clockJump: 600 },
    durationMs: 5000,
    async main(instance) {
      await instance.node.ready();
      while (!instance.signal.aborted) {
        errorsMs.push(await errorMsOf(instance));
        await instance.sleep(50);
      }
    },
    settle: { check: async (instance) => expect(await errorMsOf(instance)).toBeLessThan(DAY_MS) },
  });
  expect(Math.max(...errorsMs)).toBeGreaterThan(365 * DAY_MS);
  expect(Math.min(...errorsMs)).toBeLessThan(-365 * DAY_MS);
});

test("programs run for calmMs, and may then reject with their signal's reason", async () => {
  const abortedMs: number[] = [];
  await simulateApplication({
    ...calm,
    async main({ signal, trueMs }) {
      await new Promise((resolve) => signal.addEventListener("abort", resolve));
      abortedMs.push(trueMs());
      signal.throwIfAborted();
    },
    settle: { calmMs: 3000, check: () => expect(abortedMs).toHaveLength(3) },
  });
  expect(Math.min(...abortedMs)).toBeGreaterThanOrEqual(4000);
});

test("a check that throws fails the run with its message and the seed", async () => {
  const cause = new Error("an order is missing");
  const settle = { check: () => Promise.reject(cause) };
  await expect(simulateApplication({ ...calm, seed: 7, main: idle, settle })).rejects.toMatchObject(
    {
      message: expect.stringMatching(
        /^final state does not hold .* \(seed 7\): an order is missing/,
      ),
      cause,
    },
  );
});

test.each([
  { main: () => new Promise(() => {}), check: idle, finding: "`main` didn't return on n1, n2" },
  { main: idle, check: () => new Promise(() => {}), finding: "`settle.check` didn't finish" },
])("a run that does not settle says that $finding", async ({ main, check, finding }) => {
  const run = simulateApplication({ ...calm, main, settle: { check, timeoutMs: 500 } });
  await expect(run).rejects.toMatchObject({
    property: "settling",
    finding: expect.stringContaining(finding),
  });
});

test("the nodes are compared even if a program calls without a pause", async () => {
  const { committed } = await simulateApplication({
    ...calm,
    durationMs: 500,
    async main({ node }) {
      for (;;) await node.call.app.draw();
    },
  });
  expect(committed).toBeGreaterThan(20);
});

test("one definition in place of a state is rejected", async () => {
  const [definition] = Object.values(calm.state);
  const run = simulateApplication({ ...calm, main: idle, state: definition } as never);
  await expect(run).rejects.toThrow(/`state` .* not a single definition/);
});

test.each([
  [{ releases }, "`state` and `releases` can't be used together"],
  [{ state: undefined, releases: [] }, "non-empty `releases` is required"],
  [{ settle: { release: 1, check: idle } }, /`settle\.release` .* got 1/],
  [{ faults: { clockJump: -1 } }, /`faults\.clockJump` .* got -1/],
  [{ faults: { clockJumps: 1 } }, "clockJumps"],
  [{ faults: null }, "`faults` can't be null"],
  [{ stateLimits: { maxSessions: 0 } }, "limits.maxSessions"],
])("invalid options are rejected: %j", async (options, message) => {
  const run = simulateApplication({ ...calm, main: idle, ...options } as never);
  await expect(run).rejects.toMatchObject({
    code: "QUORATE_OPTIONS_INVALID",
    message: expect.stringMatching(message),
  });
});

test("the example of the guide runs", async () => {
  const read = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");
  expect(read("../../../docs/tables/simulate.md")).toContain(read("support/guide-example.ts"));
  await import("./support/guide-example.ts");
});
