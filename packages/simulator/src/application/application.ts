// Runs the user's application in each process of a simulated cluster. The application crashes,
// pauses and restarts along with its process.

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

/** A single invocation of the application's `main` function. */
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
  /** Aborted to tell every running `main` function to return. */
  readonly ending: AbortController = new AbortController();
  /**
   * Set at the end of the run. Calls no longer commit after that, so errors from `main` are
   * ignored.
   */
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

  /** Returns undefined if the host is down or its node is still starting. */
  programOf({ running }: Machine): Program | undefined {
    return running && this.#programs.get(running.process);
  }

  /** Starts the process's node, then calls `main`. Returns the underlying Raft node. */
  async start(
    { state, release }: { readonly state: State; readonly release: number },
    ports: RaftNodeOptions<unknown, unknown, unknown>,
    host: Host,
  ): Promise<NodeContext<State>["node"]["raft"]> {
    const { options, faults } = this;
    const { world, process, clock, report } = host;
    const machine = this.cluster.machines.find(({ id }) => id === ports.id);
    if (machine === undefined) {
      throw new RangeError(`host "${ports.id}" isn't part of the simulated cluster`);
    }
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
      if (!isExpected) {
        report("application", `\`main\` on node "${node.id}" threw ${String(error)}`);
      }
    }
    program.hasReturned = true;
  }

  /**
   * Gives each process its own abort signal, so that listeners registered by a crashed process
   * never run.
   */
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
