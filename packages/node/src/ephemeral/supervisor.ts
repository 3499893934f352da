// Runs the members of an ephemeral node, one after the other. Each is an ordinary member on a new
// store in memory.
//
// Without disks, a cluster that has lost its majority can never elect a leader again. So a member
// that has had no leader for 20 s is replaced by an empty member. The new member has another
// incarnation, so no vote or acknowledgement of the old member counts for it.
//
// A single voter always has a leader. It is replaced when most of its peers are in another cluster.

import { type Clock, QuorateError, systemClock, type Transport } from "@quorate/contracts";
import { checkArgument } from "@quorate/contracts/internal";
import { memoryLogStorage, memorySnapshotStore } from "@quorate/memory";
import type { NodeEvent, NodeMonitor } from "@quorate/raft";
import { closeAll, failureOf, optionsOf, printProblem } from "@quorate/raft/internal";
import type { State } from "@quorate/state";
import type { StartNodeOptions } from "../options.ts";
import type { StateNode } from "../state-node.ts";
import type { CloseHook, CloseOptions } from "../state/closing.ts";
import type { EphemeralNodeOptions } from "./options.ts";

/** Starts an ordinary member. Aborting `ending` ends its calls and watches with the reason. */
export type StartMember<S extends State> = (
  options: StartNodeOptions<S>,
  ending: AbortController,
) => Promise<StateNode<S>>;

type RunningMember<S extends State> = {
  readonly node: StateNode<S>;
  readonly ending: AbortController;
  readonly transport: Transport | undefined;
};

/** Much longer than an election or a restart, because a replacement loses the data. */
const LEADERLESS_MS = 20_000;

export class Supervisor<S extends State> {
  /** Called with the events of all members. */
  onEvent = (_event: NodeEvent): void => {};
  /** Called when a new member has taken over, before the old member is closed. */
  onReplaced = (): void => {};
  readonly #options: EphemeralNodeOptions<S>;
  readonly #startMember: StartMember<S>;
  readonly #clock: Clock;
  readonly #ending = new AbortController();
  /** The hooks of `beforeClose`, each with the function that removes it from the current member. */
  readonly #hooks = new Set<{ readonly run: CloseHook; remove: () => void }>();
  #member: RunningMember<S> | undefined;
  #cancelTimer = (): void => {};
  #replacing: Promise<void> | undefined;
  #isClosing = false;

