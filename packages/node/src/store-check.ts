// Before this node exchanges anything else with a peer, the peer confirms that this store is not an older copy of itself; see
// store-history.ts. Until then messages of Raft to and from that peer wait, or are dropped: to Raft that is a slow network.
// So a node never votes for, follows or acknowledges to a peer that has stored a later generation of its store. Any other peer
// confirms an older copy, and acknowledged writes can then be lost. To prevent that, a restart would have to wait for more
// than a majority. "Restored backups of a data directory" in apps/counter/MEMBERSHIP.md lists these cases.

import type { Message, StoreCheckRequest, StoreCheckResponse } from "@quorate/contracts";
import { isRaftMessage } from "@quorate/contracts/adapter-kit";
import type { Message as RaftMessage, NodeId } from "@quorate/core";
import { storeOutdated } from "./errors.ts";
import { encodeJson } from "./json.ts";
import type { Loop } from "./loop.ts";
import type { PeerBook } from "./peer-book.ts";
import type { Recovered } from "./recovery.ts";
import {
  continues,
  currentRun,
  isSameStore,
  readHistory,
  withKnownStore,
} from "./store-history.ts";
import type { KnownStore, StoreHistory, StoreNotes } from "./store-history.ts";

/** How often a running node begins a new generation: a copy that is older than this is recognised. */
const GENERATION_MS = 60_000;

/** How often peers that have not confirmed the latest generation are asked again while nothing else is sent to them. */
const RETRY_MS = 1000;

/** Between two requests to one peer. */
const MIN_PAUSE_MS = 50;

/** Messages to and from one peer that wait for its confirmation; beyond it, they are dropped. */
const MAX_WAITING = 16;

/** A message with the incarnation from its envelope. */
type Received = Message & { readonly incarnation: string };

/** The checks between one node and its peers, in both directions. */
export class StoreCheck {
  readonly #loop: Loop;
  readonly #peers: PeerBook;
  readonly #nodeId: NodeId;
  /** As handed to the storage last. */
  #notes: StoreNotes;
  /** As reported to peers: this much is durable. */
  #history: StoreHistory;
  /** The latest generation that each peer has stored. */
  readonly #confirmed = new Map<NodeId, number>();
  readonly #requestedAtMs = new Map<NodeId, number>();
  /** Deferred sends and receives that wait for each peer's confirmation. */
  readonly #waiting = new Map<NodeId, (() => void)[]>();
  /** Peers whose reports are being stored. */
  readonly #storing = new Set<NodeId>();
  /** The highest that the core has sent: a term that is not stored yet must not be sent. */
  #term: number;
  #inbox: Received[] = [];
  /** True for the voter with the lowest id, until it has started the first election of a new cluster. */
  #startsCluster: boolean;
  #nextGenerationMs: number;
  #nextTickMs = Number.NEGATIVE_INFINITY;

  constructor(loop: Loop, peers: PeerBook, { notes, restored }: Recovered) {
    const { id, timing, configuration } = loop.raft.options;
    this.#loop = loop;
    this.#peers = peers;
    this.#nodeId = id;
    this.#term = restored.hardState.term;
    this.#notes = notes;
    this.#history = notes.history;
    this.#startsCluster =
      timing.adaptive && this.#term === 0 && configuration.voters.toSorted()[0] === id;
    this.#nextGenerationMs = loop.clock.now() + GENERATION_MS;
  }

  /** Sends a message of the core, at once or when its receiver has confirmed this store. */
  send(message: RaftMessage): void {
    const { transport } = this.#loop;
    this.#term = Math.max(this.#term, message.term);
    if (this.#confirmed.has(message.to)) return transport.send(message);
    this.#wait(message.to, () => {
      // The node may have moved on meanwhile.
      if (message.term === this.#term) transport.send(message);
    });
  }

  /** Keeps a message for the next turn. */
  receive(message: Message, incarnation: string): void {
    this.#inbox.push({ ...message, incarnation });
    this.#loop.scheduleTurn();
  }

