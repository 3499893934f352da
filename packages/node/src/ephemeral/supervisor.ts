// The supervisor of an ephemeral node. Each member is an ordinary member on a new store in memory.
//
// Without disks, a cluster that has lost its majority can never elect a leader again. So a member
// that has had no leader for 20 s is replaced by an empty one. The new member has another
// incarnation, so no vote or acknowledgement of the old member counts for it.
//
// A single voter always has a leader. It is replaced when most of its peers are in another cluster.

import { QuorateError, systemClock, type Clock, type Transport } from "@quorate/contracts";
import { checkArgument } from "@quorate/contracts/internal";
import { memoryLogStorage, memorySnapshotStore } from "@quorate/memory";
import type { State } from "@quorate/state";
import type { NodeEvent } from "../api.ts";
import type { CloseHook, CloseOptions } from "../state/closing.ts";
import { closeAll, failureOf } from "../errors.ts";
import { printProblem } from "../raft/events.ts";
import type { NodeMonitor } from "../monitor/monitor.ts";
import { optionsOf } from "../raft/arguments.ts";
import type { StartNodeOptions } from "../options.ts";
import type { StateNode } from "../state-node.ts";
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

/** Much longer than an election or a restart, because the data is lost afterwards. */
const LEADERLESS_MS = 20_000;

export class Supervisor<S extends State> {
  /** Called with the events of all supervisor. */
  onEvent = (_event: NodeEvent): void => {};
  /** Called when a new member has taken the place of the old one, before the old one ends. */
  onReplaced = (): void => {};
  readonly #options: EphemeralNodeOptions<S>;
  readonly #startMember: StartMember<S>;
  readonly #clock: Clock;
  readonly #ending = new AbortController();
  /** The hooks of `beforeClose`. Each has the function that removes it from the present member. */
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

  /** The member of the present member. */
  get node(): StateNode<S> {
    if (this.#member === undefined) throw new Error("the first member has not started");
    return this.#member.node;
  }

  /**
   * Aborted when the last member is closed or, with the error as its reason, when it has failed.
   */
  get signal(): AbortSignal {
    return this.#ending.signal;
  }

  /** Starts the first member. */
  async start(): Promise<void> {
    this.#enter(await this.#startNextMember(this.#options.monitor));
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
    let transport: Transport | undefined;
    const own = {
      monitor,
      storage: memoryLogStorage(),
      snapshots: inheriting(options.snapshots ?? {}, { store: memorySnapshotStore() }),
      transport: newTransport && ((address: string) => (transport = newTransport(address))),
      onEvent: (event: NodeEvent) => this.#onEventOfMember(event),
    };
    // With `own`, only the value of `ephemeral` differs from the options of an ordinary member.
    const ordinary = inheriting(options, own) as StartNodeOptions<S>;
    const node = await this.#startMember(ordinary, ending);
    return { node, ending, transport };
  }

  #enter(member: RunningMember<S>): void {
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
    if (event.type === "nodeWarning" && event.code === "QUORATE_CLUSTER_CHANGED") {
      return this.#dropData(event.detail);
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

  /** A pause of this process does not count: the others may have been paused with it. */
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
    this.#replacing ??= this.#replace(member, cause).finally(() => (this.#replacing = undefined));
  }

  /** The old member takes calls until the new one runs, so that no call finds a closed node. */
  async #replace(old: RunningMember<S>, cause: string): Promise<void> {
    const { raft, monitor } = old.node;
    const reason = clusterLost(cause, raft.clusterId);
    const { code, message: detail, hint } = reason;
    const warning = { type: "nodeWarning", code, detail, hint } as const;
    monitor.onEvent(warning);
    this.#publish(warning);
    try {
      // The new transport needs the same port.
      await old.transport?.close();
      this.#enter(await this.#startNextMember(monitor));
    } catch (error) {
      return raft.fail(failureOf(error, "QUORATE_INTERNAL"));
    }
    monitor.restart(this.node.id);
    this.onReplaced();
    old.ending.abort(reason);
    // Stores in memory have nothing to report.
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

/** Options may be inherited, so they are not spread. */
function inheriting(base: object, own: object): object {
  return Object.setPrototypeOf({ ...own }, base);
}
