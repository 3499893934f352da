// Sends the hellos of a node, and handles those that it receives.

import type { Random } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import { incarnationOf } from "@quorate/core/configuration";
import { storeOutdated } from "../errors.ts";
import { encodeJson } from "../raft/json.ts";
import type { Loop } from "../raft/loop.ts";
import type { AutomaticChanges } from "./automatic-changes.ts";
import type { Contact, Contacts, ReceivedHello } from "./contacts.ts";
import type { Duplicates } from "./duplicates.ts";
import {
  decodeHello,
  type Hello,
  type Introduction,
  isSameIntroduction,
  MAX_LISTED,
} from "./hello.ts";
import type { Identity } from "./identity.ts";
import { findKnownStore, type Notebook, withKnownStore } from "./notes.ts";
import { isOfOtherCluster } from "./other-clusters.ts";
import type { Peer, PeerBook } from "./peer-book.ts";
import { RETRY_MS } from "./question.ts";
import { continues, currentRun, type StoreVersion, versionOf } from "./store-history.ts";
import type { Received } from "./waiting-messages.ts";
import { peerWasOlderCopy } from "./warnings.ts";

type Parts = {
  readonly loop: Loop;
  readonly incarnation: string;
  readonly random: Random;
  readonly identity: Identity;
  readonly notebook: Notebook;
  readonly contacts: Contacts;
  readonly duplicates: Duplicates;
  readonly peers: PeerBook;
  /** True with the option `peers`. Nodes then also report the instances that are not members. */
  readonly hasPeers: boolean;
  readonly changes: AutomaticChanges;
  /** The highest term that the core has sent. A term that is not durable must not be sent. */
  readonly sentTerm: () => number;
  /** True if this process has accepted a message of Raft. */
  readonly hasTakenPart: () => boolean;
};

