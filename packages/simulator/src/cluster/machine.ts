// A simulated host, consisting of a disk and the succession of processes that run a `RaftNode` on
// it. The host connects each process to simulated adapters and reports its side effects to the
// checkers.

import {
  codeOf,
  type Configuration,
  type NodeId,
  rootCauseOf,
  type StateMachine,
} from "@quorate/contracts";
import type { ReadLease } from "@quorate/core";
import { READ_LEASE_MS } from "@quorate/core/internal";
import type { NodeEvent, NodeStatus, RaftNodeOptions } from "@quorate/raft";
import type { SimulatedNode } from "../builds/build.ts";
import type { Rollout } from "../builds/rollout.ts";
import type { ObservedNode } from "../checkers/checker.ts";
import type { Inspector, Report } from "../checkers/inspector.ts";
import { folderOf, type Tickets } from "../checkers/tickets.ts";
import { type NodeSettings, settingsOfNextStart } from "../options/node-settings.ts";
import type { Settings } from "../options/options.ts";
import type { Bucket } from "../ports/bucket.ts";
import { ProcessClock } from "../ports/clock.ts";
import { Disk } from "../ports/disk.ts";
import type { DiskOperation, LogImage } from "../ports/log-image.ts";
import type { Network } from "../ports/network.ts";
import { Process } from "../ports/process.ts";
import { simulatedSnapshots, simulatedStorage } from "../ports/storage.ts";
import type { SeededRandom } from "../world/random.ts";
import type { World } from "../world/world.ts";
import type { Boot } from "./boot.ts";
import type { Forwarding } from "./forwarding.ts";
import type { Lives } from "./lives.ts";
import type { MemberLists } from "./member-lists.ts";
import { classifyFailedStart, hasClonedStore, mayBeOutdated, mayBeOutvoted } from "./rejections.ts";
import type { Shutdowns } from "./shutdowns.ts";
import { type SlowCall, WatchedStateMachine } from "./watched-state-machine.ts";

const CLUSTER_NAME = "simulated";
/**
 * How many microtask rounds to allow for the first `restore`. That call doesn't wait on the
 * simulated disk, so without these rounds, startup would stall until an unrelated event happened to
 * flush pending promises.
 */
const FIRST_RESTORE_HOPS = 2000;

/**
 * How long a slow state machine pauses for. The longest pauses are enough to span several
 * elections.
 */
const pauses = {
  apply: { fault: "slowApply", typicalMs: 10, maxMs: 1000 },
  restore: { fault: "slowInstall", typicalMs: 300, maxMs: 3000 },
} as const;

/** The parts of a cluster that are shared by all of its hosts. */
export type MachineContext = {
  readonly settings: Settings;
  readonly stateMachine: () => StateMachine<unknown, unknown, unknown>;
  readonly world: World;
  readonly network: Network;
  readonly bucket: Bucket | undefined;
  readonly tickets: Tickets;
  readonly forwarding: Forwarding;
  readonly shutdowns: Shutdowns;
  readonly rollout: Rollout;
  readonly initialVoters: Configuration;
  readonly machines: readonly ObservedNode[];
  readonly lives: Lives;
  readonly lists: MemberLists;
  readonly inspector: Inspector;
  readonly report: Report;
  /** If set, the next leader to be elected crashes after this many messages and disk operations. */
  nextLeaderEffects: number | undefined;
};

/** A VM snapshot, consisting of a suspended process and its disk. */
export type MachineSnapshot = Pick<Machine, "disk" | "list" | "settings" | "status"> & {
  readonly boot: Boot;
};

export class Machine implements ObservedNode {
  readonly id: NodeId;
  disk: Disk;
  /** The member list that the latest process was started with. */
  list: Configuration;
  /** The virtual time at which the disk was last swapped for an empty or foreign one. */
  wipedMs: number = -Infinity;
  status: NodeStatus | undefined;
  configurationBefore: Configuration;
  /** The latest process's state machine, which remains available after a crash. */
  stateMachine: WatchedStateMachine | undefined;
  /** True if the operator has permanently shut down this host. */
  isRetired = false;
  /** The settings that the node last started with, or undefined if it has never started. */
  settings: NodeSettings | undefined;
  /** An extra delay added to each of the node's turns, in milliseconds. */
  turnDelayMs = 0;
  /** If set, every `apply` call pauses until this function calls `resume`. */
  holdApply: ((resume: () => void) => void) | undefined;
  readonly #cluster: MachineContext;
  readonly #random: SeededRandom;
  #boots = 0;
  #boot: Boot | undefined;

