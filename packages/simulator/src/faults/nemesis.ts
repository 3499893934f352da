// The nemesis injects node, link and disk faults, either at random or from a script, and undoes
// them at the end of the run. Faults that affect individual messages, flushes or turns are injected
// by the simulated adapters instead.

import { isQuorateError, type NodeId } from "@quorate/contracts";
import type { Boot } from "../cluster/boot.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import type { Disk } from "../ports/disk.ts";
import type { SeededRandom } from "../world/random.ts";
import type { Action, ActionOf, LinkName, TimedAction } from "./action.ts";
import { draws } from "./action-draw.ts";
import { mayForget, mayPutBack } from "./budget.ts";
import { noFaults } from "./fault-options.ts";
import { Operator } from "./operator.ts";

const MINUTE_MS = 60_000;

/** An action that targets a single host. */
type MachineAction = Exclude<Extract<Action, { node: string }>, { fault: "hold" }>;

export class Nemesis {
  /** The actions that have been injected so far. */
  readonly script: TimedAction[] = [];
  readonly operator: Operator;
  readonly #cluster: Cluster;
  readonly #random: SeededRandom;
  readonly #supervisor: SeededRandom;
  readonly #stretch: number;
  #isOver = false;

  constructor(cluster: Cluster, random: SeededRandom) {
    this.#cluster = cluster;
    this.#random = random.fork();
    this.#supervisor = random.fork();
    this.operator = new Operator(cluster, random.fork(), (ms, work) => this.#later(ms, work));
    this.#stretch = cluster.settings.stretch ?? 1;
  }

  /**
   * Starts injecting faults, following the run's script if it has one and choosing them at random
   * otherwise.
   */
  start(): void {
    const { world, settings } = this.#cluster;
    const { faults, script } = settings;
    if (script === undefined) {
      // The cast is safe because `draws` has exactly these keys.
      for (const fault of Object.keys(draws) as Action["fault"][]) {
        if (faults[fault] > 0) this.#repeat(fault, (this.#stretch * MINUTE_MS) / faults[fault]);
      }
    } else {
      for (const action of script) world.at(action.atMs, () => this.#inject(action));
    }
    this.#supervise();
  }

  /** Undoes all faults and stops injecting new ones. */
  heal(): void {
    this.#isOver = true;
    this.#cluster.world.faults = noFaults;
    this.#cluster.nextLeaderEffects = undefined;
    this.#cluster.network.heal();
    this.#cluster.bucket?.heal();
    for (const machine of this.#cluster.machines) {
      machine.inspect();
      machine.heal();
    }
    this.operator.applyRemedies();
  }

  #repeat(fault: Action["fault"], everyMs: number): void {
    this.#later(everyMs * this.#random.between(0.1, 1.9), () => {
      const action = draws[fault](this.#cluster, this.#random);
      if (action !== undefined) this.#inject(stretched(action, this.#stretch));
      this.#repeat(fault, everyMs);
    });
  }

  /** Periodically restarts nodes that have stopped or crashed, as a process supervisor would. */
  #supervise(): void {
    this.#later(this.#stretch * this.#supervisor.between(200, 800), () => {
      for (const machine of this.#cluster.machines) {
        machine.inspect();
        // Leave a closing process alone, because killing it would hide a `close()` that hangs.
        if (machine.hasStopped && !machine.isShuttingDown) {
          this.#cluster.world.reached.failStops += 1;
          machine.crash();
        }
        // If a node keeps rejecting its disk, the operator eventually replaces it with an empty
        // one.
        const isDue = machine.needsEmptyDisk && this.#supervisor.chance(0.2);
        if (isDue && mayForget(this.#cluster, machine.id)) machine.replaceDisk();
        if (machine.mayStart && this.#supervisor.chance(0.5)) machine.start();
      }
      this.operator.addVoters();
      this.#supervise();
    });
  }

