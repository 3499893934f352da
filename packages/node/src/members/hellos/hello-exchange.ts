// Sends the hellos of a node, and handles those that it receives.

import type { Random } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import { incarnationOf } from "@quorate/core/internal";
import { storeOutdated } from "../../errors.ts";
import { encodeJson } from "../../raft/json.ts";
import type { Loop } from "../../raft/loop.ts";
import type { AutomaticChanges } from "../changes/automatic-changes.ts";
import type { Contact, Contacts, ReceivedHello } from "./contacts.ts";
import type { Duplicates } from "../problems/duplicates.ts";
import {
  decodeHello,
  type Hello,
  type Introduction,
  isSameIntroduction,
  MAX_LISTED,
} from "./hello.ts";
import type { Identity } from "../identity/identity.ts";
import { findKnownStore, type Notebook, withKnownStore } from "../identity/notes.ts";
import { isOfOtherCluster } from "../problems/other-clusters.ts";
import type { Peer, PeerRegistry } from "../peers/peer-registry.ts";
import { RETRY_MS } from "./hello-timer.ts";
import { continues, currentRun, type StoreVersion, versionOf } from "../identity/store-history.ts";
import type { Received } from "./waiting-messages.ts";
import { peerWasOlderCopy } from "../problems/warnings.ts";

type Dependencies = {
  readonly loop: Loop;
  readonly incarnation: string;
  readonly random: Random;
  readonly identity: Identity;
  readonly notebook: Notebook;
  readonly contacts: Contacts;
  readonly duplicates: Duplicates;
  readonly peers: PeerRegistry;
  /** True with the option `peers`. Nodes then also report the instances that are not members. */
  readonly hasPeers: boolean;
  readonly changes: AutomaticChanges;
  /** The highest term that the core has sent. A term that is not durable must not be sent. */
  readonly sentTerm: () => number;
  /** True if this process has accepted a message of Raft. */
  readonly hasTakenPart: () => boolean;
};

