// Detects a store that is an older copy of itself, such as a restored backup or a virtual machine that was set back. An older
// copy has forgotten votes and entries that its node had acknowledged, and nothing in it is damaged.
//
// Every store counts its generations: a new one at each start, and one every minute while the node runs. Each start also
// draws a random run id. Peers store the last generation and run that a node reported to them. A store continues what a peer
// knows only if the same generation belongs to the same run in its history.

import type { NodeId } from "@quorate/core";
import type { Random } from "@quorate/contracts";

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

export type StoreNotes = { readonly history: StoreHistory; readonly peers: readonly KnownStore[] };

/** A peer that was away during more starts than this cannot recognise an older copy. */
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

/** Returns the latest report of a peer's store; undefined if it never reported to this node. */
export function knownStoreOf(
  { peers }: StoreNotes,
  store: Pick<KnownStore, "nodeId" | "incarnation">,
): KnownStore | undefined {
  return peers.find((known) => isSameStore(known, store));
}

function isSameStore(
  one: Pick<KnownStore, "nodeId" | "incarnation">,
  other: Pick<KnownStore, "nodeId" | "incarnation">,
): boolean {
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

/** The history as a message carries it. */
export function writeHistory(history: StoreHistory): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(history));
}

/** The history in a message of a peer; undefined if no correct node could have written it. */
export function readHistory(bytes: Uint8Array): StoreHistory | undefined {
  const value = parse(new TextDecoder().decode(bytes));
  if (typeof value !== "object" || value === null || !("generation" in value) || !("runs" in value)) return undefined;
  const { generation, runs } = value;
  if (!isCount(generation) || !Array.isArray(runs) || runs.length === 0 || runs.length > MAX_RUNS) return undefined;
  const read = runs.flatMap((run: unknown) => readRun(run) ?? []);
  const isAscending = read.every(({ firstGeneration }, at) => firstGeneration > (read[at - 1]?.firstGeneration ?? 0));
  const isWhole = read.length === runs.length && isAscending && (read.at(-1)?.firstGeneration ?? 0) <= generation;
  return isWhole ? { generation, runs: read } : undefined;
}

function readRun(value: unknown): StoreRun | undefined {
  if (typeof value !== "object" || value === null || !("firstGeneration" in value) || !("id" in value))
    return undefined;
  const { firstGeneration, id } = value;
  return isCount(firstGeneration) && isCount(id) ? { firstGeneration, id } : undefined;
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && Number(value) >= 0;
}
