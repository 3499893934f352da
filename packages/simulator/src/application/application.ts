// Starts the user's program in each process of a simulated cluster. A program crashes, pauses and
// restarts together with its process.

import type { RaftNodeOptions } from "@quorate/raft";
import type { State } from "@quorate/state";
import type { Host } from "../builds/build.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import { EPOCH_MS } from "../ports/clock.ts";
import type { Process } from "../ports/process.ts";
import type { SeededRandom } from "../world/random.ts";
import { BatchChecker } from "./batch-checker.ts";
import { ClockJumps } from "./clock-jumps.ts";
import { type ApplicationFaults, FaultInjector } from "./faults.ts";
import type { AnyApplication, NodeContext } from "./options.ts";
import { startApplicationNode } from "./start-node.ts";

/** One call of `main`. */
export type Program = { readonly context: NodeContext<State>; hasReturned: boolean };

type ApplicationParts = {
  readonly cluster: Cluster;
  readonly faults: ApplicationFaults;
  readonly random: SeededRandom;
};

export class Application {
  readonly options: AnyApplication;
  readonly cluster: Cluster;
  readonly faults: FaultInjector;
  /** Aborted when the programs must return. */
  readonly ending: AbortController = new AbortController();
  /** True at the end of the run. No call commits afterwards, so programs may fail. */
  isClosed = false;
  readonly #random: SeededRandom;
  readonly #jumps: ClockJumps;
  readonly #batches: BatchChecker;
  readonly #programs = new WeakMap<Process, Program>();

  constructor(options: AnyApplication, { cluster, faults, random }: ApplicationParts) {
    this.options = options;
    this.cluster = cluster;
    this.faults = new FaultInjector(faults);
    this.#random = random;
    this.#jumps = new ClockJumps(cluster, this.faults, random.fork());
    this.#batches = new BatchChecker(cluster);
    cluster.world.settleAfterEveryEvent();
  }

  /** Returns undefined while the machine is down, or its node is starting. */
  programOf({ running }: Machine): Program | undefined {
    return running && this.#programs.get(running.process);
  }

  /** Starts the node of a process, and then its program. Returns the Raft node. */
  async start(
    { state, release }: { readonly state: State; readonly release: number },
    ports: RaftNodeOptions<unknown, unknown, unknown>,
    host: Host,
  ): Promise<NodeContext<State>["node"]["raft"]> {
    const { options, faults } = this;
    const { world, process, clock, report } = host;
    const machine = this.cluster.machines.find(({ id }) => id === ports.id);
    if (machine === undefined) throw new RangeError(`the cluster has no machine ${ports.id}`);
    const random = this.#random.fork();
    this.#setWallClock(machine, host);
    const parts = { options, machine, ports, host, random, faults, batches: this.#batches };
    const node = await startApplicationNode(state, { ...parts, isClosed: () => this.isClosed });
    const context: NodeContext<State> = {
      node,
      release,
      clock,
      random: random.fork().next,
      sleep: (ms) => new Promise((resolve) => void clock.schedule(clock.now() + ms, resolve)),
      signal: this.#signalOf(process),
      isRunning: () => process.isAlive && !process.isPaused,
      trueMs: () => world.nowMs,
      report,
    };
    const program = { context, hasReturned: false };
    this.#programs.set(process, program);
    void this.#run(program, process);
    return node.raft;
  }

  async #run(program: Program, process: Process): Promise<void> {
    const { node, signal, report } = program.context;
    try {
      await this.options.main(program.context);
    } catch (error) {
      const wasAborted = signal.aborted && isCausedBy(error, signal.reason);
      const isExpected = !process.isAlive || node.signal.aborted || this.isClosed || wasAborted;
      if (!isExpected) report("application", `${node.id} threw ${String(error)}`);
    }
    program.hasReturned = true;
  }

  /** Returns a signal of the process's own, because listeners of a crashed program must not run. */
  #signalOf(process: Process): AbortSignal {
    const { signal } = this.ending;
    if (signal.aborted) return signal;
    const own = new AbortController();
    signal.addEventListener("abort", () => process.post(0, () => own.abort(signal.reason)));
    return own.signal;
  }

  #setWallClock({ id }: Machine, { world, clock }: Host): void {
    const { wallClockErrorMs } = this.options;
    const originMs = EPOCH_MS + this.#random.next() * (wallClockErrorMs ?? 0);
    const steady =
      wallClockErrorMs === undefined ? clock.wallTime.bind(clock) : () => originMs + world.nowMs;
    clock.wallTime = () => steady() + this.#jumps.errorMs(id);
  }
}

function isCausedBy(error: unknown, reason: unknown): boolean {
  return error === reason || (error instanceof Error && isCausedBy(error.cause, reason));
}
