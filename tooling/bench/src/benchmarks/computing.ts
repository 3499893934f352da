// The parts that need only a processor: the core, the service's state and the simulator.
import assert from "node:assert";
import { type Message, Raft } from "@quorate/core";
import { serviceState } from "@quorate/counter";
import { registers, simulate } from "@quorate/simulator";
import { localState } from "@quorate/state";
import { closedLoop, repeating } from "../load.ts";
import type { Benchmark, Sampler } from "../measure.ts";

const BATCH = 100;

/** How fast three cores agree when disk and network cost nothing: the upper bound that the algorithm itself sets. */
export const coreBenchmarks: readonly Benchmark[] = [
  { name: "core-commit-1", unit: "proposals/s", open: () => commits(1) },
  {
    name: "core-commit-64",
    unit: "proposals/s",
    comparedTo: "core-commit-1",
    open: () => commits(64),
  },
];

/** The cost per command: with few keys, and with so many that each command misses the processor's caches. */
export const stateBenchmarks: readonly Benchmark[] = [1000, 1_000_000].map((keys) => {
  return { name: `local-state-${keys}`, unit: "commands/s", open: () => increments(keys) };
});

export const simulatorBenchmark: Benchmark = {
  name: "simulate",
  unit: "x real time/core",
  open: () => simulations,
};

/** Proposals are handed over `batch` at a time and committed before the next ones. */
function commits(batch: number): Sampler {
  const configuration = { voters: ["n1", "n2", "n3"], learners: [] };
  const cores = new Map(
    configuration.voters.map((id, at) => [
      id,
      new Raft({ id, configuration, random: () => at / 3 }),
    ]),
  );
  /** Delivers messages until no core sends another one. */
  const settle = (): void => {
    const sent = () => [...cores.values()].flatMap(perform);
    for (let waiting = sent(); waiting.length > 0; waiting = sent()) {
      for (const message of waiting) cores.get(message.to)?.step(message, 0);
    }
  };
  const leader = cores.get("n1") ?? assert.fail();
  for (const core of cores.values()) core.tick(0);
  leader.campaign();
  settle();
  assert(leader.isLeader, `no leader: ${leader.explain()}`);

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

/** Completes the writes and commits of a core at once, and returns the messages that it sends. */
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

/** Increments of random counters, in batches. Includes encoding the calls and their results. */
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

/** Five nodes, busy clients, all faults at once. Measured in CPU time, because a run needs one core and nothing else. */
async function simulations(sampleMs: number): Promise<number> {
  const options = { nodes: 5, faults: "all", durationMs: 20_000, thinkMs: 50 } as const;
  const before = process.cpuUsage();
  let [simulatedMs, spentMs] = [0, 0];
  while (spentMs < sampleMs) {
    // Seeds differ a lot, so every sample consists of whole rounds of the same ones.
    for (const seed of [1, 2, 3, 4])
      simulatedMs += (await simulate({ seed, ...options, ...registers() })).simulatedMs;
    const { user, system } = process.cpuUsage(before);
    spentMs = (user + system) / 1000;
  }
  return simulatedMs / spentMs;
}
