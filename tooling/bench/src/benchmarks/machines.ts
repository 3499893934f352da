// Runs real Raft cores in virtual time, as though each were on its own host. Network and disk
// latency are simulated but CPU time is free, so the results are upper bounds and don't depend on
// the computer running the benchmark.
import { msgpackCodec } from "@quorate/codec-msgpack";
import { Raft, type Ready } from "@quorate/core";
import type { Benchmark, Sample } from "../measure.ts";

const STEP_MS = 0.05;
const SYNC_MS = 1;
/** Each host has 1 Gbit/s of outbound bandwidth, shared between all of its peers. */
const BYTES_PER_MS = 125_000;
const IN_FLIGHT = 256;
const WRITES = 40 * IN_FLIGHT;
/** Sized to match the log entry for a `registers.set` call with a 128-byte value. */
const data = new Uint8Array(175);
const codec = msgpackCodec();

const roundTripsMs = { near: 0.5, far: 30 };

export const machineBenchmarks: readonly Benchmark[] = Object.entries(roundTripsMs).flatMap(
  ([name, roundTripMs]) =>
    [3, 5, 7].map((nodes) => ({
      name: `machines-${name}-${nodes}`,
      unit: "writes/s",
      open: () => () => run(nodes, roundTripMs),
    })),
);

/**
 * Commits `WRITES` writes. The callers run inside the leader's process, so there's no client
 * network latency.
 */
function run(nodes: number, roundTripMs: number): Sample {
  const configuration = { voters: Array.from({ length: nodes }, (_, at) => `${at}`), learners: [] };
  const machines = configuration.voters.map((id) => {
    return {
      core: new Raft({ id, configuration, random: () => Number(id) / nodes }),
      sendsUntilMs: 0,
      sentBytes: 0,
    };
  });
  const eventsByStep = new Map<number, (() => void)[]>();
  const schedule = (timeMs: number, event: () => void): void => {
    const step = Math.round(timeMs / STEP_MS);
    eventsByStep.set(step, [...(eventsByStep.get(step) ?? []), event]);
  };
  let nowMs = 0;
  let startMs = 0;
  let proposed = 0;
  let committed = 0;
  const perform = (machine: (typeof machines)[number], ready: Ready): void => {
    const { write, messages } = ready;
    if (write !== undefined) {
      schedule(nowMs + SYNC_MS, () => machine.core.persisted(write.sequence));
    }
    for (const message of messages) {
      const { length } = codec.encode({
        clusterName: "bench",
        incarnation: "1",
        message,
      });
      machine.sentBytes += length;
      machine.sendsUntilMs = Math.max(machine.sendsUntilMs, nowMs) + length / BYTES_PER_MS;
      schedule(machine.sendsUntilMs + roundTripMs / 2, () =>
        machines[Number(message.to)]?.core.step(message, nowMs),
      );
    }
    const last = ready.committed.at(-1);
    if (last !== undefined) machine.core.applied(last.index);
  };

  for (let step = 0; nowMs < 10_000; step += 1) {
    nowMs = step * STEP_MS;
    for (const event of eventsByStep.get(step) ?? []) event();
    for (const machine of machines) {
      const { core, sentBytes } = machine;
      if (step === 0 || nowMs >= core.nextDeadline()) core.tick(nowMs);
      const ready = core.ready();
      perform(machine, ready);
      if (!core.isLeader || ready.committed.length === 0) continue;
      startMs ||= nowMs;
      committed += ready.committed.filter(({ kind }) => kind === "command").length;
      if (committed === WRITES) {
        return {
          value: (1000 * WRITES) / (nowMs - startMs),
          details: { sent: [sentBytes / WRITES, "bytes/write"] },
        };
      }
      for (; proposed < Math.min(WRITES, committed + IN_FLIGHT); proposed += 1) core.propose(data);
    }
  }
  throw new Error(`only ${committed} of ${WRITES} writes were committed`);
}
