// Three members with locks under the fake timers of vitest, which also drive the schedulers under
// test.

import { type Clock, systemClock } from "@quorate/contracts";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { startNode } from "@quorate/node";
import { onTestFinished, vi } from "vitest";
import { locks } from "../../src/index.ts";
import { definition } from "../../src/state/definition.ts";

export const start = Date.UTC(2030, 0, 1);
export const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);

/** Lets time pass until the promise is settled. */
export async function settle<T>(promise: Promise<T>): Promise<T> {
  const settled = vi.fn<() => void>();
  promise.then(settled, settled);
  for (let turn = 0; settled.mock.calls.length === 0; turn += 1) {
    if (turn === 6000) throw new Error("not settled within a minute of virtual time");
    await pass(10);
  }
  return promise;
}

/** Starts the members. `a` leads. */
export async function startCluster(seed = 1) {
  vi.useFakeTimers({ now: start });
  onTestFinished(() => void vi.useRealTimers());
  const network = memoryNetwork();
  const members = { a: "a", b: "b", c: "c" };
  let chance = seed;
  const random = () => (chance = (chance * 48_271) % 2_147_483_647) / 2_147_483_647;
  const startMember = async (id: string) => {
    const ahead = { monotonicMs: 0, wallMs: 0 };
    const wallClock = () => Date.now() + ahead.wallMs;
    const clock: Clock = {
      ...systemClock,
      now: () => performance.now() + ahead.monotonicMs,
      wallTime: wallClock,
    };
    const storage = memoryLogStorage();
    const place = {
      id,
      members,
      storage,
      transport: network.transport(id),
      onEvent: () => {},
    };
    const node = await startNode({
      cluster: "test",
      state: { locks: definition },
      ...place,
      random,
      wallClock,
    });
    const isolate = () => {
      for (const other of Object.keys(members)) {
        network.cut({ from: id, to: other });
        network.cut({ from: other, to: id });
      }
    };
    return { node, locks: locks(node, { clock }), ahead, isolate, storage };
  };
  const all = await settle(Promise.all([startMember("a"), startMember("b"), startMember("c")]));
  await settle(Promise.all(all.map(({ node }) => node.ready())));
  const [a, b, c] = all;
  const leader = [b, c].find(({ node }) => node.raft.currentStatus().role === "leader");
  if (leader !== undefined) await settle(leader.node.raft.transferLeadership("a"));
  await pass(start + 2500 - Date.now());
  return { a, b, c, all, network, startMember };
}
