// How the supervisor treats a statement that runs for a long time, or forever.

import { VirtualCluster } from "@quorate/sqlite/fixtures";
import { expect, onTestFinished, test, vi } from "vitest";
import { newCounter } from "../src/link/channel.ts";
import { StatementWatch } from "../src/supervisor/statement-watch.ts";

const LIMIT_MS = 10_000;

async function startWatch({
  usesStandby = true,
  ticks = undefined as Int32Array | undefined,
} = {}) {
  const { longWork } = (await VirtualCluster.start()).leader.engine;
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  const warnings: string[] = [];
  const kills: string[] = [];
  const shared = { longWork: longWork.share(), localReads: newCounter(), liveness: newCounter() };
  const watch = new StatementWatch({
    kill: (line) => kills.push(line),
    warn: (line) => warnings.push(line),
  });
  const pulse = ticks && { pulse: { ticks, limitMs: 2000 } };
  // A real node always starts outside standby mode, so the second watch must replace the first.
  watch.start({ ...shared, statementHangMs: LIMIT_MS, usesStandby: false });
  watch.start({ ...shared, ...pulse, statementHangMs: LIMIT_MS, usesStandby });
  return { ...shared, longWork, kills, warnings };
}

async function wait(ms: number): Promise<void> {
  vi.advanceTimersByTime(ms);
  await vi.dynamicImportSettled();
}

test.each([{ kind: "read" }, { kind: "write", limitMs: LIMIT_MS }] as const)(
  "an endless $kind kills a standby-mode process once, and names the setting",
  async (work) => {
    const { longWork, liveness, kills, warnings } = await startWatch();
    longWork.begin(work);
    longWork.setName("endless");

    await wait(LIMIT_MS);
    expect([liveness[0], kills]).toEqual([200, []]);
    // The node needs this time to hand leadership over.
    await wait(2000);
    expect([liveness[0], kills]).toEqual([503, []]);
    await wait(1000);

    expect(warnings).toEqual([]);
    expect(kills).toEqual([expect.stringMatching(/"endless".*10000 ms.*`statementHangMs`/)]);
  },
);

test("an endless read on the application thread kills the process", async () => {
  const { localReads, kills } = await startWatch();
  localReads[0] = 1;

  await wait(LIMIT_MS);
  expect(kills).toEqual([]);
  await wait(200);

  expect(kills).toEqual([expect.stringContaining("`statementHangMs`")]);
});

test("the limit applies to each statement separately, and never to idle time", async () => {
  const { longWork, liveness, kills } = await startWatch();

  for (let count = 0; count < 3; count += 1) {
    longWork.begin({ kind: "read" });
    await wait(LIMIT_MS - 1000);
    longWork.end();
  }
  await wait(3 * LIMIT_MS);

  expect([liveness[0], kills]).toEqual([0, []]);
});

test("a write from a node with a higher limit can use all of it", async () => {
  const { longWork, kills } = await startWatch();
  longWork.begin({ kind: "write", limitMs: 3 * LIMIT_MS });

  await wait(3 * LIMIT_MS + 2000);
  expect(kills).toEqual([]);
  await wait(1000);

  expect(kills).toHaveLength(1);
});

test("without standby mode, an endless statement only fails the liveness probe", async () => {
  const { longWork, liveness, kills, warnings } = await startWatch({ usesStandby: false });
  longWork.begin({ kind: "read" });

  await wait(2 * LIMIT_MS);

  expect([liveness[0], kills]).toEqual([503, []]);
  expect(warnings).toEqual([expect.stringContaining("/livez will fail")]);
});

test("an active node that's stuck outside SQL is killed, but a busy one isn't", async () => {
  const ticks = newCounter();
  const { longWork, kills } = await startWatch({ ticks });
  longWork.begin({ kind: "read" });
  await wait(LIMIT_MS / 2);
  longWork.end();
  await wait(1800);
  ticks[0] = 1;
  await wait(2200);
  expect(kills).toEqual([]);

  await wait(1000);

  expect(kills).toEqual([expect.stringMatching(/outside SQL .* 2000 ms.*_HANG_MS.*disk/)]);
});
