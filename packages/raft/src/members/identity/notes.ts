// The notes that a node stores beside its log: its cluster id, the history of its store, and the
// latest version of each peer's store.

import { type LogStorage, maxNotesBytes, type StoredState } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import type { LostWrites, OlderCopy } from "../../errors.ts";
import { encodeJson } from "../../driver/json.ts";
import { isSameList } from "../hellos/hello.ts";
import type { StoreHistory, StoreVersion } from "./store-history.ts";

/** The latest report of a peer's store. */
export type KnownStore = StoreVersion & {
  readonly nodeId: NodeId;
  /** See `Hello.founders`. A leader needs them even while that peer is down. */
  readonly founders?: readonly NodeId[] | undefined;
};

export type Notes = {
  /**
   * The cluster that the entries of this store belong to. The id is durable before the first entry,
   * and never changes afterwards. An empty store has a provisional id.
   */
  readonly clusterId: string;
  /** The store that the notes belong to. Notes that were copied to another store are invalid. */
  readonly incarnation: string;
  readonly history: StoreHistory;
  /** The stores of peers, oldest report first. */
  readonly peers: readonly KnownStore[];
  /** With `peers`: the founders that this store has chosen while it was empty. */
  readonly choice?: readonly NodeId[];
  /** How long the latest process has promised to refuse votes after a message of its leader. */
  readonly promiseMs?: number;
  /** Set if a peer has detected that this store is an older copy. The store cannot start again. */
  readonly refusal?: OlderCopy;
  /** Set if this store is a copy of the member at this address. The store cannot start again. */
  readonly originalAt?: string;
  /** The log was committed up to this index. No leader may replace those entries. */
  readonly committedIndex?: number;
  /** Set if a leader has tried to replace committed entries. The store cannot start again. */
  readonly lostWrites?: LostWrites;
};

const MAX_KNOWN_STORES = 64;
/** A peer that restarts on empty disks again and again must not displace the other peers. */
const MAX_STORES_PER_PEER = 8;
/** Leaves room for the other notes. */
const MAX_KNOWN_STORES_BYTES = maxNotesBytes - 8 * 1024;

export function parseNotes(text: string | undefined): Notes | undefined {
  // The storage guarantees that it returns the string that a node has written.
  return text === undefined ? undefined : (JSON.parse(text) as Notes);
}

/**
 * Returns the cluster id in the notes of a store, for tools that inspect a stopped node. Returns
 * undefined if the store has no valid notes. The id is final only if the store has data.
 */
export function clusterIdInNotes(
  stored: Pick<StoredState, "identity" | "notes">,
): string | undefined {
  try {
    const notes = parseNotes(stored.notes);
    return notes?.incarnation === stored.identity?.incarnation ? notes?.clusterId : undefined;
  } catch {
    return undefined;
  }
}

export function findKnownStore(
  { peers }: Notes,
  { nodeId, incarnation }: Pick<KnownStore, "nodeId" | "incarnation">,
): KnownStore | undefined {
  return peers.find((known) => known.nodeId === nodeId && known.incarnation === incarnation);
}

/**
 * Returns the notes with this report in place of the previous report of the same store. Returns
 * `notes` itself if the report contains nothing new.
 */
export function withKnownStore(notes: Notes, store: KnownStore): Notes {
  const previous = findKnownStore(notes, store);
  if (previous !== undefined && isSameReport(previous, store)) return notes;
  const siblings = notes.peers.filter((known) => known.nodeId === store.nodeId);
  const displaced = previous ?? siblings.at(-MAX_STORES_PER_PEER);
  const others = notes.peers.filter((known) => known !== displaced);
  const peers = [...others, store].slice(-MAX_KNOWN_STORES);
  while (encodeJson(peers).byteLength > MAX_KNOWN_STORES_BYTES) peers.shift();
  return { ...notes, peers };
}

function isSameReport(one: KnownStore, other: KnownStore): boolean {
  return (
    one.generation === other.generation &&
    one.run === other.run &&
    one.mark === other.mark &&
    isSameList(one.founders, other.founders)
  );
}

/** The part of the node's loop that stores the notes. */
type Loop = {
  readonly storage: LogStorage;
  readonly input: (input: { readonly type: "notesStored"; readonly notes: Notes }) => void;
  readonly onStorageFailed: (error: unknown) => void;
};

/** The notes of a running node. All changes that are made during a write share the next write. */
export class Notebook {
  readonly #loop: Loop;
  #latest: Notes;
  #durable: Notes;
  #isWriting = false;

  /** `notes` are already on disk. */
  constructor(loop: Loop, notes: Notes) {
    this.#loop = loop;
    this.#latest = notes;
    this.#durable = notes;
  }

  /** The notes with all changes. They may not be durable yet. */
  get latest(): Notes {
    return this.#latest;
  }

  /** The notes on disk. Only these may be reported to peers. */
  get durable(): Notes {
    return this.#durable;
  }

  /** Does nothing if `notes` are the latest notes. */
  change(notes: Notes): void {
    if (notes === this.#latest) return;
    this.#latest = notes;
    if (!this.#isWriting) this.#write();
  }

  /** Writes without waiting for the write in progress. For a node that is about to stop. */
  changeAtOnce(notes: Notes): void {
    this.#latest = notes;
    this.#write();
  }

  onStored(notes: Notes): void {
    this.#durable = notes;
    this.#isWriting = false;
    if (this.#latest !== notes) this.#write();
  }

  #write(): void {
    const { storage, input, onStorageFailed } = this.#loop;
    const notes = this.#latest;
    this.#isWriting = true;
    const written = storage.writeNotes(JSON.stringify(notes));
    written.then(() => input({ type: "notesStored", notes }), onStorageFailed);
  }
}