/** The hellos between one node and its peers. */
export class HelloExchange {
  readonly #dependencies: Dependencies;
  /**
   * Random, so that an answer to an earlier process of this node is not taken for a current one.
   */
  readonly #firstSequence: number;
  #nextSequence: number;
  /** The latest helloTimer of each peer that is still to be answered. */
  readonly #owedReplies = new Map<NodeId, number>();
  /** The introduction that the peers were last told. */
  #announced: Introduction | undefined;

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
    this.#firstSequence = Math.floor(dependencies.random() * 2 ** 48);
    this.#nextSequence = this.#firstSequence;
  }

  /** Throws `QUORATE_STORE_OUTDATED` if the sender knows that this store is an older copy. */
  receive(message: Received & { readonly type: "hello" }, nowMs: number): void {
    const { loop, identity, notebook, peers } = this.#dependencies;
    const { from: nodeId, incarnation } = message;
    const hello = decodeHello(message.data);
    if (hello === undefined) {
      const ignored = { from: nodeId, code: "QUORATE_DECODE_FAILED" };
      const detail = "its hello is malformed, so it probably runs an incompatible version";
      return loop.publish({ type: "garbageReceived", ...ignored, detail });
    }
    const peer = peers.keep(nodeId, nowMs);
    if (peer === undefined) return;
    const { replyTo = -1 } = hello;
    const isReply = replyTo >= this.#firstSequence && replyTo < this.#nextSequence;
    if (hello.wantsReply) this.#owedReplies.set(nodeId, hello.sequence);
    if (isReply) {
      peer.helloTimer.onReply(replyTo, nowMs);
      peer.route.onReply();
    }
    const received = { nodeId, incarnation, hello, isReply };
    if (identity.hasData && isOfOtherCluster(hello, notebook.durable.clusterId)) {
      return this.#onForeignNode(peer, received, nowMs);
    }
    this.#checkOwnStore(message, hello, nowMs);
    this.#onPeer(peer, received, nowMs);
  }

  /** Sends the hellos that are due: answers, repetitions, and news of this node. */
  send(nowMs: number): void {
    const { identity, peers, changes } = this.#dependencies;
    const introduction = { ...identity.introduction(), ...changes.introduction() };
    const hasNews =
      this.#announced === undefined || !isSameIntroduction(introduction, this.#announced);
    this.#announced = introduction;
    for (const { helloTimer, route } of peers.all()) {
      if (hasNews) helloTimer.sendNow(nowMs);
      if (helloTimer.waitingSinceMs !== undefined)
        route.onSilence(helloTimer.waitingSinceMs, nowMs);
    }
    peers.updateTransport();
    for (const peer of peers.all()) {
      const isDue = nowMs >= peer.helloTimer.dueAtMs || this.#owedReplies.has(peer.id);
      if (isDue) this.#sendTo(peer, introduction, nowMs);
    }
    this.#owedReplies.clear();
  }

  /** When {@link send} must be called next. */
  nextDeadline(): number {
    let deadlineMs = Number.POSITIVE_INFINITY;
    for (const { helloTimer } of this.#dependencies.peers.all()) {
      deadlineMs = Math.min(deadlineMs, helloTimer.dueAtMs);
    }
    return deadlineMs;
  }

  /** A server of another cluster is answered and reported. Nothing else that it reports counts. */
  #onForeignNode({ route }: Peer, received: ReceivedHello, nowMs: number): void {
    const { contacts, peers } = this.#dependencies;
    contacts.record(received, nowMs);
    if (peers.isMember(received.nodeId)) return;
    route.learn("announced", peers.peerAddressOf(received.hello.address));
  }

  #checkOwnStore({ from: peer, term }: Received, { known }: Hello, nowMs: number): void {
    const { loop, incarnation, identity, notebook, peers, hasTakenPart } = this.#dependencies;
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
    const { loop, identity, notebook, contacts, duplicates } = this.#dependencies;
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
    if (known !== undefined && !continues(history, known)) return peer.helloTimer.sendSoon(nowMs);
    if (known !== undefined && this.#mayBeClone(peer, received, known)) {
      return peer.helloTimer.sendSoon(nowMs);
    }
    const contact = contacts.record(received, nowMs);
    if (contact === undefined) return;
    // Shows whether the sender is at the address in use. An empty node acts only on recent answers.
    // If it replied to every helloTimer with a helloTimer, two empty nodes would never pause.
    const needsReply = identity.hasData
      ? !Number.isFinite(contact.repliedAtMs)
      : nowMs - contact.repliedAtMs >= RETRY_MS;
    if (needsReply) peer.helloTimer.sendSoon(nowMs);
    const store = { nodeId, ...versionOf(incarnation, history), founders };
    notebook.change(withKnownStore(notebook.latest, store));
    if (hello.stage === "member" || this.#dependencies.hasPeers) this.#learnMembers(hello, nowMs);
  }

  /**
   * True for a new run of a known store at another address, until it answers. It may be a clone of
   * a member that still runs. If this node stored that run, the member would stop as an older copy.
   */
  #mayBeClone({ route }: Peer, { hello, isReply }: ReceivedHello, known: StoreVersion): boolean {
    if (isReply || known.run === currentRun(hello.history)) return false;
    const address = this.#dependencies.peers.peerAddressOf(hello.address);
    return address !== undefined && address !== route.address;
  }

  #learnAddress(peer: Peer, { nodeId, hello }: ReceivedHello, nowMs: number): void {
    const { contacts, peers } = this.#dependencies;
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
    const { loop, identity, peers, hasPeers } = this.#dependencies;
    if (excludedAtIndex !== undefined) loop.raft.reportRemoval(excludedAtIndex);
    const isNewer = configurationIndex > loop.raft.latestConfiguration.index;
    for (const { id, address } of routes) {
      const peer =
        isNewer || (hasPeers && !identity.hasData) ? peers.keep(id, nowMs) : peers.get(id);
      peer?.route.learn("reported", address);
    }
  }

  #sendTo({ id: to, helloTimer }: Peer, introduction: Introduction, nowMs: number): void {
    const { loop, notebook, peers, changes, sentTerm } = this.#dependencies;
    const { raft, transport } = loop;
    const { id } = raft.options;
    const hello: Hello = {
      ...introduction,
      sequence: this.#nextSequence++,
      wantsReply: nowMs >= helloTimer.dueAtMs,
      replyTo: this.#owedReplies.get(to),
      isLeader: raft.isLeader,
      isOlderCopy: notebook.latest.refusal !== undefined,
      routes: this.#routesFor(to, nowMs),
      known: this.#storesOf(to),
      recordedIncarnation: incarnationOf(raft.latestConfiguration.configuration, to),
      excludedAtIndex: peers.isMember(to) ? undefined : peers.committedIndex,
      released: changes.released(to, nowMs),
    };
    if (hello.wantsReply) helloTimer.onSent(hello.sequence, nowMs);
    transport.send({ type: "hello", from: id, to, term: sentTerm(), data: encodeJson(hello) });
  }

  #routesFor(receiver: NodeId, nowMs: number): Hello["routes"] {
    const { peers, hasPeers } = this.#dependencies;
    const routes: Hello["routes"][number][] = [];
    for (const { id, route } of peers.all()) {
      const { address } = route;
      const isReported = peers.isMember(id) || (hasPeers && peers.isReplying(id, nowMs));
      if (id !== receiver && isReported && address) routes.push({ id, address });
    }
    return routes.slice(0, MAX_LISTED);
  }

  #storesOf(receiver: NodeId): Hello["known"] {
    const stores = this.#dependencies.notebook.latest.peers.filter(
      ({ nodeId }) => nodeId === receiver,
    );
    const latest = stores.slice(-MAX_LISTED);
    return latest.map(({ incarnation, generation, run, mark }) => ({
      incarnation,
      generation,
      run,
      mark,
    }));
  }
}
