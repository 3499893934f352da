// A state machine that checks that every writer's commands are applied exactly once and in order.
// Writers number their commands 1, 2, 3 and so on, so a duplicate, a lost write and a reordering
// all show up as a number that doesn't follow the previous one.

import { json } from "node:stream/consumers";
import type { CommittedCommand, StateMachine } from "@quorate/raft";

export type SequenceState = {
  /** The number of each writer's latest command. */
  readonly latest: Record<string, number>;
  readonly violations: string[];
};

export function encodeCommand(writer: string, number: number): Uint8Array {
  return Buffer.from(JSON.stringify([writer, number]));
}

export class Sequences implements StateMachine<undefined, SequenceState, void> {
  #state: SequenceState = { latest: {}, violations: [] };

  apply(commands: readonly CommittedCommand[]): void[] {
    return commands.map(({ data }) => this.#applyOne(data));
  }

  query(): SequenceState {
    return this.#state;
  }

  snapshot(): Uint8Array {
    return Buffer.from(JSON.stringify(this.#state));
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    // The cast is safe because the chunks came from `snapshot`.
    this.#state = (await json(chunks)) as SequenceState;
  }

  #applyOne(data: Uint8Array): void {
    const [writer, number]: [string, number] = JSON.parse(new TextDecoder().decode(data));
    const { latest, violations } = this.#state;
    const previous = latest[writer] ?? 0;
    if (number !== previous + 1) violations.push(`${writer}: ${number} came after ${previous}`);
    latest[writer] = number;
  }
}
