// The state machine used by simulate.ts: a single number, with commands that add to it.

import { buffer } from "node:stream/consumers";
import type { CommittedCommand, StateMachine } from "@quorate/contracts";

/**
 * A deterministic counter. It doesn't use the clock, random numbers or I/O, so applying the same
 * commands in the same order always produces the same state.
 */
export class Counter implements StateMachine<"value", number, number> {
  #value = 0;

  apply(commands: readonly CommittedCommand[]): readonly number[] {
    return commands.map(({ data }) => {
      this.#value += decode(data);
      return this.#value;
    });
  }

  query(): number {
    return this.#value;
  }

  snapshot(): Uint8Array {
    return encode(this.#value);
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    const snapshot = await buffer(chunks);
    this.#value = decode(snapshot);
  }
}

/** Encodes a command that adds `amount` to the counter. */
export function add(amount: number): Uint8Array {
  return encode(amount);
}

function encode(value: number): Uint8Array {
  return new TextEncoder().encode(String(value));
}

function decode(bytes: Uint8Array): number {
  return Number(new TextDecoder().decode(bytes));
}
