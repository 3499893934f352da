// The node that the user holds with the option `ephemeral`. It stays the same object, and passes
// each use to the member of the present member. Only waiting and subscribing need code of their
// own.

import { QuorateError, systemClock } from "@quorate/contracts";
import type { State } from "@quorate/state";
import type { Call, Watcher } from "@quorate/state/internal";
import type { CallOptions, NodeEvent, NodeStatus } from "../api.ts";
import { Broadcast } from "../raft/events.ts";
import type { StateNode } from "../state-node.ts";
import { forwardEachTo, forwardTo } from "./forward.ts";
import { Supervisor, type StartMember } from "./supervisor.ts";
import { checkEphemeralOptions, type EphemeralNodeOptions } from "./options.ts";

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
  // The signal aborts just before the event `failed`.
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

/** Waits across supervisor. A readiness probe must not fail just before the new cluster forms. */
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

/** Leaves out the last status of a replaced member, which reports that the node is closed. */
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
 * Ends the watches of clients, which would stay silent on the dropped state. The error is not
 * `QUORATE_CLUSTER_CHANGED`: that ends a client, whose cluster may still run on other members.
 */
function endWatches(watchers: Set<Watcher>): void {
  const error = new QuorateError({
    code: "QUORATE_STALE_TOO_OLD",
    message: "the watch has ended, because this ephemeral member has dropped its data",
    hint: "watch again, here or at another member",
  });
  for (const watcher of Array.from(watchers)) watcher.onError(error);
}
