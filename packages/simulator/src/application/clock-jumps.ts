// Makes a host's wall clock jump forwards or backwards, then corrects it a little later.

import type { NodeId } from "@quorate/contracts";
import type { Cluster } from "../cluster/cluster.ts";
import type { SeededRandom } from "../world/random.ts";
import type { FaultInjector } from "./faults.ts";

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;
/**
 * Each jump picks one of these upper bounds at random, so that small errors are as common as large
 * ones.
 */
const MAX_ERRORS_MS = [1000, MINUTE_MS, DAY_MS, 3650 * DAY_MS];

export class ClockJumps {
  readonly #cluster: Cluster;
  readonly #faults: FaultInjector;
  readonly #random: SeededRandom;
  /** The latest jump on each host. Restarting the process doesn't undo a jump. */
  readonly #jumps = new Map<NodeId, { readonly byMs: number; readonly untilMs: number }>();

  constructor(cluster: Cluster, faults: FaultInjector, random: SeededRandom) {
    this.#cluster = cluster;
    this.#faults = faults;
    this.#random = random;
    this.#planNext();
  }

  /** Returns how far off a host's wall clock currently is, in milliseconds. */
  errorMs(id: NodeId): number {
    const jump = this.#jumps.get(id);
    if (jump === undefined || this.#faults.strengths.clockJump === 0) return 0;
    return this.#cluster.world.nowMs < jump.untilMs ? jump.byMs : 0;
  }

  #planNext(): void {
    const { world, settings } = this.#cluster;
    const perMinute = this.#faults.strengths.clockJump;
    if (perMinute === 0) return;
    const everyMs = ((settings.stretch ?? 1) * MINUTE_MS) / perMinute;
    world.after(everyMs * this.#random.between(0.1, 1.9), () => {
      if (this.#faults.strengths.clockJump === 0) return;
      this.#jump();
      this.#planNext();
    });
  }

  #jump(): void {
    const { world, settings, machines, leader } = this.#cluster;
    const random = this.#random;
    const { id } = leader !== undefined && random.chance(0.5) ? leader : random.pick(machines);
    const byMs = Math.round(random.between(-1, 1) * random.pick(MAX_ERRORS_MS));
    const forMs = random.heavyTail(600, 5000) * (settings.stretch ?? 1);
    this.#jumps.set(id, { byMs, untilMs: world.nowMs + forMs });
    this.#faults.injected.clockJump += 1;
    world.trace.note("clockJump", id, byMs, { byMs, forMs });
  }
}
