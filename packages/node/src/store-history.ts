// Detects a store that is an older copy of itself, such as a restored backup or a virtual machine that was set back. An older
// copy has forgotten votes and entries that its node had acknowledged, and nothing in it is damaged.
//
// Every store counts its generations: a new one at each start, and one every minute while the node runs. Each start also
// draws a random run id. Peers store the last generation and run that a node reported to them. A store continues what a peer
// knows only if the same generation belongs to the same run in its history.

import type { Random } from "@quorate/contracts";
import { shape } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import { decodeJson } from "./json.ts";

/** One start of a node: all generations from `firstGeneration` until the next run begins. */
type StoreRun = { readonly firstGeneration: number; readonly id: number };

/** The generations of one store. */
export type StoreHistory = {
  readonly generation: number;
  /** The latest runs, ascending; the last one has `generation`. */
  readonly runs: readonly StoreRun[];
};

/** The latest report of a peer's store. */
export type KnownStore = {
  readonly nodeId: NodeId;
  readonly incarnation: string;
  readonly generation: number;
  readonly run: number;
};

export type StoreNotes = {
  readonly history: StoreHistory;
  readonly peers: readonly KnownStore[];
  /** The peer that recognised this store as an older copy. No node starts from such a store again. */
  readonly refusedBy?: NodeId;
  /** The time for which the latest run promises not to vote; see vote-promise.ts. */
  readonly promiseMs?: number;
};

/** A peer that had no contact with a store during so many starts may no longer recognise it as an older copy. */
const MAX_RUNS = 64;
const MAX_KNOWN_STORES = 64;

/** Returns the notes with a new run, for a start; `notes` is undefined for a store that was never used. */
export function withNewRun(notes: StoreNotes | undefined, random: Random): StoreNotes {
  const { history, peers } = notes ?? { history: { generation: 0, runs: [] }, peers: [] };
  const generation = history.generation + 1;
  const run = { firstGeneration: generation, id: Math.floor(random() * 2 ** 48) };
  return { history: { generation, runs: [...history.runs, run].slice(-MAX_RUNS) }, peers };
}

/** The notes with this store in place of what was known of it. */
export function withKnownStore(notes: StoreNotes, store: KnownStore): StoreNotes {
  const others = notes.peers.filter((known) => !isSameStore(known, store));
  return { ...notes, peers: [...others, store].slice(-MAX_KNOWN_STORES) };
}

export function isSameStore(one: KnownStore, other: KnownStore): boolean {
  return one.nodeId === other.nodeId && one.incarnation === other.incarnation;
}

/** The run that a store is in. */
export function currentRun({ runs }: StoreHistory): number {
  return runs.at(-1)?.id ?? 0;
}

/** False if the store has forgotten the generation that a peer knows: then it is an older copy. */
export function continues(history: StoreHistory, known: KnownStore): boolean {
  if (known.generation > history.generation) return false;
  const run = history.runs.findLast(({ firstGeneration }) => firstGeneration <= known.generation);
  // Older than all runs that are kept: accept it.
  return run === undefined || run.id === known.run;
}

const count = shape.wholeNumber({ from: 0 });
const runShape = shape.object<StoreRun>({ firstGeneration: count, id: count });
const historyShape = shape.object<StoreHistory>({
  generation: count,
  runs: shape.listOf(runShape),
});

/** The history in a message of a peer; undefined if no correct node could have written it. */
export function readHistory(bytes: Uint8Array): StoreHistory | undefined {
  // The shape was checked.
  const history = decodeJson(bytes, historyShape) as StoreHistory | undefined;
  if (history === undefined || history.runs.length === 0 || history.runs.length > MAX_RUNS)
    return undefined;
  const starts = history.runs.map(({ firstGeneration }) => firstGeneration);
  const isAscending = starts.every(
    (start, at) => start > (starts[at - 1] ?? 0) && start <= history.generation,
  );
  return isAscending ? history : undefined;
}
