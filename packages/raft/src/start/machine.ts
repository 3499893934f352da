// Turns the option `stateMachine` into the machine that a node drives. Unless the user's machine
// has `zeroCopy`, a guard stands between the two.

import {
  type DurableStateMachine,
  QuorateError,
  type StateMachine,
  systemClock,
} from "@quorate/contracts";
import { guardCalls, guardMachine, type TakeResult } from "@quorate/contracts/internal";
import { isDurable } from "../loop/arguments.ts";
import { restoreOwnSnapshot } from "../snapshots/first-snapshot.ts";
import { withSnapshots } from "../snapshots/with-snapshots.ts";
import type { AnyNodeOptions, RaftNodeOptions } from "./options.ts";

/** Throws `QUORATE_OPTIONS_INVALID` if another node has already changed the machine. */
export function durableMachineOf<Q, A, R>(
  options: RaftNodeOptions<Q, A, R>,
  takeResult: TakeResult,
): DurableStateMachine<Q, A, R> {
  const { stateMachine: machine, snapshots, clock = systemClock } = options;
  if (!isDurable(machine)) {
    return withSnapshots(claimStateMachine(machine, takeResult), {
      store: snapshots?.store,
      clock,
    });
  }
  if (machine.zeroCopy === true) return machine;
  return {
    ...guardCalls(machine, takeResult),
    snapshots: machine.snapshots,
    persist: (position) => machine.persist(position),
    install: (snapshot) => machine.install(snapshot),
  };
}

/**
 * Prepares the machine of a node that has found no snapshot. That leaves the machine free for
 * another node, so a start that fails later, such as at a busy port, can be retried with it.
 * Returns the duration of `snapshot` in ms, or undefined if the machine needs no such start.
 */
export async function restoreInitialState(options: AnyNodeOptions): Promise<number | undefined> {
  const { stateMachine: machine, snapshots, clock = systemClock } = options;
  if (isDurable(machine) || snapshots?.store === undefined) return undefined;
  if (owners.has(machine)) throw usedByOtherNode();
  return await restoreOwnSnapshot(guardMachine(machine), clock);
}

/** Marks the node that has changed each machine. */
const owners = new WeakMap<object, symbol>();

/**
 * In a machine that two nodes share, each command would take effect twice. No comparison could
 * show that. The same happens if a node without snapshots restarts with its old machine.
 */
function claimStateMachine<Q, A, R>(
  machine: StateMachine<Q, A, R>,
  takeResult: TakeResult,
): StateMachine<Q, A, R> {
  if (owners.has(machine)) throw usedByOtherNode();
  const guarded = guardMachine(machine, takeResult);
  const owner = Symbol();
  const claim = (): void => {
    if (!owners.has(machine)) owners.set(machine, owner);
    if (owners.get(machine) !== owner) throw usedByOtherNode();
  };
  return {
    apply(commands) {
      claim();
      return guarded.apply(commands);
    },
    query: (query) => guarded.query(query),
    snapshot: () => guarded.snapshot(),
    restore(chunks, last) {
      claim();
      return guarded.restore(chunks, last);
    },
  };
}

function usedByOtherNode(): QuorateError {
  return new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: "another node has already called apply or restore of this stateMachine",
    hint: "create a new, empty state machine for each call of RaftNode.start",
    details: { option: "stateMachine" },
  });
}
