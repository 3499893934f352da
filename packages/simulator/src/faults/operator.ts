// A simulated operator. The operator mixes up disks, reverts machines and loses clusters, and then
// applies the remedies that the guides describe.

import type { NodeId } from "@quorate/contracts";
import { isMember, isQuorum } from "../checkers/configurations.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import type { LogImage } from "../ports/log-image.ts";
import type { SeededRandom } from "../world/random.ts";
import type { ActionOf } from "./action.ts";
import { decidesAlone, isIntact, mayForget, mayLose, mayPutBack } from "./budget.ts";
import { storeOfNamesake } from "./namesake.ts";
import { hasSpoiledTicket } from "./pairs.ts";
import { recoverStore } from "./recover.ts";

/** Schedules work that is dropped when the faults end. */
type Later = (delayMs: number, work: () => void) => void;

/** Each method that injects a fault returns false if the fault is not possible now. */
export class Operator {
  readonly #cluster: Cluster;
  readonly #random: SeededRandom;
  readonly #later: Later;
  /** The voters that are still to be added to a cluster that began with one node. */
  #toAdd: readonly NodeId[];

  constructor(cluster: Cluster, random: SeededRandom, later: Later) {
    this.#cluster = cluster;
    this.#random = random;
    this.#later = later;
    this.#toAdd = firstVotersOf(cluster);
  }

