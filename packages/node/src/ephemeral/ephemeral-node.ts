// The node that `startNode` returns with the option `ephemeral`. Start reading here.
//
// An ephemeral node is an ordinary member with its stores in memory. If its cluster is lost, that
// member is replaced by an empty member. The user keeps the same node object, which forwards each
// use to the current member. Only waits and subscriptions need code to survive a replacement.
//
//   supervisor.ts   starts members, and decides when to replace one
//   forward.ts      the object that forwards each use
//   options.ts      the options that differ from those of a node with a disk

import { QuorateError, systemClock } from "@quorate/contracts";
import type { CallOptions, NodeEvent, NodeStatus } from "@quorate/raft";
import { Broadcast } from "@quorate/raft/internal";
import type { State } from "@quorate/state";
import type { Call, Watcher } from "@quorate/state/internal";
import type { StateNode } from "../state-node.ts";
import { forwardEachTo, forwardTo } from "./forward.ts";
import { checkEphemeralOptions, type EphemeralNodeOptions } from "./options.ts";
import { type StartMember, Supervisor } from "./supervisor.ts";

export async function startEphemeralNode<S extends State>(
  options: EphemeralNodeOptions<S>,
  startMember: StartMember<S>,
): Promise<StateNode<S>> {
  checkEphemeralOptions(options);
  const { clock = systemClock } = options;
  const supervisor = new Supervisor(options, startMember);
  await supervisor.start();
  const events = new Broadcast<NodeEvent>();
  const watchers = new Set<Watcher>();
  supervisor.onEvent = (event) => events.publish(event);
  supervisor.onReplaced = () => endWatches(watchers);
  // Close the stream a moment later, because the event `failed` follows the abort.
  supervisor.signal.addEventListener("abort", () => queueMicrotask(() => events.close()));
  return forwardTo(() => supervisor.node, {
    call: forwardEachTo(() => supervisor.node.call),
    read: forwardEachTo(() => supervisor.node.read),
    watch: forwardEachTo(() => supervisor.node.watch),
    changes: forwardEachTo(() => supervisor.node.changes),
    addresses: forwardTo(() => supervisor.node.addresses),
    raft: forwardTo(() => supervisor.node.raft, {
      events: () => events.read(),
      status: () => statusesOf(supervisor, supervisor.node, supervisor.node.raft.status()),
    }),
    machine: forwardTo(() => supervisor.node.machine, {
      watch: (call, watcher) => watchState(supervisor, watchers, { call, watcher }),
    }),
    signal: supervisor.signal,
    ready: (bounds) => untilReady(supervisor, () => clock.now(), bounds),
    beforeClose: (hook) => supervisor.beforeClose(hook),
    close: (bounds) => supervisor.close(bounds),
    [Symbol.asyncDispose]: () => supervisor.close(undefined),
  });
}

/**
 * Waits until the node is ready, even if its member is replaced meanwhile. Otherwise a readiness
 * probe would fail just before the new cluster bootstraps.
 */
async function untilReady<S extends State>(
  supervisor: Supervisor<S>,
  now: () => number,
  options: CallOptions | undefined,
): Promise<void> {
  const { node } = supervisor;
  const startMs = now();
  try {
    await node.ready(options);
  } catch (error) {
    if (supervisor.node === node) throw error;
    const { timeoutMs = Number.POSITIVE_INFINITY } = options ?? {};
    const leftMs = Math.max(0, startMs + timeoutMs - now());
    await untilReady(supervisor, now, { ...options, timeoutMs: leftMs });
  }
}

/**
 * Yields the statuses of each member in turn. It omits the last status of a replaced member, which
 * would report that the node is closed.
 */
async function* statusesOf<S extends State>(
  supervisor: Supervisor<S>,
  first: StateNode<S>,
  ofFirst: AsyncIterable<NodeStatus>,
): AsyncGenerator<NodeStatus, undefined> {
  let node = first;
  let statuses = ofFirst;
  for (;;) {
    for await (const status of statuses) {
      if (supervisor.node !== node) break;
      yield status;
    }
    if (supervisor.node === node) return undefined;
    node = supervisor.node;
    statuses = node.raft.status();
  }
}

/** Starts a watch on the current member, and registers it so that a replacement can end it. */
function watchState<S extends State>(
  supervisor: Supervisor<S>,
  watchers: Set<Watcher>,
  { call, watcher }: { readonly call: Call; readonly watcher: Watcher },
): () => void {
  const open: Watcher = {
    onAnswer: (answer, index) => watcher.onAnswer(answer, index),
    onError: (error) => {
      watchers.delete(open);
      watcher.onError(error);
    },
  };
  const stop = supervisor.node.machine.watch(call, open);
  watchers.add(open);
  return () => {
    watchers.delete(open);
    stop();
  };
}

/**
 * Ends the watches of clients, which would otherwise stay silent on the dropped state.
 *
 * The code is not `QUORATE_CLUSTER_CHANGED`, because that code ends the whole client. The client's
 * cluster may still be running on other members.
 */
function endWatches(watchers: Set<Watcher>): void {
  const error = new QuorateError({
    code: "QUORATE_STALE_TOO_OLD",
    message: "the watch has ended, because this ephemeral member has dropped its data",
    hint: "watch again, here or at another member",
  });
  for (const watcher of Array.from(watchers)) watcher.onError(error);
}
