// The node that the user holds with the option `ephemeral`. It stays the same object, and passes
// each use to the member of the present life. Only waiting and subscribing need code of their own.

import { QuorateError, systemClock } from "@quorate/contracts";
import type { Call, State, Watcher } from "@quorate/state";
import type { CallOptions, NodeEvent, NodeStatus } from "../api.ts";
import { Broadcast } from "../raft/events.ts";
import type { StateNode } from "../state-node.ts";
import { forwardEachTo, forwardTo } from "./forward.ts";
import { Lives, type StartMember } from "./lives.ts";
import { checkEphemeralOptions, type EphemeralNodeOptions } from "./options.ts";

export async function startEphemeralNode<S extends State>(
  options: EphemeralNodeOptions<S>,
  startMember: StartMember<S>,
): Promise<StateNode<S>> {
  checkEphemeralOptions(options);
  const { clock = systemClock } = options;
  const lives = new Lives(options, startMember);
  await lives.start();
  const events = new Broadcast<NodeEvent>();
  const watchers = new Set<Watcher>();
  lives.onEvent = (event) => events.publish(event);
  lives.onReplaced = () => endWatches(watchers);
  // The signal aborts just before the event `failed`.
  lives.signal.addEventListener("abort", () => queueMicrotask(() => events.close()));
  return forwardTo(() => lives.node, {
    call: forwardEachTo(() => lives.node.call),
    read: forwardEachTo(() => lives.node.read),
    watch: forwardEachTo(() => lives.node.watch),
    changes: forwardEachTo(() => lives.node.changes),
    addresses: forwardTo(() => lives.node.addresses),
    raft: forwardTo(() => lives.node.raft, {
      events: () => events.read(),
      status: () => statusesOf(lives, lives.node, lives.node.raft.status()),
    }),
    machine: forwardTo(() => lives.node.machine, {
      watch: (call, watcher) => watchState(lives, watchers, { call, watcher }),
    }),
    signal: lives.signal,
    ready: (bounds) => untilReady(lives, () => clock.now(), bounds),
    beforeClose: (hook) => lives.beforeClose(hook),
    close: (bounds) => lives.close(bounds),
    [Symbol.asyncDispose]: () => lives.close(undefined),
  });
}

/** Waits across lives. A readiness probe must not fail just before the new cluster forms. */
async function untilReady<S extends State>(
  lives: Lives<S>,
  now: () => number,
  options: CallOptions | undefined,
): Promise<void> {
  const { node } = lives;
  const startMs = now();
  try {
    await node.ready(options);
  } catch (error) {
    if (lives.node === node) throw error;
    const { timeoutMs = Number.POSITIVE_INFINITY } = options ?? {};
    const leftMs = Math.max(0, startMs + timeoutMs - now());
    await untilReady(lives, now, { ...options, timeoutMs: leftMs });
  }
}

/** Leaves out the last status of a replaced member, which reports that the node is closed. */
async function* statusesOf<S extends State>(
  lives: Lives<S>,
  first: StateNode<S>,
  ofFirst: AsyncIterable<NodeStatus>,
): AsyncGenerator<NodeStatus, undefined> {
  let node = first;
  let statuses = ofFirst;
  for (;;) {
    for await (const status of statuses) {
      if (lives.node !== node) break;
      yield status;
    }
    if (lives.node === node) return undefined;
    node = lives.node;
    statuses = node.raft.status();
  }
}

function watchState<S extends State>(
  lives: Lives<S>,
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
  const stop = lives.node.machine.watch(call, open);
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