  constructor(id: NodeId, cluster: MachineContext, random: SeededRandom) {
    this.id = id;
    this.disk = new Disk(cluster.world, random.fork());
    this.list = cluster.initialVoters;
    this.configurationBefore = cluster.initialVoters;
    this.#cluster = cluster;
    this.#random = random.fork();
  }

  get log(): LogImage {
    return this.disk.visible;
  }

  get hasDiskFailed(): boolean {
    return this.disk.failure !== undefined;
  }

  get durable(): LogImage {
    return this.disk.durable;
  }

  get stores(): readonly LogImage[] {
    return [this.disk.durable, ...this.disk.lost];
  }

  get configuration(): Configuration {
    return this.log.configuration?.configuration ?? this.list;
  }

  get clusterId(): string {
    return this.log.clusterId;
  }

  get incarnation(): string | undefined {
    return this.log.identity?.incarnation;
  }

  /** The running process, or undefined if it has crashed and hasn't been restarted yet. */
  get running(): Boot | undefined {
    return this.#boot?.process.isAlive ? this.#boot : undefined;
  }

  /** True if the host can't restart because it has been retired or its disk is corrupted. */
  get isLost(): boolean {
    return this.isRetired || this.disk.isCorrupted;
  }

  /**
   * True if the host's disk is corrupted or outdated, or belongs to a different node or cluster.
   */
  get needsEmptyDisk(): boolean {
    const { isCorrupted, isOutdated } = this.disk;
    return isCorrupted || isOutdated || hasClonedStore(this) || this.#cluster.lives.isForeign(this);
  }

  get mayStart(): boolean {
    return this.running === undefined && !this.isLost;
  }

  get isLeader(): boolean {
    return (
      this.running !== undefined &&
      this.status?.role === "leader" &&
      this.status.state === "running"
    );
  }

  /** True if the node has stopped on its own or failed to start. */
  get hasStopped(): boolean {
    if (this.running === undefined) return false;
    const { hasStartFailed, node } = this.running;
    const state = node?.currentStatus().state;
    const hasEnded = state === "failed" || state === "closed";
    return hasStartFailed || this.disk.failure !== undefined || hasEnded;
  }

  /** True from the moment that the `shutdown` fault calls `close()` until the process exits. */
  get isShuttingDown(): boolean {
    return this.running !== undefined && this.#cluster.shutdowns.has(this.running);
  }

