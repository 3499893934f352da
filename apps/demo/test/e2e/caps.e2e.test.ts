// Callers compete for capped counters over HTTP while the leader of a cluster of real processes is
// killed and paused. No cap may be exceeded, and each counter must equal the sum of its grants.
import { expect, test } from "vitest";
import { CapCallers, type Increment } from "./cap-callers.ts";
import { inParallel, startCluster, type TestCluster } from "./harness.ts";

const CALLERS = 64;
const faults = [kill, pause, kill, pause];
const REQUESTS_PER_FAULT = 400;
/** The requests during the faults take less than this from each counter, however fast they run. */
const CAP = 1000;

/** Each request is one increment, or several in an atomic batch. */
const requests: readonly (readonly Increment[])[] = [
  [{ name: "quota", by: 3, max: CAP }],
  [{ name: "stock", by: -3, min: 0 }],
  [{ name: "budget", by: 3, max: CAP, clamp: true }],
  // The second cap is reached first, so every refusal has to undo the first increment.
  [
    { name: "month", by: 3, max: 2 * CAP },
    { name: "minute", by: 3, max: CAP },
  ],
  // This counter keeps hitting both of its bounds, so there are refusals during the faults too.
  [{ name: "seats", by: 2, max: 5 }],
  [{ name: "seats", by: -2, min: 0 }],
];

test("64 callers never exceed a cap while the leader is killed and paused", async () => {
  const started = await startCluster();
  const { cluster, observer, client } = started;
  await client.call.counters.set({ name: "stock", value: CAP });
  const callers = new CapCallers(cluster.urls);
  const send = (each: number) => callers.send(requests[each % requests.length] ?? []);

  for (const fault of faults) {
    const leader = await observer.leader();
    await inParallel(REQUESTS_PER_FAULT, CALLERS, (each) =>
      each === REQUESTS_PER_FAULT / 2 ? fault(started, leader, callers) : send(each),
    );
  }
  const refusedDuringFaults = callers.refusedCounters();
  await inParallel(2 * REQUESTS_PER_FAULT, CALLERS, send);
  await callers.resendSome();

  expect(refusedDuringFaults).toEqual(["seats"]);
  expect(callers.refusedCounters()).toEqual(["minute", "quota", "seats", "stock"]);
  expect(callers.retries).toBeGreaterThan(0);
  expect(await callers.violations()).toEqual([]);
  const { entries } = await client.read.counters.list({});
  const counters = Object.fromEntries(entries);
  expect(counters).toEqual(callers.addGrantsTo({ stock: CAP }));
  expect(counters).toMatchObject({ quota: 999, stock: 1, budget: CAP, month: 999, minute: 999 });
});

type Leader = { readonly id: string; readonly term: number };

async function kill({ cluster, observer }: TestCluster, { id, term }: Leader): Promise<void> {
  await cluster.kill(id);
  await observer.leader(term);
  await cluster.start(id);
}

/** The old leader wakes up holding requests that its successor has already answered. */
async function pause(
  { cluster, observer }: TestCluster,
  { id, term }: Leader,
  callers: CapCallers,
): Promise<void> {
  cluster.pause(id);
  await observer.leader(term);
  await callers.pendingAnswers();
  cluster.resume(id);
}
