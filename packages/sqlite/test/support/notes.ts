// The tables and locks that the members of these tests have beside their database.

import { locks } from "@quorate/locks";
import type { StateNode } from "@quorate/node";
import { defineState, table } from "@quorate/state";
import type { Database } from "../../src/database.ts";

const notes = defineState({
  tables: { notes: table<string>("notes") },
  commands: {
    set(tables, { key, text }: { key: string; text: string }) {
      tables.notes.set(key, text);
    },
  },
  queries: { get: (tables, key: string) => tables.notes.get(key) },
});

export const state = { notes, locks: locks.state };

/** Returns the node of a member that a `VirtualCluster` has started with `state`. */
export function nodeOf({ node }: Database): StateNode<typeof state> {
  // The cluster does not keep the type of its state.
  return node as unknown as StateNode<typeof state>;
}
