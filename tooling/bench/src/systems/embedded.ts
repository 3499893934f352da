// Runs applications that each embed a node using `startNode`. One of the applications generates the
// load in-process.
import { join } from "node:path";
import { type Ask, askForAction } from "../control-port.ts";
import type { Actions, Settings } from "../embedded-member.ts";
import { build } from "./quorate.ts";
import type { System } from "./system.ts";

export interface EmbeddedOptions {
  /** How many keys the state must be able to hold. */
  readonly keys: number;
  readonly measuresStalls: boolean;
  /** Whether to run Raft in a worker thread. Defaults to false. */
  readonly usesWorker?: boolean;
}

/**
 * An upper bound on the space that a key with a 128-byte value takes up, both in the state quota
 * and on the heap.
 */
const BYTES_PER_KEY = 400;
const MiB = 2 ** 20;

export function embedded(options: EmbeddedOptions): System {
  const { keys, measuresStalls, usesWorker = false } = options;
  const maxStateBytes = 64 * MiB + keys * BYTES_PER_KEY;
  const nodeFlags = [
    "--expose-gc",
    `--max-old-space-size=${Math.max(4096, Math.ceil((2 * maxStateBytes) / MiB))}`,
  ];
  return {
    command({ id, http }, all) {
      build();
      const members = Object.fromEntries(all.map((each) => [each.id, `127.0.0.1:${each.peer}`]));
      const settings: Settings = {
        id,
        members,
        controlPort: http,
        maxStateBytes,
        measuresStalls,
        usesWorker,
      };
      const program = join(import.meta.dirname, "../embedded-member.ts");
      return [process.execPath, ...nodeFlags, program, JSON.stringify(settings)];
    },
    status: (member) => ask(member, "status"),
    connect: (first) => ({
      put: (_caller, key, value) => ask(first, "put", { key, value }),
      [Symbol.dispose]: () => {},
    }),
  };
}

export const ask: Ask<Actions> = askForAction;
