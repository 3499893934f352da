// Runs the real witness code of two nodes against a scripted Raft core. The test decides what the
// core reports and when each bucket request completes, so it can line up races exactly. Nothing
// runs on a timer here, so a node only takes a turn when the test or the witness asks for one.

import { type Archive, fullCodeOf } from "@quorate/contracts";
import type { Configuration, NodeId, TicketOffer } from "@quorate/core";
import { memoryArchive, VirtualClock } from "@quorate/memory";
import { seededRandom } from "@quorate/testkit/random";
import { keyOf } from "../../src/archive/format/keys.ts";
import type { CallOptions, NodeEvent } from "../../src/index.ts";
import type { Loop } from "../../src/loop/loop.ts";
import type { PeerCalls } from "../../src/messaging/peer-calls.ts";
import { toolsOf } from "../../src/owner/tools.ts";
import { newFolderName } from "../../src/witness/objects.ts";
import { WitnessWork } from "../../src/witness/witness-work.ts";

type Action = "put" | "list" | "delete";
type Handler = (call: Uint8Array) => Promise<Uint8Array> | undefined;
type Hook = (action: Action, key: string) => unknown;

export const TERM = 5;
export const FOLDER = "witness/cluster/";
/** A ticket from an earlier term. It's open when a test starts. */
export const TICKET = newFolderName(TERM - 1, memoryArchive(), seededRandom(1));
export const PAIR: Configuration = { voters: ["a", "b"], learners: [], ticket: TICKET };
export const NO_TICKET: Configuration = { voters: ["a", "b"], learners: [] };
export const ALONE: Configuration = { voters: ["a"], learners: ["b"] };
export const NEVER = new Promise<never>(() => {});

export function refuse(): never {
  throw new Error("connection refused");
}

/** The part of the core that the witness uses. Tests assign to its fields. */
class ScriptedCore {
  readonly options: { readonly id: NodeId };
  term = TERM;
  leaderId: NodeId | undefined;
  latestConfiguration = { index: 1, configuration: PAIR };
  committedConfiguration = PAIR;
  lastCommitted = { index: 10, term: TERM };
  lastIndex = 10;
  partner: NodeId | undefined;
  peers = [{ id: "b", silentMs: 0 }];
  ticketToClaim: string | undefined;
  offer: TicketOffer | undefined;
  readonly won: string[] = [];
  readonly dropped: string[] = [];

  constructor(id: NodeId) {
    this.options = { id };
    this.partner = id === "a" ? "b" : "a";
  }

  get isLeader(): boolean {
    return this.leaderId === this.options.id;
  }

  status = () => ({ lastIndex: this.lastIndex, peers: this.peers, contactTimeoutMs: 300 });
  configurationAt = () => this.committedConfiguration;
  pollTicketToClaim = () => this.ticketToClaim;
  dropTicket = (ticket: string) => this.dropped.push(ticket);

  offerTicket(offer: TicketOffer | undefined): void {
    this.offer = offer;
  }

  reportTicketWon(ticket: string): void {
    this.won.push(ticket);
    this.ticketToClaim = undefined;
  }
}

export class ScriptedNode {
  readonly core: ScriptedCore;
  readonly work: WitnessWork;
  readonly events: NodeEvent[] = [];
  /** Every bucket request so far, such as `"put witness/cluster/5-access/probe-1"`. */
  readonly requests: string[] = [];
  /** Runs before a request takes effect. Throw to fail it, or return a promise to delay it. */
  before: Hook = () => {};
  /** Runs after a request has taken effect, but before the node sees the response. */
  after: Hook = () => {};
  /** Serves the other node's calls. Replace it to simulate a node that's silent or outdated. */
  serve: Handler = () => undefined;
  areUploadsFailing = false;
  #partnerRun = 1;
  holdChanges = 0;
  /**
   * The offer that the core held on the last turn. The real core only acts on offers during a turn.
   */
  offer: TicketOffer | undefined;
  readonly #pair: ScriptedPair;
  readonly #members = {
    isLeaving: false,
    announcementCount: 0,
    runOf: (peer: NodeId) => (peer === this.core.partner ? this.#partnerRun : refuse()),
    onHoldChanged: () => (this.holdChanges += 1),
  };

  constructor(pair: ScriptedPair, id: NodeId, lastIndex: number) {
    this.#pair = pair;
    this.core = Object.assign(new ScriptedCore(id), { lastIndex });
    const loop = {
      raft: this.core,
      clock: pair.clock,
      tools: toolsOf("quorate"),
      clusterId: () => "cluster",
      scheduleTurn: () => pair.clock.defer(() => this.turn()),
      publish: (event: NodeEvent) => this.events.push(event),
    };
    const peerCalls = {
      call: (to: NodeId, data: Uint8Array, options: CallOptions) => pair.call(to, data, options),
      handle: (_: number, handler: Handler) => (this.serve = handler),
    };
    // The casts are safe because the witness doesn't use any other part of these objects.
    this.work = new WitnessWork({
      loop: loop as unknown as Loop,
      peerCalls: peerCalls as unknown as PeerCalls,
      members: this.#members,
      archive: this.#archive(),
      random: pair.random,
      areUploadsFailing: () => this.areUploadsFailing,
    });
  }

