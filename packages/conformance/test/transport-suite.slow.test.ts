// Tests the transport suite itself: a correct transport passes, and each defect fails the test that
// forbids it. The transport delivers messages in memory.

import { describe, expect, test } from "vitest";
import type { PeerDirectory, Transport, TransportReceiver } from "@quorate/contracts";
import { laneOf } from "@quorate/contracts/adapter-kit";
import { plainCodec, transportConformance } from "../src/index.ts";
import { brokenLaws, collectLaws, failureOf } from "./suite-runner.ts";

type Message = Parameters<Transport["send"]>[0];

type Mistake =
  | "none"
  | "delivers nothing to n1"
  | "alters entries"
  | "loses one in a hundred"
  | "repeats one in a hundred"
  | "delivers inside send"
  | "names the store of the receiver"
  | "delivers once per peer and turn"
  | "cannot carry its largest message"
  | "carries what is too large"
  | "keeps what is sent before start"
  | "delivers after close"
  | "hangs in a second close"
  | "hangs in close while messages are in flight"
  | "does not notice a restart"
  | "delivers messages of unknown servers"
  | "delivers to itself"
  | "keeps everything for a peer that is down"
  | "mixes clusters"
  | "rejects servers that are not peers"
  | "uses a new peer only after a pause"
  | "keeps only the latest process of an id"
  | "reports only the first link"
  | "sends to removed peers"
  | "never accepts a peer again"
  | "forgets the peers at start"
  | "does not report dropped messages"
  | "keeps whatever is sent"
  | "delivers invalid data"
  | "does not report invalid data"
  | "throws in a callback"
  | "leaves a rejection unhandled"
  | "ignores addresses"
  | "leaks a handle";

type Member = {
  readonly receiver: TransportReceiver;
  isOpen: boolean;
  /** Undefined: every server is a peer. */
  peers: Set<string> | undefined;
  /** Called when a server starts. */
  readonly onStart: (nodeId: string) => void;
};
type Network = {
  readonly members: Map<string, Member>;
  readonly kept: Message[];
  underWay: number;
  count: number;
};

const maxMessageBytes = 100_000;
const maxUnderWay = 1000;
/** Transports that were started and not closed. */
let openCount = 0;

class HandOver implements Transport {
  readonly maxMessageBytes = maxMessageBytes;
  readonly codec = plainCodec();
  readonly #nodeId: string;
  readonly #network: Network;
  readonly #mistake: Mistake;
  readonly #early: Message[] = [];
  #self: Member | undefined;
  #peers: Set<string> | undefined;
  #isPausing = false;
  #hasConnected = false;
  #isBusy = false;
  #closes = 0;

  constructor(nodeId: string, network: Network, mistake: Mistake) {
    this.#nodeId = nodeId;
    this.#network = network;
    this.#mistake = mistake;
  }

