// CPU-only benchmarks for the Raft core, the counter service's state machine and the simulator.
import assert from "node:assert";
import { type Message, Raft } from "@quorate/core";
import { serviceState } from "@quorate/counter";
import { registers, simulate } from "@quorate/simulator";
import { localState } from "@quorate/state";
import { closedLoop, repeating } from "../load.ts";
import type { Benchmark, Sampler } from "../measure.ts";

const BATCH = 100;

/**
 * Measures the commit throughput of three Raft cores with no disk or network overhead, which is an
 * upper bound for any real cluster.
 */
export const coreBenchmarks: readonly Benchmark[] = [
  { name: "core-commit-1", unit: "proposals/s", open: () => commits(1) },
  {
    name: "core-commit-64",
    unit: "proposals/s",
    comparedTo: "core-commit-1",
    open: () => commits(64),
  },
];

/**
 * Measures command throughput with a small key space, and with one so large that every command
 * misses the CPU caches.
 */
export const stateBenchmarks: readonly Benchmark[] = [1000, 1_000_000].map((keys) => {
  return { name: `local-state-${keys}`, unit: "commands/s", open: () => increments(keys) };
});

export const simulatorBenchmark: Benchmark = {
  name: "simulate",
  unit: "x real time/core",
  open: () => simulations,
};

/**
 * Proposes `batch` commands at a time, waiting for each batch to commit before proposing the next.
 */
function commits(batch: number): Sampler {
  const configuration = { voters: ["n1", "n2", "n3"], learners: [] };
  const cores = new Map(
    configuration.voters.map((id, at) => [
      id,
      new Raft({ id, configuration, random: () => at / 3 }),
    ]),
  );
  /** Delivers messages until none of the Raft cores has anything left to send. */
  const settle = (): void => {
    let inFlight = [...cores.values()].flatMap(perform);
    while (inFlight.length > 0) {
      for (const message of inFlight) cores.get(message.to)?.step(message, 0);
      inFlight = [...cores.values()].flatMap(perform);
    }
  };
  const leader = cores.get("n1") ?? assert.fail();
  for (const core of cores.values()) core.tick(0);
  leader.campaign();
  settle();
  assert(leader.isLeader, `no leader was elected: ${leader.explain()}`);

  const data = new Uint8Array(128);
  const sampler = repeating(batch, () => {
    for (let count = 0; count < batch; count += 1) leader.propose(data);
    settle();
  });
  return (sampleMs) => {
    const before = leader.status().commitIndex;
    const rate = sampler(sampleMs);
    assert(leader.status().commitIndex > before, "nothing was committed");
    return rate;
  };
}

/**
 * Drains a Raft core's pending work, immediately marking its writes as persisted and its committed
 * entries as applied. Returns the core's outgoing messages.
 */
function perform(core: Raft): readonly Message[] {
  const messages: Message[] = [];
  for (;;) {
    const ready = core.ready();
    messages.push(...ready.messages);
    if (ready.write !== undefined) core.persisted(ready.write.sequence);
    const last = ready.committed.at(-1);
    if (last !== undefined) core.applied(last.index);
    if (ready.write === undefined && last === undefined) return messages;
  }
}

/**
 * Increments random counters in batches. The timing includes encoding the calls and their results.
 */
async function increments(keys: number): Promise<Sampler> {
  const { batch } = localState(serviceState);
  const increment = async (keyAt: (position: number) => number): Promise<void> => {
    const names = Array.from({ length: BATCH }, (_, position) => `counter-${keyAt(position)}`);
    const results = await batch(({ counters }) =>
      names.map((name) => counters.add({ name, by: 1 })),
    );
    for (const result of results) if (result.status === "rejected") throw result.reason;
  };
  for (let first = 0; first < keys; first += BATCH) await increment((position) => first + position);
  const anyKey = () => Math.floor(Math.random() * keys);
  return async (sampleMs) => {
    const { perSecond } = await closedLoop(() => increment(anyKey), 1, sampleMs);
    return BATCH * perSecond;
  };
}

/**
 * Simulates a five-node cluster with busy clients and every type of fault. Returns the ratio of
 * simulated time to CPU time, which, unlike wall-clock time, isn't affected by other load on the
 * host.
 */
async function simulations(sampleMs: number): Promise<number> {
  const options = { nodes: 5, faults: "all", durationMs: 20_000, thinkMs: 50 } as const;
  const before = process.cpuUsage();
  let simulatedMs = 0;
  let spentMs = 0;
  while (spentMs < sampleMs) {
    // Some seeds are much more expensive than others, so always run the full set to keep samples
    // comparable.
    for (const seed of [1, 2, 3, 4]) {
      const result = await simulate({ seed, ...options, ...registers() });
      simulatedMs += result.simulatedMs;
    }
    const { user, system } = process.cpuUsage(before);
    spentMs = (user + system) / 1000;
  }
  return simulatedMs / spentMs;
}