/** The hellos between one node and its peers. */
export class Hellos {
  readonly #parts: Parts;
  /**
   * Random, so that an answer to an earlier process of this node is not taken for a current one.
   */
  readonly #firstSequence: number;
  #nextSequence: number;
  /** The latest question of each peer that is still to be answered. */
  readonly #unanswered = new Map<NodeId, number>();
  /** The introduction that the peers were last told. */
  #announced: Introduction | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#firstSequence = Math.floor(parts.random() * 2 ** 48);
    this.#nextSequence = this.#firstSequence;
  }

  /** Throws `QUORATE_STORE_OUTDATED` if the sender knows that this store is an older copy. */
  receive(message: Received & { readonly type: "hello" }, nowMs: number): void {
    const { loop, identity, notebook, peers } = this.#parts;
    const { from: nodeId, incarnation } = message;
    const hello = decodeHello(message.data);
    if (hello === undefined) {
      const ignored = { from: nodeId, code: "QUORATE_DECODE_FAILED" };
      const detail = "its hello is malformed, so it probably runs an incompatible version";
      return loop.publish({ type: "garbageReceived", ...ignored, detail });
    }
    const peer = peers.keep(nodeId, nowMs);
    if (peer === undefined) return;
    const { answers = -1 } = hello;
    const isAnswer = answers >= this.#firstSequence && answers < this.#nextSequence;
    if (hello.isQuestion) this.#unanswered.set(nodeId, hello.sequence);
    if (isAnswer) {
      peer.question.onAnswer(answers, nowMs);
      peer.route.onAnswer();
    }
    const received = { nodeId, incarnation, hello, isAnswer };
    if (identity.hasData && isOfOtherCluster(hello, notebook.durable.clusterId)) {
      return this.#onNamesake(peer, received, nowMs);
    }
    this.#checkOwnStore(message, hello, nowMs);
    this.#onPeer(peer, received, nowMs);
  }

  /** Sends the hellos that are due: answers, repetitions, and news of this node. */
  send(nowMs: number): void {
    const { identity, peers, changes } = this.#parts;
    const introduction = { ...identity.introduction(), ...changes.introduction() };
    const hasNews =
      this.#announced === undefined || !isSameIntroduction(introduction, this.#announced);
    this.#announced = introduction;
    for (const { question, route } of peers.all()) {
      if (hasNews) question.askNow(nowMs);
      if (question.openSinceMs !== undefined) route.onSilence(question.openSinceMs, nowMs);
    }
    peers.updateTransport();
    for (const peer of peers.all()) {
      const isDue = nowMs >= peer.question.dueAtMs || this.#unanswered.has(peer.id);
      if (isDue) this.#sendTo(peer, introduction, nowMs);
    }
    this.#unanswered.clear();
  }

  /** When {@link send} must be called next. */
  nextDeadline(): number {
    let deadlineMs = Number.POSITIVE_INFINITY;
    for (const { question } of this.#parts.peers.all()) {
      deadlineMs = Math.min(deadlineMs, question.dueAtMs);
    }
    return deadlineMs;
  }

  /** A server of another cluster is answered and reported. Nothing else that it reports counts. */
  #onNamesake({ route }: Peer, received: ReceivedHello, nowMs: number): void {
    const { contacts, peers } = this.#parts;
    contacts.record(received, nowMs);
    if (peers.isMember(received.nodeId)) return;
    route.learn("announced", peers.peerAddressOf(received.hello.address));
  }

  #checkOwnStore({ from: peer, term }: Received, { known }: Hello, nowMs: number): void {
    const { loop, incarnation, identity, notebook, peers, hasTakenPart } = this.#parts;
    const version = known.find((each) => each.incarnation === incarnation);
    if (version === undefined || continues(notebook.latest.history, version)) return;
    // A later term means that this copy has helped to elect a leader, perhaps in an earlier
    // process.
    const writesMayBeLost = hasTakenPart() || loop.raft.status().term > term;
    const refusal = { nodeId: loop.raft.options.id, peer, writesMayBeLost };
    // A supervisor restarts this node, and no peer may recognise the copy then. Closing the storage
    // waits for this write.
    notebook.changeAtOnce({ ...notebook.latest, refusal });
    for (const each of peers.all()) this.#sendTo(each, identity.introduction(), nowMs);
    throw storeOutdated(refusal);
  }

  #onPeer(peer: Peer, received: ReceivedHello, nowMs: number): void {
    const { loop, identity, notebook, contacts, duplicates } = this.#parts;
    const { nodeId, incarnation, hello } = received;
    const { history, founders } = hello;
    if (hello.isOlderCopy) {
      return loop.publish({ type: "nodeWarning", ...peerWasOlderCopy(nodeId) });
    }
    duplicates.onHello(nodeId, currentRun(history), nowMs);
    this.#learnAddress(peer, received, nowMs);
    const known = findKnownStore(notebook.latest, received);
    // This hello is delayed, or comes from an older copy. No message with its stamp is accepted.
    // The next hello to the sender names the later generation, and stops an older copy.
    if (known !== undefined && !continues(history, known)) return peer.question.askSoon(nowMs);
    if (known !== undefined && this.#mayBeClone(peer, received, known)) {
      return peer.question.askSoon(nowMs);
    }
    const contact = contacts.record(received, nowMs);
    if (contact === undefined) return;
    // Shows whether the sender is at the address in use. An empty node acts only on recent answers.
    // If it replied to every question with a question, two empty nodes would never pause.
    const needsAnswer = identity.hasData
      ? !Number.isFinite(contact.answeredAtMs)
      : nowMs - contact.answeredAtMs >= RETRY_MS;
    if (needsAnswer) peer.question.askSoon(nowMs);
    const store = { nodeId, ...versionOf(incarnation, history), founders };
    notebook.change(withKnownStore(notebook.latest, store));
    if (hello.stage === "member" || this.#parts.hasPeers) this.#learnMembers(hello, nowMs);
  }

  /**
   * True for a new run of a known store at another address, until it answers. It may be a clone of
   * a member that still runs. If this node stored that run, the member would stop as an older copy.
   */
  #mayBeClone({ route }: Peer, { hello, isAnswer }: ReceivedHello, known: StoreVersion): boolean {
    if (isAnswer || known.run === currentRun(hello.history)) return false;
    const address = this.#parts.peers.peerAddressOf(hello.address);
    return address !== undefined && address !== route.address;
  }

  #learnAddress(peer: Peer, { nodeId, hello }: ReceivedHello, nowMs: number): void {
    const { contacts, peers } = this.#parts;
    const run = currentRun(hello.history);
    // With `peers`, a process learns its own address after its start.
    const isRepeated = ({ hello: earlier }: Contact) =>
      currentRun(earlier.history) === run && earlier.address === hello.address;
    if (peer.route.address !== undefined && contacts.of(nodeId).some(isRepeated)) return;
    peer.route.onStarted(peers.peerAddressOf(hello.address), nowMs);
  }

  /**
   * Uses the members of a peer. Only a newer configuration adds servers to the book. An empty node
   * with `peers` adds all: its own DNS answer may omit the instances that have data.
   */
  #learnMembers({ configurationIndex, routes, excludedAtIndex }: Hello, nowMs: number): void {
    const { loop, identity, peers, hasPeers } = this.#parts;
    if (excludedAtIndex !== undefined) loop.raft.reportRemoval(excludedAtIndex);
    const isNewer = configurationIndex > loop.raft.latestConfiguration.index;
    for (const { id, address } of routes) {
      const peer =
        isNewer || (hasPeers && !identity.hasData) ? peers.keep(id, nowMs) : peers.get(id);
      peer?.route.learn("reported", address);
    }
  }

  #sendTo({ id: to, question }: Peer, introduction: Introduction, nowMs: number): void {
    const { loop, notebook, peers, changes, sentTerm } = this.#parts;
    const { raft, transport } = loop;
    const { id } = raft.options;
    const hello: Hello = {
      ...introduction,
      sequence: this.#nextSequence++,
      isQuestion: nowMs >= question.dueAtMs,
      answers: this.#unanswered.get(to),
      isLeader: raft.isLeader,
      isOlderCopy: notebook.latest.refusal !== undefined,
      routes: this.#routesFor(to, nowMs),
      known: this.#storesOf(to),
      recordedIncarnation: incarnationOf(raft.latestConfiguration.configuration, to),
      excludedAtIndex: peers.isMember(to) ? undefined : peers.committedIndex,
      released: changes.released(to, nowMs),
    };
    if (hello.isQuestion) question.onSent(hello.sequence, nowMs);
    transport.send({ type: "hello", from: id, to, term: sentTerm(), data: encodeJson(hello) });
  }

  #routesFor(receiver: NodeId, nowMs: number): Hello["routes"] {
    const { peers, hasPeers } = this.#parts;
    const routes: Hello["routes"][number][] = [];
    for (const { id, route } of peers.all()) {
      const { address } = route;
      const isReported = peers.isMember(id) || (hasPeers && peers.isAnswering(id, nowMs));
      if (id !== receiver && isReported && address) routes.push({ id, address });
    }
    return routes.slice(0, MAX_LISTED);
  }

  #storesOf(receiver: NodeId): Hello["known"] {
    const stores = this.#parts.notebook.latest.peers.filter(({ nodeId }) => nodeId === receiver);
    const latest = stores.slice(-MAX_LISTED);
    return latest.map(({ incarnation, generation, run, mark }) => ({
      incarnation,
      generation,
      run,
      mark,
    }));
  }
}
