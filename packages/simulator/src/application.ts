// `simulateApplication`: runs a program in every process of a simulated cluster, on a real `startNode`. The program crashes, pauses
// and restarts with its node.

import type { Clock, Random } from "@quorate/contracts";
import { check, shape } from "@quorate/contracts/adapter-kit";
import {
  asStreaming,
  RaftNode,
  type RaftNodeOptions,
  startNode,
  type StateNode,
  withSnapshots,
} from "@quorate/node";
import { ReplicatedState, type State } from "@quorate/state";
import type { Build, Host } from "./builds/build.ts";
import type { SimulationOptions } from "./options.ts";
import { EPOCH_MS } from "./ports/clock.ts";
import type { SimulationResult } from "./run.ts";
import { simulate } from "./simulate.ts";

const TIMER_STEP_MS = 40;

/** One process of a simulated application. */
export type Instance<S extends State> = {
  readonly node: StateNode<S>;
  /** The only time and chance that the program may use. */
  readonly clock: Clock;
  readonly random: Random;
  /** Waits for a time on the clock of the process. */
  readonly sleep: (ms: number) => Promise<void>;
  /** For checks: false while the process is paused, and after its crash. Effects of such a process do not count. */
  readonly isRunning: () => boolean;
  /** For checks: the true time since the start of the run, in ms. */
  readonly trueMs: () => number;
  /** Ends the run with a `SimulationFailure`. */
  readonly report: (property: string, message: string) => void;
};

/** The options of `simulate`, with a state and a program instead of a state machine and clients. */
export type ApplicationOptions<S extends State> = Omit<
  SimulationOptions<never, unknown, unknown>,
  "stateMachine" | "workload" | "builds" | "clients" | "thinkMs" | "shrinkRuns" | "playgroundUrl"
> & {
  readonly state: S;
  /** Called at every start of a process. The run fails if it rejects while its node runs. */
  readonly main: (instance: Instance<S>) => Promise<unknown>;
  /** Keeps all wall clocks within this many ms of each other. Default: they differ by minutes, and drift. */
  readonly wallClockErrorMs?: number;
};

/** Runs an application under faults and checks all properties of `simulate`. Rejects like it, but does not shrink a failed run. */
export async function simulateApplication<S extends State>(
  options: ApplicationOptions<S>,
): Promise<SimulationResult> {
  check(shape.object({ main: shape.callback }), {
    name: "",
    value: options,
    hint: "pass { seed, state, main }",
  });
  const { state, main: _main, wallClockErrorMs: _error, ...settings } = options;
  const build: Build = {
    name: "application",
    start: (ports, host) => startInstance(options, ports, host),
  };
  return simulate({
    // The checks of a program usually assume that its data lasts.
    mayLoseCluster: false,
    ...settings,
    builds: [build],
    stateMachine: () => new ReplicatedState(state),
    clients: 0,
    workload: () => ({ f: "none", command: new Uint8Array() }),
    shrinkRuns: 0,
  });
}

async function startInstance<S extends State, Query, Answer, Result>(
  { state, main, wallClockErrorMs, stretch = 1 }: ApplicationOptions<S>,
  ports: RaftNodeOptions<Query, Answer, Result>,
  { world, process, clock, random, watch, report }: Host,
): Promise<RaftNode<Query, Answer, Result>> {
  world.settleAfterEveryEvent();
  if (wallClockErrorMs !== undefined) {
    const originMs = EPOCH_MS + random() * wallClockErrorMs;
    clock.wallTime = () => originMs + world.nowMs;
  }
  // The fixed intervals of a node, such as those of its retries, would make up most of a stretched run. Its timers are late instead.
  const coarse: Clock = {
    now: () => clock.now(),
    wallTime: () => clock.wallTime(),
    schedule: (atMs, work) =>
      clock.schedule(Math.max(atMs, clock.now() + TIMER_STEP_MS * (stretch - 1)), work),
    defer: (work) => clock.defer(work),
  };
  const { durableStateMachine, snapshots: tuning, ...otherPorts } = ports;
  const store = durableStateMachine?.snapshots;
  const node = await startNode({
    ...otherPorts,
    ...(store !== undefined && { snapshots: { ...tuning, store } }),
    cluster: ports.clusterName,
    id: ports.nodeId,
    members: {},
    // The checkers take deferred work for a turn of the Raft node. That of a watch runs between two turns.
    clock: { ...coarse, defer: (work) => void process.post(0, work) },
    state,
    wallClock: () => clock.wallTime(),
    onCommandFailed: ({ path, error }) => report("commands", `${path} threw ${String(error)}`),
    startRaft: ({ stateMachine, snapshots: _withStore, ...own }) =>
      RaftNode.start({
        ...own,
        ...ports,
        clock: coarse,
        transport: own.transport,
        stateMachine: undefined,
        durableStateMachine:
          stateMachine && withSnapshots(watch(asStreaming(stateMachine)), { store, clock }),
        onEvent: (event) => own.onEvent?.(event),
      }),
  });
  // The checkers identify a proposal by its array, and a node proposes the same array again when it repeats a call.
  const propose = node.raft.propose.bind(node.raft);
  node.raft.propose = (data, bounds) => propose(data.slice(), bounds);
  const sleep = (ms: number) =>
    new Promise<void>((resolve) => void clock.schedule(clock.now() + ms, resolve));
  const isRunning = () => process.isAlive && !process.isPaused;
  main({ node, clock, random, sleep, isRunning, trueMs: () => world.nowMs, report }).catch(
    (error: unknown) => {
      if (process.isAlive && !node.signal.aborted)
        report("application", `${node.id} threw ${String(error)}`);
    },
  );
  return node.raft as unknown as RaftNode<Query, Answer, Result>; // the run has no other state machine
}
