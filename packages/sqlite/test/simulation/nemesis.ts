// Causes the faults of a run. Each fault ends by itself, and several may overlap.

import type { Member } from "./member.ts";
import type { World } from "./world.ts";

const weights = {
  crash: 3,
  crashOfAll: 1,
  crashAtSync: 2,
  crashInLargeTransaction: 2,
  lostDisk: 2,
  isolation: 3,
  oneWayCut: 2,
  badNetwork: 3,
  slowDisk: 4,
  fullDisk: 1,
  brokenDisk: 1,
  badProposals: 4,
  pause: 2,
  suspension: 3,
  transfer: 8,
};
export const faultNames = Object.keys(weights);

export class Nemesis {
  readonly #world: World;
  readonly #members: readonly Member[];

  constructor(world: World, members: readonly Member[]) {
    this.#world = world;
    this.#members = members;
  }

  /** Starts one fault. */
  strike(): void {
    const { chance } = this.#world;
    const fault = chance.weighted(weights);
    const leader = this.#members.find(({ life }) => life.node?.machine.layer.leadingTerm);
    const victim = leader && chance.happens(0.6) ? leader : chance.pick(this.#members);
    const durationMs = chance.between(50, chance.pick([400, 2500]));
    this.#world.note(`${fault} of ${victim.id} for ${durationMs} ms`);
    this.#world.count(fault);
    const end = this.#begin(fault, victim, durationMs);
    if (end !== undefined) void this.#world.sleep(durationMs).then(end);
  }

  /** Ends all faults. Even a healthy network has a delay, so that batches are in flight. */
  heal(): void {
    this.#healNetwork();
    for (const member of this.#members) {
      member.disk.heal();
      member.disk.onSync = () => {};
      member.proposalFaults = 0;
      member.life.process.resume();
    }
  }

  /** Returns the function that ends the fault, if it needs one. */
  #begin(fault: keyof typeof weights, victim: Member, ms: number): (() => void) | void {
    const { chance, network } = this.#world;
    const { id, disk, life } = victim;
    switch (fault) {
      case "crash":
        return victim.crash(ms);
      case "crashOfAll":
        return this.#members.forEach((member) => member.crash(chance.between(0, ms)));
      case "crashAtSync":
        return this.#crashAtSync(victim, ms);
      case "crashInLargeTransaction":
        return void this.#crashInLargeTransaction(victim, ms);
      case "lostDisk":
        return this.#loseDisk(victim, ms);
      case "isolation":
        network.cut({ from: id });
        network.cut({ to: id });
        return () => this.#healNetwork();
      case "oneWayCut":
        network.cut(chance.pick([{ from: id }, { to: id }, { from: id, to: this.#other(victim) }]));
        return () => this.#healNetwork();
      case "badNetwork":
        network.set({}, { drop: 0.05, duplicate: 0.2, reorder: 0.2, delayMs: [0, 40] });
        return () => this.#healNetwork();
      case "slowDisk":
        Object.assign(disk, chance.happens(0.7) ? { syncMs: 400 } : { logMs: 150 });
        return () => disk.heal();
      case "fullDisk":
        disk.isFull = true;
        return () => disk.heal();
      case "brokenDisk":
        disk.isBroken = true;
        return undefined;
      case "badProposals":
        victim.proposalFaults = 0.06;
        return () => void (victim.proposalFaults = 0);
      case "pause":
        life.process.pause();
        return () => life.process.resume();
      case "suspension":
        // A read can only be old if the others have had the time to elect a leader and to write.
        return void this.#suspend(victim, 2000 + ms);
      case "transfer":
        return void life.node?.raft
          .transferLeadership(this.#other(victim), { forward: true })
          .catch(() => {});
    }
  }

  #crashAtSync(victim: Member, downMs: number): void {
    const { disk } = victim;
    let remaining = this.#world.chance.between(1, 8);
    disk.onSync = () => {
      remaining -= 1;
      if (remaining !== 0) return;
      this.#world.count("crashes in a checkpoint or a transfer");
      victim.crash(downMs);
    };
  }

  async #crashInLargeTransaction(victim: Member, downMs: number): Promise<void> {
    const world = this.#world;
    const engine = victim.life.db?.engine;
    for (let waitedMs = 0; waitedMs < 500 && world.isFaulty; waitedMs += 4) {
      if (engine?.hasBacklog === true) return victim.crash(downMs);
      await world.sleep(4);
    }
  }

  /**
   * Suspends a machine just after a read, which may have left a lease. Another read is the first
   * thing that it does afterwards.
   *
   * `lease` reads assume that the wall clock reveals a suspension. `linearizable` reads assume
   * nothing, so their machine loses that time on both clocks.
   */
  async #suspend({ life }: Member, durationMs: number): Promise<void> {
    const world = this.#world;
    const { process, callers, consistency } = life;
    if (!process.isAlive || callers === undefined) return;
    // An earlier suspension may still last. No code runs on a machine while its clocks stand still.
    process.wake();
    await callers.run("read");
    if (!process.isAlive || !world.isFaulty) return;
    process.suspend({ isHidden: consistency === "linearizable" });
    await world.sleep(durationMs);
    if (!process.isAlive) return;
    process.wake();
    world.count(`${consistency} reads after a suspension`);
    void callers.run("read");
    process.resume();
  }

  /** The cluster survives the loss of only one disk at a time. */
  #loseDisk(victim: Member, downMs: number): void {
    if (this.#members.some(({ isRecovering }) => isRecovering)) return;
    victim.crash(downMs, { losesDisk: true });
  }

  #healNetwork(): void {
    this.#world.network.heal();
    this.#world.network.set({}, { delayMs: [2, 2] });
  }

  #other(member: Member): string {
    return this.#world.chance.pick(this.#members.filter((other) => other !== member)).id;
  }
}
