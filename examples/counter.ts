// The state machine of simulate.ts: a number, and commands that add to it.

import { buffer } from "node:stream/consumers";
import type { CommittedCommand, StateMachine } from "@quorate/contracts";

/**
 * A counter. It uses no clock, random numbers or IO, so the same commands in the same order always
 * give the same state.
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

/** Returns the command that adds `amount`. */
export function add(amount: number): Uint8Array {
  return encode(amount);
}

function encode(value: number): Uint8Array {
  return new TextEncoder().encode(String(value));
}

function decode(bytes: Uint8Array): number {
  return Number(new TextDecoder().decode(bytes));
}