  hasWon({ ticket }: Configuration): boolean {
    if (ticket === undefined || this.#boot === undefined) return false;
    return this.#cluster.tickets.isWinner(this.#boot.process, folderOf(this.clusterId, ticket));
  }

  /**
   * Reports a violation if the node has stopped without a disk or state machine fault to explain
   * it. This is a separate check because a node can stop between turns, where the checkers wouldn't
   * see it.
   */
  inspect(): void {
    const { running, disk } = this;
    if (running?.node?.currentStatus().state !== "failed") return;
    if (running.mayStop || disk.failure !== undefined || disk.isCorrupted) return;
    const { failure } = running.stateMachine;
    const stack = failure instanceof Error ? `\n${rootCauseOf(failure).stack}` : "";
    this.#cluster.report("unexpected stop", `${running.node.explain()}${stack}`);
  }

  /**
   * Starts a new process from the disk's durable contents, crashing any running process first. If
   * `clusterName` doesn't match the name in the store, the node is expected to refuse to start.
   */
  start(clusterName: string = CLUSTER_NAME): void {
    const { world, rollout, inspector, report } = this.#cluster;
    this.crash();
    // `crash` ignores a process that's already dead, but `#afterTurn` may not have cleaned it up
    // yet.
    if (this.#boot !== undefined) this.#cleanUpProcess();
    const boot = this.#newBoot(clusterName);
    this.#boot = boot;
    this.#boots += 1;
    this.settings = settingsOfNextStart(this.#cluster.settings, this.#random, this.settings);
    this.status = undefined;
    this.stateMachine = boot.stateMachine;
    this.disk.open();
    this.list = this.#cluster.lists.nextListOf(this);
    world.trace.note("start", this.id, this.#boots);
    inspector.notify("onStart", this);
    this.configurationBefore = this.configuration;
    const { process, clock, stateMachine } = boot;
    const host = {
      world,
      process,
      clock,
      random: this.#random.next,
      watch: stateMachine.watch,
      report,
    };
    const launch = async () => await rollout.buildOf(this.id).start(this.#nodeOptions(boot), host);
    launch().then(
      (node) => this.#onStarted(boot, node),
      (error: unknown) => this.#onStartFailed(boot, error),
    );
  }

  /**
   * Crashes the running process, if there is one. Only a prefix of its pending writes survives on
   * disk.
   */
  crash(): void {
    if (this.running === undefined) return;
    if (this.isLeader && !this.isShuttingDown) this.#countLeaderCrash();
    this.running.process.kill();
    this.#cleanUpProcess();
  }

  /**
   * Crashes the process and replaces the disk with an older copy, or with an empty disk if no copy
   * is given.
   */
  replaceDisk(copy?: LogImage): void {
    const { world, inspector } = this.#cluster;
    this.crash();
    this.disk.replace(copy);
    inspector.notify("onWipe", this);
    if (copy !== undefined) return;
    this.wipedMs = world.nowMs;
    world.trace.note("wipe", this.id);
  }

  /** Crashes the process and replaces the disk with a store that this host didn't write. */
  mount(store: LogImage): void {
    const { world, inspector } = this.#cluster;
    this.crash();
    this.disk.mount(store);
    this.wipedMs = world.nowMs;
    inspector.notify("onWipe", this);
  }

  /**
   * Takes a VM snapshot by suspending the running process and returning it along with its disk.
   * Returns undefined if there's no healthy node running.
   *
   * Processes can't be copied, so the host carries on by starting a new process on a copy of the
   * disk.
   */
  takeSnapshot(): MachineSnapshot | undefined {
    const { running: boot, disk, list, settings, status } = this;
    if (boot === undefined || status === undefined || boot.process.isPaused) return undefined;
    if (this.hasStopped || this.needsEmptyDisk) return undefined;
    boot.process.isPaused = true;
    boot.process.isSuspended = true;
    boot.clock.suspend();
    this.#cluster.inspector.notify("onCrash", this);
    this.#boot = undefined;
    this.disk = disk.clone();
    this.start();
    return { boot, disk, list, settings, status };
  }

  /** Crashes the current process and resumes the one saved in a VM snapshot. */
  revertTo({ boot, disk, list, settings, status }: MachineSnapshot): void {
    const { inspector, network, world } = this.#cluster;
    this.crash();
    if (this.#boot !== undefined) this.#cleanUpProcess();
    disk.lost.push(...this.stores);
    disk.isOutdated = true;
    Object.assign(this, { disk, list, settings, status, stateMachine: boot.stateMachine });
    this.configurationBefore = this.configuration;
    this.#boot = boot;
    boot.isReverted = true;
    world.trace.note("start", this.id, this.#boots);
    inspector.notify("onWipe", this);
    inspector.notify("onRevert", this);
    inspector.notify("onRestore", this, boot.stateMachine.appliedIndex);
    boot.clock.wake();
    boot.process.resume();
    network.rejoin(this.id, boot.process);
  }

  /** Clears all faults on this host, and restarts it if it's down. */
  heal(): void {
    const { running, disk } = this;
    disk.stalledUntilMs = 0;
    disk.nextFailure = undefined;
    if (running !== undefined) {
      running.clock.healRate();
      running.stateMachine.throwsNext = false;
      running.process.effectsLeft = Infinity;
      running.process.resume();
      const hasWrongName = running.clusterName !== CLUSTER_NAME;
      if (this.hasStopped || this.isShuttingDown || hasWrongName) this.crash();
    }
    if (this.needsEmptyDisk) this.replaceDisk();
    if (this.mayStart) this.start();
  }

  #newBoot(clusterName: string): Boot {
    const { world, inspector, settings, report } = this.#cluster;
    const random = this.#random;
    const process = new Process(world, {
      afterTurn: () => this.#afterTurn(boot),
      delayMs: () => {
        const { slowLoop } = world.faults;
        return this.turnDelayMs + (slowLoop > 0 ? random.between(0, slowLoop) : 0);
      },
    });
    if (world.faults.slowLoop > 0 && this.#boots === 0) world.injected.slowLoop += 1;
    if (world.faults.clockDrift > 0) world.injected.clockDrift += 1;
    const originMs = random.integer(1_000_000);
    const drift = 1 + random.between(0, world.faults.clockDrift);
    const clock = new ProcessClock(process, {
      originMs,
      rate: random.chance(0.5) ? drift : 1 / drift,
    });
    const stateMachine = new WatchedStateMachine(this.#cluster.stateMachine(), {
      ballastBytes: settings.snapshots === false ? 0 : (settings.snapshots.ballastBytes ?? 0),
      process,
      pause: (call) => this.#pauseIn(call, process),
      onOverlap: (method, running) =>
        report(
          "one call at a time",
          `node "${this.id}" called \`${method}\` while \`${running}\` was still running`,
        ),
      onApply: (command, result) => inspector.notify("onApply", this, command, result),
      onFirstRestore: () => world.promisesSettled(FIRST_RESTORE_HOPS),
      onRestore: (appliedIndex) => inspector.notify("onRestore", this, appliedIndex),
      onThrow: () => {
        boot.mayStop = true;
        world.reached.applyFailures += 1;
      },
    });
    const boot: Boot = { clusterName, process, clock, stateMachine, disk: this.disk };
    return boot;
  }

  /**
   * Randomly decides whether to pause a state machine call. If so, returns a promise that resolves
   * when the pause ends.
   */
  #pauseIn(call: SlowCall, process: Process): Promise<void> | undefined {
    const { holdApply } = this;
    if (call === "apply" && holdApply !== undefined) {
      return new Promise((resolve) => holdApply(() => process.postResult(0, resolve)));
    }
    const { fault, typicalMs, maxMs } = pauses[call];
    if (!process.isAlive || !this.#cluster.world.strikes(fault, this.#random)) return undefined;
    const pauseMs = this.#random.heavyTail(typicalMs, maxMs);
    return new Promise((resolve) => process.postResult(pauseMs, resolve));
  }

  /**
   * Builds the node options for a process. The adapters report each side effect to the inspector
   * before it happens.
   */
  #nodeOptions(boot: Boot): RaftNodeOptions<unknown, unknown, unknown> {
    const { clusterName, process, clock, stateMachine } = boot;
    const { network, bucket, lists, rollout, settings, inspector } = this.#cluster;
    const { snapshots, maxMessageBytes } = settings;
    const onSubmit = (operation: DiskOperation): void => {
      if (operation.kind === "write") inspector.notify("onWrite", this, operation.write);
      if (operation.kind === "compact") inspector.notify("onCompact", this, operation.base);
      if (operation.kind === "barrier") boot.isClosingStorage = true;
      if (operation.kind !== "snapshot") return;
      const { stored, content } = operation.snapshot;
      inspector.notify("onSnapshot", this, { stored, ...stateMachine.unwrap(content) });
    };
    const { ballastBytes: _, ...tuning } = snapshots === false ? {} : snapshots;
    const handle = { process, disk: this.disk, onSubmit };
    const isOlderCopy = this.disk.isOutdated;
    return {
      cluster: clusterName,
      id: this.id,
      members: Object.fromEntries(this.list.voters.map((id) => [id, {}])),
      bootstrapUntil: lists.bootstrapUntil,
      wallClock: lists.wallClock,
      storage: simulatedStorage(handle),
      transport: network.transport(this.id, {
        process,
        maxMessageBytes,
        codec: rollout.buildOf(this.id).codec,
        onReceive: (message) => inspector.notify("onReceive", this, message),
        onSend: (message) => {
          this.#cluster.forwarding.onSend(message);
          if (message.type === "callRequest") inspector.notify("onCall", this, message.data);
          // A node running from an old disk copy or a reverted process will break promises that it
          // made after that point. Peers are required to ignore its messages, so the checkers treat
          // them as never having been sent.
          if (isOlderCopy || boot.isReverted) return;
          // Calls between nodes don't carry a term or make any Raft promises, so the Raft message
          // checkers don't need to see them.
          if (
            message.type !== "callRequest" &&
            message.type !== "callResponse" &&
            !message.type.startsWith("ping")
          ) {
            inspector.notify("onSend", this, message);
          }
        },
      }),
      clock,
      stateMachine,
      ...(snapshots !== false && {
        snapshots: { ...tuning, store: simulatedSnapshots(handle) },
      }),
      ...(bucket && { archive: bucket.archiveOf({ id: this.id, process }), witness: true }),
      archiveKey: "none",
      random: this.#random.next,
      ...this.#cluster.forwarding.narrow(this.settings, this.#random),
      onEvent: (event) => this.#onEvent(boot, event),
      onLease: (lease) => this.#onLease(boot, lease),
    };
  }

  /** Reports the lease to the checkers, provided that a read in this run could use it. */
  #onLease(boot: Boot, lease: ReadLease | undefined): void {
    if (this.running !== boot) return;
    const { inspector, settings } = this.#cluster;
    const { clock } = boot;
    // Ignore expiring leases in runs without lease reads, because the clocks may then drift more
    // than the nodes assume.
    const isUsed = lease !== undefined && (settings.leaseReaders > 0 || lease.until === Infinity);
    // If the process was suspended, the node has to detect that at read time, which the "fresh
    // reads" checker verifies.
    if (!isUsed || clock.wasSuspendedSince(lease.until - READ_LEASE_MS)) {
      inspector.notify("onLease", this, undefined);
      return;
    }
    const untilMs = clock.virtualTimeOf(lease.until);
    inspector.notify("onLease", this, { index: lease.index, untilMs });
  }

  /**
   * Reports mismatched snapshots as a violation, and lets a node stop if it was right to reject its
   * store.
   */
  #onEvent(boot: Boot, event: NodeEvent): void {
    if (this.running !== boot) return;
    const { world, machines, report } = this.#cluster;
    if (event.type === "condition" && event.code === "QUORATE_SNAPSHOTS_DIFFER") {
      report("equal replicas", `node "${this.id}" reported ${event.code}: ${event.detail}`);
    }
    if (event.type !== "failed") return;
    const { reached } = world;
    if (event.code === "QUORATE_STORE_OUTDATED" && mayBeOutdated(this)) {
      boot.mayStop = true;
      reached.oldCopiesRejected += 1;
    }
    // A reverted node can fail as corrupt rather than outdated, if a leader's heartbeat reveals the
    // missing entries before an announcement reveals the old generation.
    if (event.code === "QUORATE_LOG_CORRUPT" && boot.isReverted) boot.mayStop = true;
    if (event.code === "QUORATE_CLUSTER_MISMATCH" && mayBeOutvoted(this, machines)) {
      boot.mayStop = true;
      boot.isOutvoted = true;
      reached.foreignStoresRejected += 1;
    }
  }

  #onStarted(boot: Boot, node: SimulatedNode<unknown, unknown, unknown>): void {
    if (this.#boot !== boot) return;
    boot.node = node;
    const { report, rollout } = this.#cluster;
    // A rolling upgrade waits for each node's readiness check, which has messages of its own that
    // the other builds must be able to decode. Faults may keep the check from ever passing.
    if (rollout.buildOf(this.id).codec !== undefined) node.ready().catch(() => {});
    if (boot.clusterName !== CLUSTER_NAME) {
      report("identity", `node "${this.id}" started successfully with another cluster's name`);
    }
    if (hasClonedStore(this)) {
      report("identity", `node "${this.id}" started successfully with another node's store`);
    }
    if (this.disk.isCorrupted) {
      report("no corrupted log", `node "${this.id}" started successfully on a corrupted disk`);
    }
  }

  #onStartFailed(boot: Boot, error: unknown): void {
    if (this.running !== boot) return;
    boot.hasStartFailed = true;
    const { world, report } = this.#cluster;
    const hasWrongName = boot.clusterName !== CLUSTER_NAME;
    const counter = classifyFailedStart(this, { code: codeOf(error), hasWrongName });
    if (counter !== undefined) {
      world.reached[counter] += 1;
    } else if (this.disk.failure === undefined) {
      report("unexpected stop", `node "${this.id}" failed to start: ${String(error)}`);
    }
  }

  #afterTurn(boot: Boot): void {
    if (this.#boot !== boot) return;
    if (!boot.process.isAlive) {
      if (this.status?.role === "leader") this.#countLeaderCrash();
      this.#cleanUpProcess();
      return;
    }
    const status = boot.node?.currentStatus();
    if (status === undefined) return;
    const cluster = this.#cluster;
    cluster.inspector.notify("onTurn", this, status);
    const isElected = status.role === "leader" && this.status?.role !== "leader";
    if (isElected && cluster.nextLeaderEffects !== undefined) {
      boot.process.effectsLeft = cluster.nextLeaderEffects;
      cluster.nextLeaderEffects = undefined;
    }
    cluster.network.onTurn(this.id, this.status, status);
    this.status = status;
    this.configurationBefore = this.configuration;
    if (status.state === "failed") this.inspect();
  }

  #countLeaderCrash(): void {
    const { reached } = this.#cluster.world;
    reached.leaderCrashes += 1;
    if (this.configuration.outgoing !== undefined) reached.leaderCrashesInJoint += 1;
  }

  #cleanUpProcess(): void {
    const { world, network, inspector, shutdowns } = this.#cluster;
    if (this.#boot !== undefined) {
      network.leave(this.id, this.#boot.process);
      shutdowns.onExit(this.#boot);
    }
    const call = this.#boot?.stateMachine.running;
    if (call === "apply") world.reached.crashesInApply += 1;
    if (call === "restore") world.reached.crashesInInstall += 1;
    this.disk.crash();
    inspector.notify("onCrash", this);
    world.trace.note("crash", this.id, this.#boots);
    this.#boot = undefined;
  }
}
