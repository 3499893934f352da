// Simulates a human operator who mixes up disks, reverts VMs and loses entire clusters, and then
// follows the recovery procedures in the guides.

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

/** Schedules work that is cancelled when fault injection ends. */
type Later = (delayMs: number, work: () => void) => void;

/** Injects operator errors. Each fault method returns false if the fault can't be injected now. */
export class Operator {
  readonly #cluster: Cluster;
  readonly #random: SeededRandom;
  readonly #later: Later;
  /** Voters that still need to be added to a cluster that started with a single node. */
  #toAdd: readonly NodeId[];

  constructor(cluster: Cluster, random: SeededRandom, later: Later) {
    this.#cluster = cluster;
    this.#random = random;
    this.#later = later;
    this.#toAdd = firstVotersOf(cluster);
  }

  /**
   * Starts a node on the wrong volume: either one from a different cluster with the same name, or
   * one that this node used in an earlier cluster.
   */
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

  /** Starts a node on a copy of another node's disk. */
  mountClone(machine: Machine, { of }: ActionOf<"clonedStore">): boolean {
    const original = this.#cluster.machines.find(({ id }) => id === of)?.durable;
    const owner = original?.identity?.nodeId ?? machine.id;
    if (original?.hasFixedIdentity !== true || owner === machine.id) return false;
    if (!this.#mayReplaceDisk(machine)) return false;
    machine.mount(original);
    machine.start();
    return true;
  }

  /** Takes a VM snapshot, and reverts the VM to that snapshot after `forMs`. */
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

  /**
   * Wipes the disk of every voter in the given node's member list, even if that leaves the cluster
   * without a quorum.
   */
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

  /** Recovers a node as the only member of a new cluster, while the old nodes keep running. */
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
      (error: unknown) =>
        report("recover", `failed to recover node "${machine.id}": ${String(error)}`),
    );
    world.promisesSettled();
    return true;
  }

  /**
   * Adds the remaining voters to a cluster that started with a single node. If the membership
   * change fails, the next call retries it.
   */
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
   * Repairs the cluster after the last fault. This is called repeatedly because a delayed message
   * from an abandoned cluster can still put that cluster's data on an empty node.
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
   * Returns true if a node is rejecting writes only because of voters that have been shut down for
   * good. The node can't distinguish that from a network partition, so it asks the operator for a
   * restart.
   */
  #yieldsToRetired({ running }: Machine): boolean {
    const conditions = running?.node?.currentStatus().conditions ?? [];
    const suspension = conditions.find(({ rejectsWrites }) => rejectsWrites);
    const competingVoters = this.#cluster.machines.filter(({ id }) =>
      suspension?.competingVoters?.includes(id),
    );
    return competingVoters.length > 0 && competingVoters.every(({ isRetired }) => isRetired);
  }

  /**
   * Returns true if an empty node refuses to bootstrap because it once saw data that has since been
   * lost. The node asks the operator for a restart in this case.
   */
  #waitsForLostData({ running }: Machine): boolean {
    if (this.#cluster.machines.some(({ log }) => log.hasData)) return false;
    const conditions = running?.node?.currentStatus().conditions ?? [];
    return conditions.some(
      ({ code, reason }) => code === "QUORATE_NOT_BOOTSTRAPPED" && reason === "dataExists",
    );
  }

  /**
   * Returns true if a cluster won its first election but lost a majority of its disks before
   * committing anything.
   */
  #isLostBeforeFirstCommit(): boolean {
    const cluster = this.#cluster;
    if (cluster.lives.current !== undefined) return false;
    const holders = cluster.machines.filter((each) => each.log.hasData && !each.needsEmptyDisk);
    return holders.some(
      ({ configuration }) => !isQuorum(configuration, (id) => isIntact(cluster, id, configuration)),
    );
  }

  /**
   * Returns true if a two-node cluster has lost one disk, and its ticket became unusable before the
   * surviving voter could win it.
   */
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
    // Restart empty nodes with the new member list. Otherwise they could still bootstrap a separate
    // cluster among themselves.
    for (const other of machines) {
      if (other.running !== undefined && !other.log.hasData) other.start();
    }
    world.reached.clustersRestored += 1;
  }

  /**
   * Discards all data and restarts every node with an empty disk, the same member list and a new
   * `bootstrapUntil`.
   */
  #bootstrapAgain(): void {
    const { machines, initialVoters, world } = this.#cluster;
    this.#abandonAll();
    // Empty nodes refuse to bootstrap if the archive already contains a cluster.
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
   * Marks every cluster that has data on any node as abandoned, including one that has only just
   * started to bootstrap.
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
   * Returns one of the node's previous stores, from a cluster that no node is currently running.
   * Mounting a second store from the same abandoned cluster could form a quorum and revive it.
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