  /** Returns the messages for the core. Throws `QUORATE_STORE_OUTDATED` if a peer reports that this store is an older copy. */
  takeReceived(): readonly RaftMessage[] {
    const inbox = this.#inbox;
    this.#inbox = [];
    return inbox.filter((received) => this.#admits(received));
  }

  /** Called once per turn. */
  tick(nowMs: number): void {
    if (this.#startsCluster) this.#campaignIfComplete(nowMs);
    if (nowMs < this.#nextTickMs) return;
    if (nowMs >= this.#nextGenerationMs) this.#beginGeneration(nowMs);
    const { generation } = this.#history;
    const missing = [...this.#peers.ids].filter(
      (peer) => (this.#confirmed.get(peer) ?? 0) < generation,
    );
    for (const peer of missing) this.#request(peer);
    this.#nextTickMs = missing.length === 0 ? this.#nextGenerationMs : nowMs + RETRY_MS;
  }

  /** Confirms the report of a peer, or reports a new generation of this store, now that it is durable. */
  onStored(note: StoreHistory | KnownStore): void {
    if ("nodeId" in note) {
      this.#storing.delete(note.nodeId);
      this.#respond(note, true);
    } else {
      this.#history = note;
      this.#nextTickMs = Number.NEGATIVE_INFINITY;
    }
  }

  nextDeadline(): number {
    return this.#nextTickMs;
  }

  /** A new cluster has no leader to wait for, so its first election starts as soon as all voters can be reached. */
  #campaignIfComplete(nowMs: number): void {
    const { raft } = this.#loop;
    if (
      !raft.options.configuration.voters.every(
        (id) => id === this.#nodeId || this.#confirmed.has(id),
      )
    )
      return;
    this.#startsCluster = false;
    if (raft.status().term === 0) raft.campaign(nowMs);
  }

  #admits(message: Received): message is Received & RaftMessage {
    const { incarnation } = message;
    if (message.type === "storeCheckRequest") this.#onRequest(message, incarnation);
    else if (message.type === "storeCheckResponse") this.#onResponse(message);
    // Calls are for the program around the node: see `PeerCalls`.
    else if (!isRaftMessage(message)) return false;
    else if (this.#confirmed.has(message.from)) return true;
    else this.#wait(message.from, () => this.receive(message, incarnation));
    return false;
  }

  #wait(peer: NodeId, then: () => void): void {
    this.#request(peer);
    const waiting = this.#waiting.get(peer) ?? [];
    if (waiting.length < MAX_WAITING) waiting.push(then);
    this.#waiting.set(peer, waiting);
  }

  #request(to: NodeId): void {
    const nowMs = this.#loop.clock.now();
    if (
      to === this.#nodeId ||
      nowMs - (this.#requestedAtMs.get(to) ?? Number.NEGATIVE_INFINITY) < MIN_PAUSE_MS
    )
      return;
    // Messages that waited since the previous request are too old.
    this.#waiting.delete(to);
    this.#sendRequest(to);
  }

  #sendRequest(to: NodeId): void {
    this.#requestedAtMs.set(to, this.#loop.clock.now());
    const history = encodeJson(this.#history);
    this.#loop.transport.send({
      type: "storeCheckRequest",
      from: this.#nodeId,
      to,
      term: this.#term,
      history,
    });
  }

  /** Stores the report of a peer's store and confirms it when it is durable here: only then can an older copy be detected. */
  #onRequest({ from, history: bytes }: StoreCheckRequest, incarnation: string): void {
    const history = readHistory(bytes);
    if (history === undefined || this.#storing.has(from)) return;
    const store = {
      nodeId: from,
      incarnation,
      generation: history.generation,
      run: currentRun(history),
    };
    const known = this.#notes.peers.find((each) => isSameStore(each, store));
    // A new store has forgotten what the peer had confirmed.
    if (known === undefined) this.#confirmed.delete(from);
    // The previous request may have left before the peer listened.
    if (known === undefined && this.#loop.raft.options.timing.adaptive) this.#sendRequest(from);
    else if (!this.#confirmed.has(from)) this.#request(from);
    // A request of this run that was overtaken by a later one has nothing new.
    const isKnown = known?.run === store.run && known.generation >= store.generation;
    if (isKnown) this.#respond(store, true);
    else if (known !== undefined && !continues(history, known)) this.#respond(store, false);
    else {
      this.#storing.add(from);
      this.#store(withKnownStore(this.#notes, store), store);
    }
  }

  #respond({ nodeId: to, generation, run }: KnownStore, isContinued: boolean): void {
    const header = { from: this.#nodeId, to, term: this.#term };
    this.#loop.transport.send({
      type: "storeCheckResponse",
      ...header,
      generation,
      run,
      isContinued,
    });
  }

  #onResponse({ from, generation, run, isContinued }: StoreCheckResponse): void {
    // A response to an earlier run of this node does not apply to the present state of the store.
    if (run !== currentRun(this.#history)) return;
    if (!isContinued) {
      // A supervisor restarts this node, and no peer may recognise the copy then. Closing the storage waits for this write.
      this.#store({ ...this.#notes, refusedBy: from }, this.#history);
      throw storeOutdated({ nodeId: this.#nodeId, peer: from });
    }
    this.#confirmed.set(from, Math.max(generation, this.#confirmed.get(from) ?? 0));
    for (const proceed of this.#waiting.get(from) ?? []) proceed();
    this.#waiting.delete(from);
  }

  #beginGeneration(nowMs: number): void {
    this.#nextGenerationMs = nowMs + GENERATION_MS;
    const history = { ...this.#notes.history, generation: this.#notes.history.generation + 1 };
    this.#store({ ...this.#notes, history }, history);
  }

  #store(notes: StoreNotes, note: StoreHistory | KnownStore): void {
    const { storage, input, onStorageFailed } = this.#loop;
    this.#notes = notes;
    storage
      .writeNotes(JSON.stringify(notes))
      .then(() => input({ type: "noteStored", note }), onStorageFailed);
  }
}