  leave(): void {
    this.#members.isLeaving = true;
  }

  onPartnerRestarted(): void {
    this.#partnerRun += 1;
    this.#members.announcementCount += 1;
  }

  turn(): void {
    this.offer = this.core.offer;
    this.work.perform(this.#pair.clock.now());
  }

  /**
   * Runs one turn and advances the clock by `ms`. Further turns only run if the witness asks for
   * them.
   */
  async run(ms = 0): Promise<void> {
    this.turn();
    await this.#pair.clock.run(ms);
  }

  /** Makes this node the leader of a committed configuration. */
  lead(configuration = PAIR): Promise<void> {
    this.core.leaderId = this.core.options.id;
    this.commit(configuration);
    return this.run();
  }

  commit(configuration: Configuration): void {
    this.core.latestConfiguration = { index: this.core.lastCommitted.index, configuration };
    this.core.committedConfiguration = configuration;
  }

  /** Reports that the partner has failed. */
  claim(ticket = TICKET): Promise<void> {
    this.core.ticketToClaim = ticket;
    return this.run();
  }

  /** Delays the first matching request or response until the returned function is called. */
  holdBack(hook: "before" | "after", matches: RegExp): () => Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    this[hook] = (action, key) => {
      if (!matches.test(`${action} ${key}`)) return undefined;
      this[hook] = () => {};
      return promise;
    };
    return () => {
      resolve();
      return this.#pair.clock.run(0);
    };
  }

  count(matches: RegExp): number {
    return this.requests.filter((request) => matches.test(request)).length;
  }

  get codes(): readonly string[] {
    return this.work.conditions.map((condition) => fullCodeOf(condition));
  }

  #archive(): Archive {
    const archive = memoryArchive(this.#pair.objects);
    const request = async <Result>(action: Action, key: string, run: () => Promise<Result>) => {
      this.requests.push(`${action} ${key}`);
      await this.before(action, key);
      const result = await run();
      await this.after(action, key);
      return result;
    };
    const empty = async function* () {};
    // Requests ignore their abort signal, because a real one may take effect after being aborted.
    return {
      ...archive,
      put: (key) => request("put", key, () => archive.put(key, empty(), { sizeBytes: 0 })),
      delete: (key) => request("delete", key, () => archive.delete(key)),
      async *list(folder, { after } = {}) {
        yield* await request("list", folder, async () => {
          const objects = [];
          for await (const object of archive.list(folder, { after })) objects.push(object);
          return objects;
        });
      },
    };
  }
}

export class ScriptedPair {
  readonly clock = new VirtualClock();
  readonly random = seededRandom(2);
  readonly objects = new Map<string, Uint8Array>();
  readonly a: ScriptedNode;
  readonly b: ScriptedNode;

  constructor({ lastIndex = 10 } = {}) {
    this.a = new ScriptedNode(this, "a", lastIndex);
    this.b = new ScriptedNode(this, "b", lastIndex);
    this.put(`${FOLDER}${TICKET}/open`);
  }

  /** Returns a pair that has passed its probe and then lost its leader. */
  static async afterProbe(): Promise<ScriptedPair> {
    const pair = new ScriptedPair();
    await pair.b.run();
    await pair.a.lead();
    // Let the leader delete its probes.
    await pair.a.run(1000);
    pair.a.core.leaderId = undefined;
    await pair.a.run();
    for (const node of [pair.a, pair.b]) node.requests.length = 0;
    return pair;
  }

  put(key: string): void {
    this.objects.set(key, new Uint8Array(0));
  }

  /** Adds a segment or snapshot that ends at `index`. */
  upload(index: number, folder: "log" | "snapshots" = "log", clusterId = "cluster"): void {
    const writer = { term: 1, inheritedIndex: 0, id: "other" };
    const times = { firstMs: 0, lastMs: 0, elapsedMs: 0 };
    this.put(keyOf({ clusterId, folder, index, firstIndex: index, writer, ...times }));
  }

  /** The paths of the witness objects, relative to the cluster's folder. */
  get paths(): readonly string[] {
    const keys = [...this.objects.keys()].filter((key) => key.startsWith(FOLDER));
    return keys.map((key) => key.slice(FOLDER.length));
  }

  get marks(): readonly string[] {
    return this.paths.filter((path) => path.includes("/process-"));
  }

  wait(ms: number): Promise<void> {
    return new Promise((resolve) => this.clock.schedule(this.clock.now() + ms, resolve));
  }

  async call(to: NodeId, data: Uint8Array, { timeoutMs = 0 }: CallOptions): Promise<Uint8Array> {
    const { promise, reject } = Promise.withResolvers<never>();
    const cancel = this.clock.schedule(this.clock.now() + timeoutMs, () => reject(new Error()));
    const response = { a: this.a, b: this.b }[to]?.serve(data);
    return (await Promise.race([response, promise]).finally(cancel)) ?? new Uint8Array(0);
  }
}
