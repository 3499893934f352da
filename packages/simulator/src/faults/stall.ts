// Holds up one part of a node's work, such as its disk or one of its connections. The node keeps
// running, so unlike a crash, this doesn't usually cause an election by itself.

import type { Message } from "@quorate/contracts";
import { laneOf } from "@quorate/contracts/adapter-kit";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";
import type { Stall } from "../options/stall.ts";
import { sizeOf } from "../ports/wire.ts";

/** An intermittent stall lasts this long, and then lets up for just as long. */
const BURST_MS = 3000;
/** The largest message that fits in a single packet. */
const PACKET_BYTES = 1400;

/** Stalls one host from the moment it's created until `end` is called. */
export class StalledHost {
  /** True once the stall has held something up, or the node has noticed that its disk is low. */
  hadEffect = false;
  readonly #cluster: Cluster;
  readonly #machine: Machine;
  readonly #stall: Stall;
  /** Resumes each piece of work that's hanging, oldest first. */
  readonly #hanging: (() => void)[] = [];
  /** When each of the host's connections will have sent its backlog, if bandwidth is limited. */
  readonly #busyUntilMs = new Map<string, number>();
  #isOver = false;

  constructor(cluster: Cluster, machine: Machine, stall: Stall) {
    this.#cluster = cluster;
    this.#machine = machine;
    this.#stall = stall;
    this.#alternate(true);
  }

  end(): void {
    this.#isOver = true;
    this.#setActive(false);
  }

  #alternate(isActive: boolean): void {
    if (this.#isOver) return;
    this.#setActive(isActive);
    if (this.#stall.isIntermittent !== true) return;
    this.#cluster.world.after(BURST_MS, () => this.#alternate(!isActive));
  }

  #setActive(isActive: boolean): void {
    const machine = this.#machine;
    const { of } = this.#stall;
    if (of === "apply") {
      machine.holdApply = isActive ? this.#hold : undefined;
    } else if (of === "disk") {
      machine.disk.holdFlush = isActive ? this.#hold : undefined;
    } else if (of === "diskSpace") {
      this.hadEffect ||= machine.status?.isDiskLow === true;
      machine.disk.isLow = isActive;
    } else {
      this.#cluster.network.intercept(machine.id, isActive ? this.#holdMessage : undefined);
    }
    for (const resume of this.#hanging.splice(0)) resume();
  }

  readonly #hold = (resume: () => void): void => {
    const { delayMs } = this.#stall;
    this.hadEffect = true;
    if (delayMs === undefined) this.#hanging.push(resume);
    else this.#cluster.world.after(delayMs, resume);
  };

  readonly #holdMessage = (message: Message, send: () => void): void => {
    const { of } = this.#stall;
    const lane = laneOf[message.type];
    const isLarge = sizeOf(message) > PACKET_BYTES;
    if (of === `${lane}Lane` || (of === "largeMessages" && isLarge)) this.#hold(send);
    else if (of === "bandwidth" && lane !== "control") this.#throttle(message, send);
    else send();
  };

  /** Gives each peer an equal share of the bandwidth. Heartbeats don't queue behind these. */
  #throttle(message: Message, send: () => void): void {
    const { world, settings } = this.#cluster;
    const { kbitPerSecond = 32 } = this.#stall;
    const bitsPerMs = kbitPerSecond / Math.max(1, settings.nodes - 1);
    const startMs = Math.max(world.nowMs, this.#busyUntilMs.get(message.to) ?? 0);
    const endMs = startMs + (8 * sizeOf(message)) / bitsPerMs;
    this.#busyUntilMs.set(message.to, endMs);
    this.hadEffect ||= startMs > world.nowMs;
    world.at(endMs, send);
  }
}