  #inject(action: Action): void {
    if (this.#isOver || !this.#perform(action)) return;
    const { nowMs, injected, trace } = this.#cluster.world;
    injected[action.fault] += 1;
    this.script.push({ ...action, atMs: nowMs });
    trace.note("fault", action.fault, injected[action.fault], action);
  }

  /** Performs an action, returning false if it can't currently have any effect. */
  #perform(action: Action): boolean {
    const { network, bucket } = this.#cluster;
    switch (action.fault) {
      case "partition":
      case "isolate":
      case "oneWay":
      case "bridge":
        this.#later(action.forMs, network.cut(action.links));
        return action.links.length > 0;
      case "flap":
        this.#flap(action.links, action.periodsMs);
        return true;
      case "slowLink":
        network.slow(action.links, action.messageMs);
        this.#later(action.forMs, () => network.slow(action.links, 0));
        return true;
      case "hold":
        this.#later(action.forMs, network.hold(action));
        return true;
      case "crashAll":
        this.#crashAll(action.downMs);
        return true;
      case "bucketOutage":
        if (bucket !== undefined) this.#later(action.forMs, bucket.cut(action.nodes));
        return bucket !== undefined;
      case "bucketEmptied":
        bucket?.empty();
        return bucket !== undefined;
      default: {
        if (action.fault === "crashMidTurn" && action.node === "next leader") {
          this.#cluster.nextLeaderEffects = action.effects;
          return true;
        }
        const machine = this.#running(action.node);
        if (machine?.running === undefined || !this.#isPossible(machine, action)) return false;
        return this.#strike(machine, machine.running, action);
      }
    }
  }

