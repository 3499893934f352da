// A small key-value state machine and a matching workload, for simulations that test Raft itself.

import type { CommittedCommand, StateMachine } from "@quorate/contracts";
import { checkArgument, concatBytes, schema } from "@quorate/contracts/adapter-kit";
import type { Json, Recorded, Workload } from "./operation.ts";

type RegisterCommand =
  | { readonly f: "write"; readonly key: string; readonly value: Json }
  | { readonly f: "cas"; readonly key: string; readonly expected: Json; readonly value: Json };

/**
 * The result of a command. `changed` is false if a compare-and-set didn't match or the command
 * couldn't be decoded.
 */
export type RegisterResult = { readonly changed: boolean };

/**
 * A set of named registers that support write and compare-and-set. A query takes a key and returns
 * its value, or `null` if the key has never been written.
 */
export class Registers implements StateMachine<string, Json, RegisterResult> {
  readonly zeroCopy = true;
  #values = new Map<string, Json>();

  apply(commands: readonly CommittedCommand[]): readonly RegisterResult[] {
    return commands.map(({ data }) => this.#execute(readCommand(data)));
  }

  query(key: string): Json {
    return this.#values.get(key) ?? null;
  }

  snapshot(): Uint8Array {
    return encode([...this.#values].toSorted(([a], [b]) => (a < b ? -1 : 1)));
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    const received: Uint8Array[] = [];
    for await (const chunk of chunks) received.push(chunk);
    const snapshot = concatBytes(received);
    this.#values = new Map(parse(snapshot) as [string, Json][]);
  }

  #execute(command: RegisterCommand | undefined): RegisterResult {
    if (command === undefined) return { changed: false };
    const changed = command.f === "write" || this.query(command.key) === command.expected;
    if (changed) this.#values.set(command.key, command.value);
    return { changed };
  }
}

/** Controls the mix of operations in the register workload. */
export type RegisterOptions = {
  /** The number of registers. Defaults to 3. */
  readonly keys?: number;
  /** The fraction of operations that are reads, from 0 to 1. Defaults to 0.4. */
  readonly reads?: number;
  /**
   * The fraction of operations that are compare-and-sets, from 0 to 1. Defaults to 0.2. The
   * remaining operations are writes.
   */
  readonly compareAndSets?: number;
  /**
   * The fraction of writes that are corrupted before they reach a node, from 0 to 1. Defaults to
   * 0.02.
   */
  readonly corrupted?: number;
};

/**
 * Returns a state machine and workload to use as `simulate({ seed, ...registers() })`. You can
 * check the resulting history against the `register` model from `@quorate/linearizability`.
 */
export function registers(options: RegisterOptions = {}): {
  readonly stateMachine: () => Registers;
  readonly workload: Workload<string, Json, RegisterResult>;
} {
  checkArgument(schema.recordOf(schema.optional(schema.number)), "options", options);
  const { keys = 3, reads = 0.4, compareAndSets = 0.2, corrupted = 0.02 } = options;
  return {
    stateMachine: () => new Registers(),
    workload: ({ random, operation }) => {
      const key = `k${Math.floor(random() * keys) + 1}`;
      const kind = random();
      if (kind < reads) return { f: "read", key, query: key };
      // Write a unique value each time, so that the history shows which write each read observed.
      const value = operation;
      if (kind < reads + compareAndSets) {
        const expected = Math.max(1, value - 1 - Math.floor(random() * 8));
        const command = encode({ f: "cas", key, expected, value });
        return {
          f: "cas",
          key,
          value: [expected, value],
          command,
          record: recordWith({ value: [expected, value] }),
        };
      }
      const write = { f: "write", key, value };
      const command = encode(write);
      const isWhole = kind <= 1 - corrupted * (1 - reads - compareAndSets);
      if (isWhole) return { ...write, command, record: (): Recorded => ({ type: "ok", value }) };
      // Truncate the command to check that every server rejects a malformed command in the same
      // way.
      return {
        ...write,
        command: command.subarray(0, command.byteLength / 2),
        record: recordWith({}),
      };
    },
  };
}

/** Returns a `record` function that marks a command as failed if it didn't change anything. */
function recordWith(fields: Omit<Recorded, "type">): (result: RegisterResult) => Recorded {
  return ({ changed }) => ({ type: changed ? "ok" : "fail", ...fields });
}

const encoder = new TextEncoder();
const decoder = new TextDecoder();

function encode(value: unknown): Uint8Array {
  return encoder.encode(JSON.stringify(value));
}

function readCommand(bytes: Uint8Array): RegisterCommand | undefined {
  try {
    return parse(bytes) as RegisterCommand;
  } catch {
    return undefined;
  }
}

function parse(bytes: Uint8Array): unknown {
  return JSON.parse(decoder.decode(bytes));
}
