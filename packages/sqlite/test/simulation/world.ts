// What all parts of one run share: its time, its network, its random decisions and its findings.

import { faultyNetwork, memoryNetwork, VirtualClock } from "@quorate/memory";
import { Chance } from "./chance.ts";

export type Counts = Record<string, number>;

export class World {
  readonly clock = new VirtualClock();
  readonly seed: number;
  readonly chance: Chance;
  readonly wires = memoryNetwork();
  readonly network;
  /** The directory of all files of this run. */
  readonly root: string;
  /** How often each fault and each interesting situation has occurred. */
  readonly counts: Counts = {};
  readonly violations: string[] = [];
  readonly trace: string[] = [];
  /** True while faults may begin. */
  isFaulty = false;
  #lastNumber = 0;

  constructor(seed: number, root: string) {
    this.seed = seed;
    this.chance = new Chance(seed);
    this.network = faultyNetwork({ clock: this.clock, random: this.chance.next });
    this.root = root;
  }

  /** Returns a number that this run has not used yet. */
  readonly unique = (): number => (this.#lastNumber += 1);

  count(name: string): void {
    this.counts[name] = (this.counts[name] ?? 0) + 1;
  }

  note(text: string): void {
    this.trace.push(`${this.clock.now()} ms: ${text}`);
  }

  report(violation: string): void {
    this.note(`violation: ${violation}`);
    this.violations.push(`${this.clock.now()} ms: ${violation}`);
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.clock.schedule(this.clock.now() + ms, resolve));
  }
}
