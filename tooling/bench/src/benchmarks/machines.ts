// Real cores on separate machines, in virtual time. Network and disks take time and processors take none, so the results are upper
// bounds. They are the same on every computer.
import { msgpackCodec } from "@quorate/codec-msgpack";
import { Raft, type Ready } from "@quorate/core";
import type { Benchmark, Sample } from "../benchmark.ts";

const STEP_MS = 0.05;
const SYNC_MS = 1;
/** 1 Gbit/s for all that a machine sends. */
const BYTES_PER_MS = 125_000;
const IN_FLIGHT = 256;
const WRITES = 40 * IN_FLIGHT;
/** The entry of a `registers.set` with a value of 128 bytes. */
const data = new Uint8Array(175);
const codec = msgpackCodec();

export const machineBenchmarks: readonly Benchmark[] = Object.entries({ near: 0.5, far: 30 }).flatMap(
  ([name, roundTripMs]) =>
    [3, 5, 7].map((nodes) => ({
      name: `machines-${name}-${nodes}`,
      unit: "writes/s",
      open: () => ({ sample: () => new Machines(nodes, roundTripMs).run() }),
    })),
);

type Machine = { readonly core: Raft; sendsUntilMs: number; sentBytes: number };

class Machines {
  readonly #all: readonly Machine[];
  readonly #roundTripMs: number;
  /** Events by their step. */
  readonly #due = new Map<number, (() => void)[]>();
  #nowMs = 0;

  constructor(nodes: number, roundTripMs: number) {
    const configuration = { voters: Array.from({ length: nodes }, (_, at) => `${at}`), learners: [] };
    this.#all = configuration.voters.map((id) => ({
      core: new Raft({ id, configuration, random: () => Number(id) / nodes }),
      sendsUntilMs: 0,
      sentBytes: 0,
    }));
    this.#roundTripMs = roundTripMs;
  }

  /** The callers are in the process of the leader. */
  run(): Sample {
    let [proposed, committed, startMs] = [0, 0, 0];
    for (let step = 0; this.#nowMs < 10_000; step += 1) {
      this.#nowMs = step * STEP_MS;
      for (const event of this.#due.get(step) ?? []) event();
      for (const machine of this.#all) {
        const { core, sentBytes } = machine;
        if (step === 0 || this.#nowMs >= core.nextDeadline()) core.tick(this.#nowMs);
        const ready = core.ready();
        this.#perform(machine, ready);
        if (!core.isLeader || ready.committed.length === 0) continue;
        startMs ||= this.#nowMs;
        committed += ready.committed.filter(({ kind }) => kind === "command").length;
        if (committed === WRITES)
          return {
            value: (1000 * WRITES) / (this.#nowMs - startMs),
            details: { sent: [sentBytes / WRITES, "bytes/write"] },
          };
        for (; proposed < Math.min(WRITES, committed + IN_FLIGHT); proposed += 1) core.propose(data);
      }
    }
    throw new Error(`only ${committed} of ${WRITES} writes were committed`);
  }

  #perform(machine: Machine, { write, messages, committed }: Ready): void {
    if (write !== undefined) this.#at(this.#nowMs + SYNC_MS, () => machine.core.persisted(write.sequence));
    for (const message of messages) {
      const { length } = codec.encode({ clusterId: "bench", groupId: 0, incarnation: "1", message });
      machine.sentBytes += length;
      machine.sendsUntilMs = Math.max(machine.sendsUntilMs, this.#nowMs) + length / BYTES_PER_MS;
      this.#at(machine.sendsUntilMs + this.#roundTripMs / 2, () =>
        this.#all[Number(message.to)]?.core.step(message, this.#nowMs),
      );
    }
    const last = committed.at(-1);
    if (last !== undefined) machine.core.applied(last.index);
  }

  #at(timeMs: number, event: () => void): void {
    const step = Math.round(timeMs / STEP_MS);
    this.#due.set(step, [...(this.#due.get(step) ?? []), event]);
  }
}
