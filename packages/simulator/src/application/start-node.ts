// Starts the node for one application process, using the real `startNode` with simulated adapters.

import type { Clock } from "@quorate/contracts";
import { startNode, type StateNode } from "@quorate/node";
import type { RaftSetup } from "@quorate/node/internal";
import { type NodeEvent, RaftNode, type RaftNodeOptions } from "@quorate/raft";
import { withSnapshots } from "@quorate/raft/internal";
import type { Call, State } from "@quorate/state";
import { resolveLimits } from "@quorate/state/internal";
import type { Host } from "../builds/build.ts";
import type { Machine } from "../cluster/machine.ts";
import type { SeededRandom } from "../world/random.ts";
import type { BatchChecker } from "./batch-checker.ts";
import type { FaultInjector } from "./faults.ts";
import type { AnyApplication } from "./options.ts";
import { ProposalChannel } from "./proposal-channel.ts";
import { withSeededGlobals } from "./seeded-globals.ts";

const TIMER_STEP_MS = 40;
const MAX_COMMAND_MS = 20;

export type ApplicationNodeParts = {
  readonly options: AnyApplication;
  readonly machine: Machine;
  readonly ports: RaftNodeOptions<unknown, unknown, unknown>;
  readonly host: Host;
  readonly random: SeededRandom;
  readonly faults: FaultInjector;
  readonly batches: BatchChecker;
  readonly isClosed: () => boolean;
};

export function startApplicationNode(
  state: State,
  parts: ApplicationNodeParts,
): Promise<StateNode<State>> {
  const { options, ports, host, random, faults } = parts;
  const { process, clock, report } = host;
  const store = ports.snapshots?.store;
  const wallClock = () => clock.wallTime();
  return startNode({
    cluster: ports.cluster,
    id: ports.id,
    members: {},
    state,
    storage: ports.storage,
    transport: ports.transport,
    ...(store !== undefined && { snapshots: { store } }),
    stateLimits: resolveLimits(options.stateLimits),
    clock: {
      ...coarseClock(parts),
      // The checkers inspect a node after every turn of its Raft loop. Return false to tell the
      // process that this work wasn't a Raft turn.
      defer: (work) =>
        process.postTurn(() => {
          work();
          return false;
        }),
    },
    wallClock,
    random: random.next,
    onEvent: (event) => onEvent(event, parts),
    onCommandFailed:
      options.onCommandFailed ??
      (({ path, error }) => report("commands", `command \`${path}\` threw ${String(error)}`)),
    host: {
      startRaft: (setup) => startRaft(setup, parts),
      around: withSeededGlobals({ wallTime: wallClock, random: random.fork().next }),
      timeLimit: (run, kind) => {
        const result = run();
        if (kind === "query") return result;
        return faults.strikes("timedOutCommand", random) ? undefined : result;
      },
    },
  });
}

async function startRaft({ machine: state, ...setup }: RaftSetup, parts: ApplicationNodeParts) {
  const { options, machine, ports, host, batches } = parts;
  const { process } = host;
  const checked = host.watch<Call, unknown, undefined>({
    zeroCopy: true,
    apply: (entries) =>
      process.isAlive ? batches.apply({ machine, state }, entries) : state.apply(entries),
    query: state.query.bind(state),
    snapshot: () => state.snapshot(),
    restore: (chunks, last) => state.restore(chunks, last),
  });
  // Match `startNode` by passing a durable state machine, which doesn't get an initial snapshot or
  // a state comparison.
  const { store, ...tuning } = ports.snapshots ?? {};
  const clock = coarseClock(parts);
  const raft = await RaftNode.start<Call, unknown, undefined>({
    ...setup,
    ...ports,
    limits: { ...ports.limits, ...options.limits },
    clock,
    stateMachine: withSnapshots(checked, { store, clock }),
    snapshots: tuning,
    onEvent: (event) => setup.onEvent?.(event),
  });
  slowDownCommands(state, parts);
  const channel = new ProposalChannel({ ...parts, process });
  const propose = raft.propose.bind(raft);
  raft.propose = (data, bounds) => channel.send(() => propose(data, bounds));
  return raft;
}

/**
 * Makes some commands take time. If they were all instantaneous, a deadline, abort or close could
 * never land between two commands.
 */
function slowDownCommands({ tables }: RaftSetup["machine"], parts: ApplicationNodeParts): void {
  const { faults, random, host } = parts;
  const run = tables.run.bind(tables);
  tables.run = (body, context) => {
    const isSlow = faults.strikes("slowCommand", random);
    if (isSlow) host.process.compute(random.between(0, MAX_COMMAND_MS));
    return run(body, context);
  };
}

function onEvent(event: NodeEvent, { ports, host }: ApplicationNodeParts): void {
  if (event.type === "condition" && event.code === "QUORATE_STATE_DIVERGED") {
    host.report("equal replicas", `node "${ports.id}" reported ${event.code}: ${event.detail}`);
  }
  ports.onEvent?.(event);
}

/**
 * Returns a clock whose minimum timer delay grows with `stretch`. Otherwise a node's fixed-interval
 * timers, such as retries, would account for most of the events in a stretched run.
 */
function coarseClock({ options, host }: ApplicationNodeParts): Clock {
  const { clock } = host;
  const minDelayMs = TIMER_STEP_MS * ((options.stretch ?? 1) - 1);
  return {
    now: () => clock.now(),
    wallTime: () => clock.wallTime(),
    schedule: (atMs, work) => clock.schedule(Math.max(atMs, clock.now() + minDelayMs), work),
    defer: (work) => clock.defer(work),
  };
}