  /**
   * Returns false if the action refers to an unknown build or would exceed the limits in budget.ts.
   */
  #isPossible(machine: Machine, action: Action): boolean {
    const { id, disk } = machine;
    if (action.fault === "upgrade") return this.#cluster.rollout.names.includes(action.build);
    if (action.fault === "wipe") return mayForget(this.#cluster, id);
    if (action.fault !== "oldCopy") return true;
    const copy = disk.copies.at(-action.generations);
    return copy !== undefined && mayPutBack(this.#cluster, machine, copy);
  }

  /** Injects a fault into a running host. Returns false if the fault isn't currently possible. */
  #strike(machine: Machine, boot: Boot, action: MachineAction): boolean {
    const { disk } = machine;
    switch (action.fault) {
      case "crash":
        this.#crash(machine, action.downMs);
        return true;
      case "crashMidTurn":
        boot.process.effectsLeft = action.effects;
        return true;
      case "shutdown":
        return this.#cluster.shutdowns.begin(boot, action, () => {
          this.#crash(machine, action.downMs);
        });
      case "upgrade":
        this.#cluster.rollout.assign(machine.id, action.build);
        this.#crash(machine, action.downMs);
        return true;
      case "wipe":
        machine.replaceDisk();
        this.#crash(machine, action.downMs);
        return true;
      case "oldCopy":
        machine.replaceDisk(disk.copies.at(-action.generations));
        this.#crash(machine, action.downMs);
        return true;
      case "pause":
      case "suspend":
        this.#pause(machine, boot, action);
        return true;
      case "transfer":
      case "membership":
        this.#operate(boot, action);
        return true;
      case "applyError":
        boot.stateMachine.throwsNext = true;
        return true;
      case "diskStall":
        disk.stall(action.forMs);
        return true;
      case "diskError":
      case "diskFull":
        disk.nextFailure = action.fault;
        return true;
      case "bitRot":
      case "misdirectedWrite":
      case "lostSnapshot":
        // Restart the node, because it only detects corruption at startup.
        if (corrupt(disk, action)) machine.start();
        return true;
      case "foreignStore":
        return this.operator.mountForeignStore(machine, action);
      case "clonedStore":
        return this.operator.mountClone(machine, action);
      case "revert":
        return this.operator.revert(machine, action);
      case "wipeInitialVoters":
        return this.operator.wipeInitialVoters(machine, action);
      case "recover":
        return this.operator.recover(machine, action);
      case "wrongCluster":
        machine.crash();
        // A blank disk would accept any cluster name, so use the correct name in that case.
        machine.start(disk.durable.hasFixedIdentity ? "another" : undefined);
        return true;
    }
  }

  /**
   * Pauses a process or suspends its host. The pause ends on schedule even if fault injection has
   * stopped by then.
   */
  #pause(
    machine: Machine,
    { process, clock }: Boot,
    { fault, forMs }: ActionOf<"pause" | "suspend">,
  ): void {
    const { world } = this.#cluster;
    if (process.isPaused) return;
    if (machine.isLeader) world.reached.leaderPauses += 1;
    process.isPaused = true;
    process.isSuspended = fault === "suspend";
    if (process.isSuspended) clock.suspend();
    world.after(forMs, () => {
      clock.wake();
      process.resume();
    });
  }

  /** Requests a leadership transfer or membership change, and counts it if it succeeds. */
  #operate({ node, process }: Boot, action: ActionOf<"transfer" | "membership">): void {
    const { world } = this.#cluster;
    const countRejection = (error: unknown): void => {
      const isShortList = isQuorateError(error) && error.details["reason"] === "listsTooFew";
      if (isShortList) world.reached.shortListsRejected += 1;
    };
    const count = (name: "transfers" | "membershipChanges", request: Promise<unknown>): void => {
      request.then(() => (world.reached[name] += 1)).catch(countRejection);
      world.promisesSettled();
    };
    const isReachable = node !== undefined && !process.isPaused;
    if (action.fault === "transfer") {
      if (isReachable) count("transfers", node.transferLeadership(action.to));
      return;
    }
    const { changes, force, effects, crashAll } = action;
    if (isReachable && effects !== undefined) process.effectsLeft = effects;
    if (isReachable) count("membershipChanges", node.changeMembership(changes, { force }));
    if (crashAll !== undefined) {
      this.#later(crashAll.afterMs, () => this.#crashAll(crashAll.downMs));
    }
  }

  #crashAll(downMs: Readonly<Record<NodeId, number>>): void {
    const { machines, world } = this.#cluster;
    const highest = (field: "commitIndex" | "configurationIndex") =>
      Math.max(...machines.map(({ status }) => status?.[field] ?? 0));
    if (highest("configurationIndex") > highest("commitIndex")) {
      world.reached.restartsMidChange += 1;
    }
    for (const [node, forMs] of Object.entries(downMs)) {
      const machine = this.#running(node);
      if (machine !== undefined) this.#crash(machine, forMs);
    }
  }

  #crash(machine: Machine, downMs: number): void {
    machine.crash();
    this.#later(downMs, () => {
      if (machine.mayStart) machine.start();
    });
  }

  #flap(links: readonly LinkName[], [downMs, upMs = 0, ...rest]: readonly number[]): void {
    if (downMs === undefined) return;
    const restore = this.#cluster.network.cut(links);
    this.#later(downMs, () => {
      restore();
      this.#later(upMs, () => this.#flap(links, rest));
    });
  }

  /** Schedules work that will be skipped if fault injection has stopped by the time it's due. */
  #later(delayMs: number, work: () => void): void {
    this.#cluster.world.after(delayMs, () => {
      if (!this.#isOver) work();
    });
  }

  #running(id: NodeId): Machine | undefined {
    return this.#cluster.machines.find((machine) => machine.id === id && machine.running);
  }
}

function stretched(action: Action, factor: number): Action {
  return "forMs" in action ? { ...action, forMs: action.forMs * factor } : action;
}

/** Corrupts a disk. Returns false if the targeted entry or snapshot isn't on the disk. */
function corrupt(
  disk: Disk,
  action: ActionOf<"bitRot" | "misdirectedWrite" | "lostSnapshot">,
): boolean {
  if (action.fault === "lostSnapshot") return disk.corruptSnapshot("missing");
  if (action.fault === "misdirectedWrite") return disk.corruptEntries([action.index, action.over]);
  return action.index === undefined
    ? disk.corruptSnapshot("corrupted")
    : disk.corruptEntries([action.index]);
}
