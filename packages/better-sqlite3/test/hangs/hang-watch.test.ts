// Tests when a blocked application is considered hung and gets killed. Runs in virtual time.

import { VirtualClock } from "@quorate/memory";
import { beforeEach, expect, test, vi } from "vitest";
import { HangWatch, type HangWatchParts } from "../../src/hangs/hang-watch.ts";
import type { Pulse } from "../../src/hangs/pulse.ts";

const LIMIT_MS = 30_000;
const CHECK_MS = 250;
/** Many times longer than any limit in these tests. */
const AGES_MS = 600_000;

let clock: VirtualClock;

beforeEach(() => void (clock = new VirtualClock()));

const run = (ms: number) => clock.run(ms);

/** Watches a server's main thread, which is blocked from now on unless the test changes `pulse`. */
async function watch(initial: Partial<Pulse> = {}, parts: Partial<HangWatchParts> = {}) {
  const flags = { isInSql: false, isStarting: false, isServer: true };
  const pulse = { beats: 0, ...flags, inspectorPort: undefined, ...initial };
  const kills: string[] = [];
  const warnings: string[] = [];
  const hangWatch = new HangWatch({
    clock,
    limitMs: LIMIT_MS,
    isMainThread: true,
    readPulse: () => ({ ...pulse }),
    hostsOtherApplication: () => false,
    isDebuggerAttached: async () => false,
    warn: (line) => void warnings.push(line),
    kill: (line) => void kills.push(line),
    ...parts,
  });
  await run(CHECK_MS);
  return { pulse, kills, warnings, hangWatch };
}

async function expectKillAfter(ms: number, kills: readonly string[]): Promise<void> {
  await run(ms - 1);
  expect(kills).toEqual([]);
  await run(1);
  expect(kills).toHaveLength(1);
}

test.each([true, false])(
  "a main thread is killed once, at the limit (server: %s)",
  async (isServer) => {
    const { kills, warnings } = await watch({ isServer });

    await expectKillAfter(LIMIT_MS, kills);
    await run(AGES_MS);

    expect(kills).toEqual([
      expect.stringMatching(/killing.*SQL for 30000 ms\. .*QUORATE_STANDBY_HANG_MS/),
    ]);
    expect(warnings).toEqual([]);
  },
);

test.each([1000, 120_000])("the limit can be set to %i ms", async (limitMs) => {
  const { kills } = await watch({}, { limitMs });

  await expectKillAfter(limitMs, kills);
});

test("an infinite limit is never reached", async () => {
  const { kills } = await watch({}, { limitMs: Infinity });

  await run(AGES_MS);

  expect(kills).toEqual([]);
});

test("two stalls with a beat between them don't add up", async () => {
  const { pulse, kills } = await watch();
  await run(LIMIT_MS - CHECK_MS);

  pulse.beats += 1;

  await expectKillAfter(CHECK_MS + LIMIT_MS, kills);
});

test("a long statement doesn't count, but a hang right after it does", async () => {
  const { pulse, kills } = await watch({ isInSql: true });
  await run(AGES_MS);

  pulse.isInSql = false;

  await expectKillAfter(LIMIT_MS, kills);
});

test("time during which the whole process was paused doesn't count", async () => {
  const { kills } = await watch();
  await run(LIMIT_MS / 2);

  // During a pause, the next timer fires late.
  const schedule = clock.schedule.bind(clock);
  vi.spyOn(clock, "schedule").mockImplementationOnce((atMs, check) =>
    schedule(atMs + AGES_MS, check),
  );

  await expectKillAfter(AGES_MS + LIMIT_MS / 2, kills);
});

test("startup gets ten times the limit", async () => {
  const { kills } = await watch({ isStarting: true });

  await expectKillAfter(10 * LIMIT_MS, kills);

  expect(kills[0]).toContain("300000 ms during startup");
});

test("the normal limit applies once a slow startup has finished", async () => {
  const { pulse, kills } = await watch({ isStarting: true });
  await run(9 * LIMIT_MS);

  Object.assign(pulse, { isStarting: false, beats: 1 });

  await expectKillAfter(CHECK_MS + LIMIT_MS, kills);
});

test("a blocked worker thread only counts if it's a server", async () => {
  const idle = await watch({ isServer: false }, { isMainThread: false });
  const server = await watch({ isServer: true }, { isMainThread: false });

  await expectKillAfter(LIMIT_MS, server.kills);
  await run(AGES_MS);

  expect([idle.kills, idle.warnings]).toEqual([[], []]);
});

test("a command that hosts a server's node is spared until the server leaves", async () => {
  const hostsOtherApplication = vi.fn<() => boolean>(() => true);
  const { kills, warnings } = await watch({ isServer: false }, { hostsOtherApplication });
  await run(AGES_MS);
  expect(warnings).toEqual([expect.stringMatching(/30000 ms.*_HANG_MS.*using its node/)]);

  hostsOtherApplication.mockReturnValue(false);

  await expectKillAfter(CHECK_MS, kills);
});

test("a server is killed even if another application is using its node", async () => {
  const { kills } = await watch({}, { hostsOtherApplication: () => true });

  await expectKillAfter(LIMIT_MS, kills);
});

test("the limit is suspended while a debugger is attached, and then starts over", async () => {
  const isDebuggerAttached = vi.fn<() => Promise<boolean>>(async () => true);
  const { kills } = await watch({}, { isDebuggerAttached });
  await run(3 * LIMIT_MS);

  isDebuggerAttached.mockResolvedValue(false);

  await expectKillAfter(LIMIT_MS, kills);
});

test("a process that's exiting isn't killed, and the checks stop", async () => {
  const { kills, hangWatch } = await watch();
  await run(LIMIT_MS - 1);
  const schedule = vi.spyOn(clock, "schedule");

  hangWatch.stop();
  await run(AGES_MS);

  expect(kills).toEqual([]);
  expect(schedule).not.toHaveBeenCalled();
});

type Watched = Awaited<ReturnType<typeof watch>>;

test.each([
  ["recovers", ({ pulse }: Watched): void => void (pulse.beats += 1)],
  ["starts a statement", ({ pulse }: Watched): void => void (pulse.isInSql = true)],
  ["starts exiting", ({ hangWatch }: Watched) => hangWatch.stop()],
] as const)("an application that %s during the debugger check survives", async (_, change) => {
  const { promise, resolve } = Promise.withResolvers<boolean>();
  const watched = await watch({}, { isDebuggerAttached: () => promise });
  await run(LIMIT_MS);

  change(watched);
  resolve(false);
  await run(LIMIT_MS);

  expect(watched.kills).toEqual([]);
});