  /** Starts a machine on the volume of a namesake, or on its own volume of an earlier life. */
  mountForeignStore(machine: Machine, { of }: ActionOf<"foreignStore">): boolean {
    const { lives, inspector, world } = this.#cluster;
    if (!this.#mayReplaceDisk(machine) || !lives.holders.includes(machine)) return false;
    const earlier = of === "earlierLife" ? this.#storeOfEarlierLife(machine) : undefined;
    const namesakeId = `namesake ${world.injected.foreignStore + 1}`;
    const store = earlier ?? storeOfNamesake(machine.durable, namesakeId);
    if (!store.hasData || decidesAlone(machine, store)) return false;
    if (earlier === undefined) inspector.inherit(store, machine.clusterId);
    lives.abandon(store.clusterId);
    machine.mount(store);
    machine.start();
    return true;
  }

  /** Starts a machine on a copy of the disk of another node. */
  mountClone(machine: Machine, { of }: ActionOf<"clonedStore">): boolean {
    const original = this.#cluster.machines.find(({ id }) => id === of)?.durable;
    const owner = original?.identity?.nodeId ?? machine.id;
    if (original === undefined || owner === machine.id) return false;
    if (!this.#mayReplaceDisk(machine)) return false;
    machine.mount(original);
    machine.start();
    return true;
  }

  /** Takes a snapshot of a virtual machine, and reverts the machine to it after `forMs`. */
  revert(machine: Machine, { forMs }: ActionOf<"revert">): boolean {
    const snapshot = machine.takeSnapshot();
    if (snapshot === undefined) return false;
    this.#later(forMs, () => {
      const isSameStore = snapshot.disk.durable.identity?.incarnation === machine.incarnation;
      if (!isSameStore || !mayPutBack(this.#cluster, machine, snapshot.disk.visible)) return;
      machine.revertTo(snapshot);
      this.#cluster.world.reached.machinesReverted += 1;
    });
    return true;
  }

  /** Empties the disks of all servers in the list of a machine, even if the cluster needs them. */
  wipeInitialVoters({ list }: Machine, { forMs, remedy }: ActionOf<"wipeInitialVoters">): boolean {
    const { lives, machines, settings, world } = this.#cluster;
    const life = lives.current;
    if (life === undefined || life.isLost) return false;
    if (!list.voters.every((id) => mayForget(this.#cluster, id))) return false;
    const survives = mayLose(this.#cluster, ...list.voters);
    if (!survives && !settings.mayLoseCluster) return false;
    life.isLost = !survives;
    world.reached[survives ? "initialVotersOutlived" : "clustersLost"] += 1;
    const initialVoters = machines.filter(({ id }) => list.voters.includes(id));
    for (const initialVoter of initialVoters) initialVoter.replaceDisk();
    for (const initialVoter of initialVoters) initialVoter.start();
    this.#later(forMs, () => {
      if (lives.current !== life || !life.isLost) return;
      const survivor = machines.find((each) => this.#mayRecoverFrom(each));
      if (remedy === "recover" && survivor !== undefined) this.recover(survivor, { from: "log" });
      else this.#bootstrapAgain();
    });
    return true;
  }

  /** Makes a machine the only member of a new cluster. The old nodes keep running. */
  recover(machine: Machine, { from }: Pick<ActionOf<"recover">, "from">): boolean {
    const { lives, world, settings, report } = this.#cluster;
    if (!settings.mayLoseCluster || !this.#mayRecoverFrom(machine)) return false;
    const life = lives.current;
    const install = (store: LogImage): void => {
      if (lives.current === life && mayForget(this.#cluster, machine.id)) {
        this.#startRestored(machine, store);
      }
    };
    recoverStore({ old: machine.durable, from, world, random: this.#random }).then(
      (store) => this.#later(0, () => install(store)),
      (error: unknown) => report("recover", `${machine.id} was not recovered: ${String(error)}`),
    );
    world.promisesSettled();
    return true;
  }

  /** Adds the other voters to a cluster that began with one node. Retries at the next call. */
  addVoters(): void {
    const { leader, lives, world } = this.#cluster;
    if (lives.current === undefined) return;
    const { configuration } = lives.current;
    this.#toAdd = this.#toAdd.filter((id) => !isMember(configuration, id));
    if (this.#toAdd.length === 0 || leader?.running?.process.isPaused !== false) return;
    const changes = this.#toAdd.map((id) => ({ type: "addLearner", id, promotes: true }) as const);
    leader.running.node?.changeMembership(changes).catch(() => undefined);
    world.promisesSettled();
  }

  /**
   * Applies the remedies after the last fault. The run calls this repeatedly, because a delayed
   * message from an ended life can still fill an empty store.
   */
  applyRemedies(): void {
    const { lives, machines } = this.#cluster;
    const isLost = lives.current?.isLost === true || this.#isLostBeforeFirstCommit();
    if (isLost || this.#isPairLost()) this.#bootstrapAgain();
    for (const machine of machines) {
      if (machine.isRetired) continue;
      const isForeign = lives.isForeign(machine);
      if (isForeign) machine.replaceDisk();
      const isOutvoted = machine.running?.isOutvoted === true;
      const waitsInVain = this.#waitsForLostData(machine) || this.#yieldsToRetired(machine);
      if (isForeign || isOutvoted || waitsInVain) machine.start();
    }
  }

  /**
   * True for a node that is suspended only because of machines that are gone for good. It cannot
   * tell that from a partition, so its hint asks for a restart.
   */
  #yieldsToRetired({ running }: Machine): boolean {
    const conditions = running?.node?.currentStatus().conditions ?? [];
    const suspension = conditions.find(({ rejectsWrites }) => rejectsWrites);
    const rivals = this.#cluster.machines.filter(({ id }) => suspension?.rivals?.includes(id));
    return rivals.length > 0 && rivals.every(({ isRetired }) => isRetired);
  }

  /** True for an empty node that has met data which is lost now. Its hint asks for a restart. */
  #waitsForLostData({ running }: Machine): boolean {
    if (this.#cluster.machines.some(({ log }) => log.hasData)) return false;
    const conditions = running?.node?.currentStatus().conditions ?? [];
    return conditions.some(
      ({ code, reason }) => code === "QUORATE_NOT_BOOTSTRAPPED" && reason === "dataExists",
    );
  }

  /** True if a cluster has won its first election, and then lost a majority of its disks. */
  #isLostBeforeFirstCommit(): boolean {
    const cluster = this.#cluster;
    if (cluster.lives.current !== undefined) return false;
    const holders = cluster.machines.filter((each) => each.log.hasData && !each.needsEmptyDisk);
    return holders.some(
      ({ configuration }) => !isQuorum(configuration, (id) => isIntact(cluster, id, configuration)),
    );
  }

  /** True if a pair has lost a disk, and also its ticket before the other voter could use it. */
  #isPairLost(): boolean {
    const cluster = this.#cluster;
    const { current } = cluster.lives;
    if (current?.configuration.ticket === undefined) return false;
    const { configuration } = current;
    const [survivor, other] = cluster.machines.filter(
      ({ id }) => configuration.voters.includes(id) && isIntact(cluster, id, configuration),
    );
    const isAlone = other === undefined && configuration.outgoing === undefined;
    return survivor !== undefined && isAlone && hasSpoiledTicket(cluster, survivor);
  }

  #startRestored(machine: Machine, store: LogImage): void {
    const { lives, inspector, machines, world } = this.#cluster;
    const { current } = lives;
    if (current === undefined || store.configuration === undefined) return;
    this.#toAdd = current.configuration.voters;
    inspector.inherit(store, current.clusterId);
    this.#abandonAll();
    lives.begin(store.clusterId, store.configuration.configuration, store.configuration.index);
    machine.mount(store);
    machine.list = { voters: [...new Set([...this.#toAdd, machine.id])], learners: [] };
    machine.start();
    // Empty nodes need the new list, or they could still bootstrap a cluster among themselves.
    for (const other of machines) {
      if (other.running !== undefined && !other.log.hasData) other.start();
    }
    world.reached.clustersRestored += 1;
  }

  /**
   * Abandons the data. All nodes restart on empty disks, with one list and a new `bootstrapUntil`.
   */
  #bootstrapAgain(): void {
    const { machines, initialVoters, world } = this.#cluster;
    this.#abandonAll();
    // Empty nodes do not bootstrap beside the archive of an earlier cluster.
    this.#cluster.bucket?.replace();
    this.#toAdd = firstVotersOf(this.#cluster);
    for (const machine of machines) {
      machine.replaceDisk();
      machine.list = initialVoters;
    }
    for (const machine of machines) machine.start();
    world.reached.clustersBootstrappedAgain += 1;
  }

  /**
   * Abandons every cluster id that has data, including a cluster that has just begun to bootstrap.
   */
  #abandonAll(): void {
    const { lives, machines } = this.#cluster;
    if (lives.current !== undefined) lives.abandon(lives.current.clusterId);
    for (const { log } of machines) {
      if (log.hasData) lives.abandon(log.clusterId);
    }
  }

  #mayRecoverFrom(machine: Machine): boolean {
    const hasData = machine.durable.hasData && this.#cluster.lives.holders.includes(machine);
    return hasData && !machine.needsEmptyDisk;
  }

  #mayReplaceDisk({ id }: Machine): boolean {
    return mayLose(this.#cluster, id) && mayForget(this.#cluster, id);
  }

  /**
   * Returns one of the machine's earlier stores whose cluster id no machine uses now. Two stores of
   * one ended life could form a quorum and continue that life.
   */
  #storeOfEarlierLife({ id, disk }: Machine): LogImage | undefined {
    const { machines } = this.#cluster;
    const isRunning = (clusterId: string) => machines.some((each) => each.clusterId === clusterId);
    return disk.lost.findLast(
      ({ hasData, clusterId, identity }) =>
        hasData && identity?.nodeId === id && !isRunning(clusterId),
    );
  }
}

function firstVotersOf({ machines, settings }: Cluster): readonly NodeId[] {
  return machines.slice(0, settings.nodes).map(({ id }) => id);
}