  /** Receives bytes that are not a message of the protocol. */
  noise(): void {
    const detail = "not a message";
    if (this.#mistake === "delivers invalid data") {
      const { nodeId } = this.#self?.receiver.identity ?? { nodeId: "" };
      this.#self?.receiver.onMessage({ type: "timeoutNow", from: "n1", to: nodeId, term: 1 }, "i");
    }
    if (this.#mistake === "does not report invalid data") return;
    this.#self?.receiver.onEvent({
      type: "garbageReceived",
      from: "x",
      code: "QUORATE_DECODE_FAILED",
      detail,
    });
  }

  async start(receiver: TransportReceiver): Promise<void> {
    openCount += 1;
    if (this.#mistake === "throws in a callback") setImmediate(throwPlanted);
    if (this.#mistake === "leaves a rejection unhandled") void Promise.resolve().then(throwPlanted);
    if (this.#mistake === "forgets the peers at start") this.#peers = undefined;
    const onStart = (nodeId: string) => this.#reportLink(nodeId);
    this.#self = { receiver, isOpen: true, peers: this.#peers, onStart };
    const { members, kept } = this.#network;
    if (!members.has(this.#nodeId) || this.#mistake !== "does not notice a restart") {
      members.set(this.#nodeId, this.#self);
    }
    for (const member of members.values()) member.onStart(this.#nodeId);
    for (const message of this.#early.splice(0)) this.send(message);
    for (const message of kept.splice(0)) this.#hand(message);
  }

  setPeers(peers: PeerDirectory): void {
    const forgives = this.#mistake !== "never accepts a peer again";
    this.#peers = new Set(
      [...peers.keys()].filter((peer) => forgives || this.#peers?.has(peer) !== false),
    );
    if (this.#self !== undefined) this.#self.peers = this.#peers;
    for (const peer of this.#peers) this.#reportLink(peer);
    this.#isPausing = this.#mistake === "uses a new peer only after a pause";
    setImmediate(() => (this.#isPausing = false));
  }

  send(message: Message): void {
    if (this.#self === undefined && this.#mistake === "keeps what is sent before start") {
      this.#early.push(message);
    }
    if (this.#self?.isOpen !== true || this.#isPausing) return;
    if (this.#mistake === "ignores addresses") return;
    if (message.to === this.#nodeId && this.#mistake !== "delivers to itself") return;
    this.#network.count += 1;
    const bytes = message.type === "appendRequest" ? (message.entries[0]?.data.length ?? 0) : 0;
    const limit =
      this.#mistake === "cannot carry its largest message" ? maxMessageBytes / 2 : maxMessageBytes;
    if (bytes > limit && this.#mistake !== "carries what is too large") {
      this.#tellDrop(message, "tooLarge");
      return;
    }
    if (this.#network.underWay >= maxUnderWay && this.#mistake !== "keeps whatever is sent") {
      if (this.#mistake !== "does not report dropped messages") this.#tellDrop(message);
      return;
    }
    if (this.#mistake === "loses one in a hundred" && this.#network.count % 100 === 0) return;
    if (this.#mistake === "repeats one in a hundred" && this.#network.count % 100 === 0) {
      this.#hand(message);
    }
    this.#hand(message);
  }

  close(): Promise<void> {
    this.#closes += 1;
    if (this.#closes === 1 && this.#self !== undefined && this.#mistake !== "leaks a handle") {
      openCount -= 1;
    }
    if (this.#self !== undefined) this.#self.isOpen = this.#mistake === "delivers after close";
    const hangs =
      (this.#mistake === "hangs in a second close" && this.#closes === 2) ||
      (this.#mistake === "hangs in close while messages are in flight" &&
        this.#network.underWay > 0);
    return hangs ? new Promise(() => {}) : Promise.resolve();
  }

  #hand(message: Message): void {
    const { members, kept } = this.#network;
    const stranger =
      this.#mistake === "delivers messages of unknown servers" ? members.get("n2") : undefined;
    const target = members.get(message.to) ?? stranger;
    const self = this.#self;
    if (self === undefined) return;
    if (target === undefined && this.#mistake === "keeps everything for a peer that is down") {
      kept.push(message);
    }
    if (target === undefined || !this.#mayTalk(target)) return;
    if (this.#mistake === "delivers nothing to n1" && message.to === "n1") return;
    if (this.#mistake === "delivers once per peer and turn" && this.#isBusy) return;
    this.#isBusy = true;
    this.#network.underWay += 1;
    const deliver = () => {
      this.#isBusy = false;
      this.#network.underWay -= 1;
      if (!target.isOpen) return;
      const speaker = this.#mistake === "names the store of the receiver" ? target : self;
      const { incarnation } = speaker.receiver.identity;
      target.receiver.onMessage(
        this.#mistake === "alters entries" ? altered(message) : message,
        incarnation,
      );
    };
    if (this.#mistake === "delivers inside send") deliver();
    else setImmediate(deliver);
  }

  #tellDrop(message: Message, reason: "queueFull" | "tooLarge" = "queueFull"): void {
    const lane = laneOf[message.type];
    this.#self?.receiver.onEvent({
      type: "messagesDropped",
      peer: message.to,
      lane,
      count: 1,
      reason,
    });
  }

  #reportLink(peer: string): void {
    if (peer === this.#nodeId) return;
    if (this.#self?.isOpen !== true || this.#peers?.has(peer) !== true) return;
    if (this.#hasConnected && this.#mistake === "reports only the first link") return;
    this.#hasConnected = true;
    this.#self.receiver.onEvent({ type: "peerConnected", peer });
  }

  #mayTalk(target: Member): boolean {
    const [self, other] = [this.#nodeId, target.receiver.identity.nodeId];
    if (this.#peers?.has(other) === false && this.#mistake !== "sends to removed peers") {
      return false;
    }
    const isUnknown = target.peers?.has(self) === false;
    if (isUnknown && this.#mistake === "rejects servers that are not peers") return false;
    const isReplaced = this.#network.members.get(self) !== this.#self;
    if (isReplaced && this.#mistake === "keeps only the latest process of an id") return false;
    const isSame =
      target.receiver.identity.clusterName === this.#self?.receiver.identity.clusterName;
    return isSame || this.#mistake === "mixes clusters";
  }
}

function throwPlanted(): never {
  throw new Error("planted");
}

function altered(message: Message): Message {
  if (message.type !== "appendRequest") return message;
  return {
    ...message,
    entries: message.entries.map((entry) => ({ ...entry, data: entry.data.slice().fill(0) })),
  };
}

function lawsOf(
  mistake: Mistake,
  reasons: object = { hasNoAddresses: "it uses node ids", hasNoWire: "it uses references" },
): ReturnType<typeof collectLaws> {
  const transports = new Map<string, HandOver>();
  return collectLaws((framework) =>
    transportConformance(framework, {
      name: "hand over",
      newNetwork: () => {
        const network: Network = { members: new Map(), kept: [], underWay: 0, count: 0 };
        const transport = (nodeId: string): HandOver => {
          const made = new HandOver(nodeId, network, mistake);
          transports.set(nodeId, made);
          return made;
        };
        return { transport };
      },
      ...reasons,
      sendNoise: async ({ nodeId }) => transports.get(nodeId)?.noise(),
      openHandles: () => openCount,
    }),
  );
}

const stressMistakes: readonly { mistake: Mistake; law: string }[] = [
  {
    mistake: "does not report dropped messages",
    law: "drops and reports messages when its queue is full, and keeps working",
  },
  {
    mistake: "keeps whatever is sent",
    law: "drops and reports messages when its queue is full, and keeps working",
  },
  {
    mistake: "delivers invalid data",
    law: "reports invalid data, doesn't deliver it, and keeps working",
  },
  {
    mistake: "does not report invalid data",
    law: "reports invalid data, doesn't deliver it, and keeps working",
  },
];

const addressBookMistakes: readonly { mistake: Mistake; law: string }[] = [
  {
    mistake: "rejects servers that are not peers",
    law: "delivers messages from a node that was never a peer",
  },
  {
    mistake: "rejects servers that are not peers",
    law: "doesn't lose messages from a peer that has been removed",
  },
  {
    mistake: "never accepts a peer again",
    law: "doesn't send to a removed peer until it's added again",
  },
  {
    mistake: "sends to removed peers",
    law: "doesn't send to a removed peer until it's added again",
  },
  { mistake: "forgets the peers at start", law: "uses peers that were set before start()" },
  {
    mistake: "uses a new peer only after a pause",
    law: "delivers a message that's sent immediately after adding the peer",
  },
  {
    mistake: "keeps only the latest process of an id",
    law: "delivers messages from two processes with the same node ID and the same incarnation",
  },
  {
    mistake: "reports only the first link",
    law: "emits peerConnected for every new connection to a peer",
  },
];

const basicMistakes: readonly { mistake: Mistake; law: string }[] = [
  { mistake: "delivers nothing to n1", law: "delivers messages in both directions" },
  { mistake: "alters entries", law: "delivers messages unchanged on every lane" },
  {
    mistake: "names the store of the receiver",
    law: "reports the sender's incarnation with every message",
  },
  {
    mistake: "loses one in a hundred",
    law: "delivers every message exactly once, in any order, when there are no failures",
  },
  {
    mistake: "repeats one in a hundred",
    law: "delivers every message exactly once, in any order, when there are no failures",
  },
  {
    mistake: "delivers once per peer and turn",
    law: "delivers every message exactly once, in any order, when there are no failures",
  },
  { mistake: "delivers inside send", law: "never delivers a message synchronously from send()" },
  { mistake: "delivers nothing to n1", law: "allows send() to be called from onMessage" },
  {
    mistake: "cannot carry its largest message",
    law: "delivers a message of the declared maximum size, followed by control messages",
  },
  {
    mistake: "carries what is too large",
    law: "drops and reports an oversized message, then delivers the next one",
  },
  { mistake: "keeps what is sent before start", law: "ignores messages sent before start()" },
  {
    mistake: "delivers after close",
    law: "doesn't send or deliver messages after close()",
  },
  {
    mistake: "hangs in a second close",
    law: "close() can be called repeatedly, concurrently or before start()",
  },
  {
    mistake: "hangs in close while messages are in flight",
    law: "can be closed while messages are in flight",
  },
  {
    mistake: "does not notice a restart",
    law: "connects to a peer that starts late or restarts",
  },
  {
    mistake: "delivers messages of unknown servers",
    law: "ignores messages addressed to an unknown node",
  },
  { mistake: "delivers to itself", law: "ignores messages that a node addresses to itself" },
  {
    mistake: "keeps everything for a peer that is down",
    law: "limits the send queue for an unreachable peer",
  },
  { mistake: "mixes clusters", law: "doesn't deliver messages between different clusters" },
];

describe("the transport suite", () => {
  test("passes a correct transport", async () => {
    expect(await brokenLaws(lawsOf("none"))).toEqual([]);
  });

  test.concurrent.each<{ mistake: Mistake; law: string }>([
    ...basicMistakes,
    ...addressBookMistakes,
    ...stressMistakes,
  ])("catches a transport that $mistake ($law)", async ({ mistake, law }) => {
    expect(await brokenLaws(lawsOf(mistake), law)).toEqual([law]);
  });

  // This test is not concurrent, because all tests share the count of open transports.
  test("catches a transport that leaves something open", async () => {
    const law = "close() doesn't leak sockets or timers";
    expect(await brokenLaws(lawsOf("none"), law)).toEqual([]);
    expect(await brokenLaws(lawsOf("leaks a handle"), law)).toEqual([law]);
  });

  test("declares no empty group, and lists its cases even if the framework defers groups", () => {
    const groups = new Map<string, () => void>();
    const printed: string[] = [];
    transportConformance(
      {
        describe: (title, body) => groups.set(title, body),
        test: () => {},
        log: (text) => printed.push(text),
      },
      {
        name: "bare",
        newNetwork: () => expect.unreachable(),
        hasNoSizeLimit: "it measures nothing",
        hasNoWire: "it uses references",
      },
    );
    for (const body of groups.values()) body();
    expect([...groups.keys()]).toContain("size");
    expect([...groups.keys()]).not.toContain("stress");
    expect(printed).toEqual([
      expect.stringMatching(/^Not checked for bare: the following rules[^]*`printable`/),
      expect.stringMatching(/^Not checked for bare[^]*doesn't leak sockets/),
    ]);
  });

  test("lists each case that a reason leaves out", () => {
    const { inapplicable } = collectLaws((framework) =>
      transportConformance(framework, {
        name: "over UDP",
        newNetwork: () => expect.unreachable(),
        hasNoTcp: "it sends packets",
        hasDiscovery: true,
        openHandles: () => 0,
      }),
    );
    expect(inapplicable).toHaveLength(8);
    expect(inapplicable).toContain(
      "reconnects every time a connection is reset (reason: it sends packets)",
    );
  });

  test("says so if it can't find any sockets to cut", async () => {
    const laws = lawsOf("none", { hasNoAddresses: "it uses node ids" });
    expect(await failureOf(laws, "reconnects and resubscribes after every outage")).toBeUndefined();
    expect(laws.printed.at(-1)).toMatch(/^Not checked .* resubscribes[^]*restart the broker/);
  });

  test("leaves out no case without a reason", async () => {
    const setup = {
      name: "bare",
      newNetwork: () => ({ transport: () => expect.unreachable() }),
    };
    const lawsWith = (more: object) =>
      collectLaws((framework) => transportConformance(framework, { ...setup, ...more }));
    expect(lawsWith({ hasDiscovery: true }).inapplicable).toEqual([]);
    expect(() => lawsWith({ hasNoAddresses: true })).toThrow("hasNoAddresses");
    expect(() => lawsWith({ hasNoTcp: "" })).toThrow("hasNoTcp");
    const noiseLaw = "reports invalid data, doesn't deliver it, and keeps working";
    expect(await failureOf(lawsWith({ usesBroker: true }), noiseLaw)).toMatch(
      "the `sendNoise` option is set",
    );
  });

  // This test is not concurrent, because an unhandled error fails all tests in progress.
  test.for(["throws in a callback", "leaves a rejection unhandled"] as const)(
    "catches a transport that %s, and restores the listeners of the test runner",
    async (mistake) => {
      const listeners = () => [
        process.listeners("uncaughtException"),
        process.listeners("unhandledRejection"),
      ];
      const before = listeners();
      const failure = await failureOf(lawsOf(mistake), "delivers messages in both directions");
      expect(failure).toMatch(/unhandled error.*: planted$/);
      expect(listeners()).toEqual(before);
    },
  );

  test("names the rule in every test if the very first delivery fails", async () => {
    const laws = lawsOf("ignores addresses", {});
    const rule = '"n1" reaches "n2" at the address passed to `setPeers`';
    expect(await failureOf(laws, "delivers messages in both directions")).toMatch(rule);
    expect(await failureOf(laws, "emits peerConnected after a peer's address changes")).toMatch(
      rule,
    );
  }, 30_000);
});