  constructor(options: EphemeralNodeOptions<S>, startMember: StartMember<S>) {
    this.#options = options;
    this.#startMember = startMember;
    this.#clock = options.clock ?? systemClock;
    this.signal.addEventListener("abort", () => this.#cancelTimer());
  }

  /** The current member. */
  get node(): StateNode<S> {
    if (this.#member === undefined) throw new Error("the first member has not started");
    return this.#member.node;
  }

  /** Aborted when the node is closed or has failed. After a failure, its reason is the error. */
  get signal(): AbortSignal {
    return this.#ending.signal;
  }

  /** Starts the first member. */
  async start(): Promise<void> {
    const member = await this.#startNextMember(this.#options.monitor);
    this.#switchTo(member);
  }

  beforeClose(run: CloseHook): () => void {
    const hook = { run, remove: this.node.beforeClose(run) };
    this.#hooks.add(hook);
    return () => {
      this.#hooks.delete(hook);
      hook.remove();
    };
  }

  async close(options: CloseOptions | undefined): Promise<void> {
    checkArgument(optionsOf.close, "options", options);
    this.#isClosing = true;
    this.#cancelTimer();
    if (this.#replacing !== undefined) await this.#replacing;
    await this.node.close(options);
  }

  async #startNextMember(monitor: NodeMonitor | undefined): Promise<RunningMember<S>> {
    const options = this.#options;
    const { transport: newTransport } = options;
    const ending = new AbortController();
    // The supervisor needs the transport later, to free its port for the next member.
    let transport: Transport | undefined;
    const makeTransport = (address: string): Transport | undefined => {
      transport = newTransport?.(address);
      return transport;
    };
    const overrides = {
      monitor,
      storage: memoryLogStorage(),
      snapshots: inheriting(options.snapshots ?? {}, { store: memorySnapshotStore() }),
      transport: newTransport === undefined ? undefined : makeTransport,
      onEvent: (event: NodeEvent) => this.#onEventOfMember(event),
    };
    // With these overrides, the options are those of an ordinary member, except for `ephemeral`.
    const ordinary = inheriting(options, overrides) as StartNodeOptions<S>;
    const node = await this.#startMember(ordinary, ending);
    return { node, ending, transport };
  }

  #switchTo(member: RunningMember<S>): void {
    const { signal } = member.ending;
    const onEnded = (): void => {
      if (this.#member === member) this.#ending.abort(signal.reason);
    };
    this.#member = member;
    for (const hook of this.#hooks) hook.remove = member.node.beforeClose(hook.run);
    if (signal.aborted) onEnded();
    signal.addEventListener("abort", onEnded);
  }

  #onEventOfMember(event: NodeEvent): void {
    if (event.type === "condition" && event.code === "QUORATE_CLUSTER_CHANGED") {
      this.#dropData(event.detail);
      return;
    }
    if (event.type === "leaderChanged") {
      this.#cancelTimer();
      if (event.leaderId === undefined) this.#awaitLeader();
    }
    this.#publish(event);
  }

  #publish(event: NodeEvent): void {
    const { onEvent = printProblem } = this.#options;
    onEvent(event);
    this.onEvent(event);
  }

  /**
   * Drops the data unless a leader appears in time. A pause of this process does not count, because
   * the other members may have been paused with it.
   */
  #awaitLeader(): void {
    const member = this.#member;
    if (member === undefined) return;
    const { id, raft } = member.node;
    const deadlineMs = raft.activeMs() + LEADERLESS_MS;
    const check = (): void => {
      if (this.#isClosing || this.signal.aborted || this.#member !== member) return;
      const leftMs = Math.ceil(deadlineMs - raft.activeMs());
      if (leftMs > 0) {
        this.#cancelTimer = this.#clock.schedule(this.#clock.now() + leftMs, check);
      } else if (raft.clusterId !== undefined) {
        this.#dropData(`${id} has had no leader for ${LEADERLESS_MS / 1000} s`);
      }
    };
    check();
  }

  #dropData(cause: string): void {
    const member = this.#member;
    if (member === undefined || this.#isClosing) {
      return;
    }
    this.#replacing ??= this.#replace(member, cause).finally(() => {
      this.#replacing = undefined;
    });
  }

  /** The old member takes calls until the new member runs, so that no call finds a closed node. */
  async #replace(old: RunningMember<S>, cause: string): Promise<void> {
    const { raft, monitor } = old.node;
    const reason = clusterLost(cause, raft.clusterId);
    const { code, message: detail, hint } = reason;
    const condition = { type: "condition", code, detail, hint } as const;
    monitor.onEvent(condition);
    this.#publish(condition);
    try {
      // The new transport needs the same port.
      await old.transport?.close();
      const member = await this.#startNextMember(monitor);
      this.#switchTo(member);
    } catch (error) {
      raft.fail(failureOf(error, "QUORATE_INTERNAL"));
      return;
    }
    monitor.restart(this.node.id);
    this.onReplaced();
    old.ending.abort(reason);
    // Errors of this close are ignored, because stores in memory have nothing to lose.
    await closeAll([raft]);
  }
}

function clusterLost(cause: string, clusterId: string | undefined): QuorateError {
  return new QuorateError({
    code: "QUORATE_CLUSTER_CHANGED",
    message:
      `${cause}, so it drops the data of the ephemeral cluster ${clusterId} ` +
      "and starts again as a new member",
    hint:
      "go on using this node, and read the state again: it may be empty. " +
      "If the data must survive, use a disk instead of the option ephemeral",
    details: { expectedClusterId: clusterId },
  });
}

/** Adds overrides to options. Spreading the options would lose their inherited properties. */
function inheriting(base: object, overrides: object): object {
  return Object.setPrototypeOf({ ...overrides }, base);
}
