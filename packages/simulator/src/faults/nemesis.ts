// Injects the faults of nodes, links and disks, at random moments or from a script, and reverts them at the end. The ports
// inject the faults of single messages, flushes and turns themselves.

import { isQuorateError, type NodeId } from "@quorate/contracts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Boot, Machine } from "../cluster/machine.ts";
import type { Disk } from "../ports/disk.ts";
import type { SeededRandom } from "../world/random.ts";
import type { Action, ActionOf, LinkName, TimedAction } from "./action.ts";
import { draws } from "./action-draw.ts";
import { mayForget, mayPutBack } from "./budget.ts";
import { noFaults } from "./fault-options.ts";
import { Operator } from "./operator.ts";

const MINUTE_MS = 60_000;

export class Nemesis {
  /** The actions so far. */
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

  /** Begins to inject faults: those of a script, or random ones. */
  start(): void {
    const { faults, script } = this.#cluster.settings;
    const drawn = script === undefined ? (Object.keys(draws) as Action["fault"][]) : [];
    for (const fault of drawn)
      if (faults[fault] > 0) this.#repeat(fault, (this.#stretch * MINUTE_MS) / faults[fault]);
    for (const action of script ?? [])
      this.#cluster.world.at(action.atMs, () => this.#inject(action));
    this.#supervise();
  }

  /** Reverts all faults, and injects no more. */
  heal(): void {
    this.#isOver = true;
    this.#cluster.world.faults = noFaults;
    this.#cluster.ambushEffects = undefined;
    this.#cluster.network.heal();
    for (const machine of this.#cluster.machines) {
      machine.inspect();
      machine.heal();
    }
    this.operator.applyRemedies();
  }

  #repeat(fault: Action["fault"], everyMs: number): void {
    this.#later(everyMs * this.#random.between(0.1, 1.9), () => {
      const action = draws[fault](this.#cluster, this.#random);
      if (action)
        this.#inject(
          "forMs" in action ? { ...action, forMs: action.forMs * this.#stretch } : action,
        );
      this.#repeat(fault, everyMs);
    });
  }

  /** A node that has stopped, or died in a turn, comes back after a while, as under a process supervisor. */
  #supervise(): void {
    this.#later(this.#stretch * this.#supervisor.between(200, 800), () => {
      for (const machine of this.#cluster.machines) {
        machine.inspect();
        if (machine.hasStopped) {
          this.#cluster.world.reached.failStops += 1;
          machine.crash();
        }
        // An operator who sees a node refuse its disk gives it an empty one, after a while.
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

  /** Returns false if the fault has no effect now. */
  #perform(action: Action): boolean {
    const { network } = this.#cluster;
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
      default: {
        if (action.fault === "crashMidTurn" && action.node === "next leader") {
          this.#cluster.ambushEffects = action.effects;
          return true;
        }
        const machine = this.#running(action.node);
        if (machine?.running === undefined || !this.#isPossible(machine, action)) return false;
        return this.#strike(machine, machine.running, action) !== false;
      }
    }
  }

  /** An upgrade needs its build. An older copy needs enough other disks, and peers that recognise it and are not wiped. */
  #isPossible(machine: Machine, action: Action): boolean {
    const { id, disk } = machine;
    if (action.fault === "upgrade") return this.#cluster.rollout.names.includes(action.build);
    if (action.fault === "wipe") return mayForget(this.#cluster, id);
    if (action.fault !== "oldCopy") return true;
    const copy = disk.copies.at(-action.generations);
    return copy !== undefined && mayPutBack(this.#cluster, machine, copy);
  }

  /** Injects a fault into one running machine. Returns false if the operator cannot cause it. */
  #strike(
    machine: Machine,
    boot: Boot,
    action: Exclude<Extract<Action, { node: string }>, { fault: "hold" }>,
  ): boolean | void {
    const { disk } = machine;
    switch (action.fault) {
      case "crash":
        return this.#crash(machine, action.downMs);
      case "crashMidTurn":
        boot.process.effectsLeft = action.effects;
        return;
      case "upgrade":
        this.#cluster.rollout.assign(machine.id, action.build);
        return this.#crash(machine, action.downMs);
      case "wipe":
      case "oldCopy":
        machine.replaceDisk(
          action.fault === "wipe" ? undefined : disk.copies.at(-action.generations),
        );
        return this.#crash(machine, action.downMs);
      case "pause":
      case "suspend":
        return this.#pause(machine, boot, action);
      case "transfer":
      case "membership":
        return this.#operate(boot, action);
      case "applyError":
        boot.stateMachine.throwsNext = true;
        return;
      case "diskStall":
        return disk.stall(action.forMs);
      case "diskError":
      case "diskFull":
        disk.nextFailure = action.fault;
        return;
      case "bitRot":
      case "misdirectedWrite":
      case "lostSnapshot":
        // The node detects the damage at its next start.
        if (decay(disk, action)) machine.start();
        return;
      case "foreignStore":
        return this.operator.mountForeignStore(machine, action);
      case "clonedStore":
        return this.operator.mountClone(machine, action);
      case "revert":
        return this.operator.revert(machine, action);
      case "wipeFounders":
        return this.operator.wipeFounders(machine, action);
      case "recover":
        return this.operator.recover(machine, action);
      case "wrongCluster":
        machine.crash();
        return machine.start(disk.durable.identity && "another");
    }
  }

  /** A suspension also stops the monotonic clock of the machine. A pause ends by itself, also after the last fault. */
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

  /** An operator asks a node to hand over, or to change the members. Only the requests that succeed are counted. */
  #operate({ node, process }: Boot, action: ActionOf<"transfer" | "membership">): void {
    const { world } = this.#cluster;
    const countRefusal = (error: unknown): void => {
      const isShortList = isQuorateError(error) && error.details["reason"] === "listsTooFew";
      if (isShortList) world.reached.shortListsRefused += 1;
    };
    const count = (name: "transfers" | "membershipChanges", request: Promise<unknown>): void => {
      request.then(() => (world.reached[name] += 1)).catch(countRefusal);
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
    if (crashAll !== undefined)
      this.#later(crashAll.afterMs, () => this.#crashAll(crashAll.downMs));
  }

  #crashAll(downMs: Readonly<Record<NodeId, number>>): void {
    const { machines, world } = this.#cluster;
    const highest = (field: "commitIndex" | "configurationIndex") =>
      Math.max(...machines.map(({ status }) => status?.[field] ?? 0));
    if (highest("configurationIndex") > highest("commitIndex"))
      world.reached.restartsMidChange += 1;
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

  /** Schedules work that is dropped when the faults end. */
  #later(delayMs: number, work: () => void): void {
    this.#cluster.world.after(delayMs, () => {
      if (!this.#isOver) work();
    });
  }

  #running(id: NodeId): Machine | undefined {
    return this.#cluster.machines.find((machine) => machine.id === id && machine.running);
  }
}

/** Damages a disk. Returns false if it does not store what the action names. */
function decay(
  disk: Disk,
  action: ActionOf<"bitRot" | "misdirectedWrite" | "lostSnapshot">,
): boolean {
  if (action.fault === "lostSnapshot") return disk.decaySnapshot("missing");
  if (action.fault === "misdirectedWrite") return disk.decayEntries([action.index, action.over]);
  return action.index === undefined
    ? disk.decaySnapshot("damaged")
    : disk.decayEntries([action.index]);
}
