// The workload for locks and leadership. Every instance competes through the real API, and acts on
// a shared resource until its signal aborts.
//
// Two holders must never act under the same token. No holder may act under a token that is lower
// than the token of an earlier action.

import { checkHistory, type HistoryEvent, lock as lockModel } from "@quorate/linearizability";
import { type NodeContext, simulateApplication } from "@quorate/simulator";
import { type Lock, locks } from "../../src/index.ts";
import { definition } from "../../src/state/definition.ts";
import { Witness } from "./witness.ts";

export type Member = NodeContext<{ readonly locks: typeof definition }>;
type Holder = Member & { readonly witness: Witness };

/** Replaces the state of the package, to plant a mistake. */
export type Variant = {
  readonly state?: typeof definition;
};

const network = { loss: 0.01, duplicate: 0.02, delay: 0.02, isolate: 4, partition: 2, oneWay: 1 };
// The speeds of two clocks differ by a factor of up to 1.05², which is just within the default of
// `maxClockDrift`.
const faults = {
  ...network,
  pause: 8,
  suspend: 4,
  clockDrift: 0.05,
  clockJump: 6,
  crash: 2,
  crashMidTurn: 1,
  crashAll: 0.3,
  wipe: 2,
  diskError: 1,
  applyError: 1,
  transfer: 4,
};

/**
 * Simulates `stretch` minutes. All timeouts and faults are `stretch` times longer too. Rejects if a
 * property is violated.
 */
export async function simulateHolders(
  { seed, stretch }: { seed: number; stretch: number },
  variant: Variant = {},
) {
  const { state = definition } = variant;
  const resource = new Resource((seed % 2 === 0 ? 600 : 1500) * stretch);
  const result = await simulateApplication({
    seed,
    stretch,
    faults,
    nodes: seed % 7 === 0 ? 5 : 3,
    durationMs: 60_000 * stretch,
    recoveryMs: 10_000 * stretch,
    raft: { heartbeatMs: 50 * stretch, electionTimeoutMs: [150 * stretch, 300 * stretch] },
    snapshots: { everyEntries: 100, retainEntries: 10 },
    state: { locks: state },
    main: (member) =>
      compete({ ...member, witness: new Witness(member, resource.ttlMs) }, resource),
  });
  const { verdict } = checkHistory(resource.history, lockModel({ expires: true }));
  if (verdict !== "linearizable") {
    throw new Error(`seed ${seed}, stretch ${stretch}: the history is ${verdict}`);
  }
  return { ...result, counts: resource.counts };
}

function compete(member: Holder, resource: Resource): Promise<unknown> {
  const { node, witness, random, sleep } = member;
  const { ttlMs } = resource;
  const api = locks(node, { clock: witness.clock });
  const lead = async () => {
    for await (const lock of api.lead("leader", { ttlMs })) await resource.use(member, lock, 100);
  };
  const work = async () => {
    for (let round = 0; ; round += 1) {
      await sleep(random() * 8 * ttlMs);
      if (random() < 0.1) await api.revoke(random() < 0.5 ? "leader" : "work").catch(() => {});
      const holder = `${node.id} at ${member.trueMs()}, round ${round}`;
      const acquired = resource.invoke("acquire", holder);
      const lock = await (random() < 0.5
        ? api.acquire("work", { ttlMs })
        : api.tryAcquire("work", { ttlMs }).catch(() => undefined));
      acquired(lock?.token);
      if (lock === undefined) continue;
      await resource.use(member, lock, random() * 15, async () => {
        // The check is sent even if the lock was lost, like work that is still in progress.
        const checked = resource.invoke("check", holder);
        const acceptedToken = await node.call.locks.check({ name: "work", token: lock.token }).then(
          () => lock.token,
          () => undefined,
        );
        checked(acceptedToken);
      });
    }
  };
  return Promise.all([lead(), work()]);
}

/**
 * Returns true if the holder's process can notice an expiry. Otherwise its signal may abort too
 * late.
 */
function canSeeExpiry({ isRunning, witness }: Holder): boolean {
  return isRunning() && !witness.hasMissedTime();
}

/** Receives the actions of all holders, and checks them. */
class Resource {
  readonly ttlMs: number;
  readonly history: HistoryEvent[] = [];
  readonly counts = { grants: 0, actions: 0, lost: 0 };
  readonly #latest = new Map<string, { readonly member: Holder; readonly lock: Lock }>();

  constructor(ttlMs: number) {
    this.ttlMs = ttlMs;
  }

  async use(
    member: Holder,
    lock: Lock,
    steps: number,
    beforeRelease?: () => Promise<void>,
  ): Promise<void> {
    this.counts.grants += 1;
    for (let step = 0; step < steps && !lock.signal.aborted; step += 1) {
      if (canSeeExpiry(member)) this.#act(member, lock);
      await member.sleep(this.ttlMs / 10);
    }
    if (lock.signal.aborted) this.counts.lost += 1;
    await beforeRelease?.();
    await lock.release();
  }

  /** Records a call, and returns the function that records its end. */
  invoke(f: string, holder: string): (token: number | undefined) => void {
    const process = this.history.length;
    this.history.push({ process, f, type: "invoke", value: holder });
    return (token) =>
      void this.history.push({
        process,
        f,
        type: token === undefined ? "fail" : "ok",
        value: token ?? null,
      });
  }

  #act(member: Holder, lock: Lock): void {
    this.counts.actions += 1;
    const before = this.#latest.get(lock.name);
    this.#latest.set(lock.name, { member, lock });
    if (before === undefined || before.lock === lock) return;
    const details =
      `${member.node.id} acts on "${lock.name}" under ${lock.token}, ` +
      `after ${before.member.node.id} under ${before.lock.token}`;
    if (lock.token <= before.lock.token) member.report("growing tokens", details);
    if (canSeeExpiry(before.member) && !before.lock.signal.aborted) {
      member.report("one holder", `${details}, whose signal is not aborted`);
    }
  }
}
