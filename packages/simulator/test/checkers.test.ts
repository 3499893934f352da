// Each checker gets a short story of events that violates its property, and must report it. Correct
// stories must pass all checkers.
import type { Configuration, Entry, Message } from "@quorate/contracts";
import { describe, expect, test } from "vitest";
import type { SnapshotSeen } from "../src/checkers/checker.ts";
import { isQuorum, quorumsOverlap } from "../src/checkers/configurations.ts";
import { Inspector } from "../src/checkers/inspector.ts";
import { LogImage } from "../src/ports/log-image.ts";
import { FakeNode, initialVoters, statusOf } from "./support/fake-node.ts";

const entry = (index: number, term: number, text = "x"): Entry => {
  return { index, term, kind: "command", data: new TextEncoder().encode(text) };
};

const configurationEntry = (index: number, term: number, configuration: Configuration): Entry => {
  return {
    index,
    term,
    kind: "configuration",
    data: new TextEncoder().encode(JSON.stringify(configuration)),
  };
};

type Stage = {
  readonly notify: Inspector["notify"];
  readonly n1: FakeNode;
  readonly n2: FakeNode;
  readonly n3: FakeNode;
  /** Lets time pass. */
  readonly pass: (ms: number) => void;
};

/** Returns the first property that a story violates. */
function findingOf(story: (stage: Stage) => void): string | undefined {
  let nowMs = 0;
  const [n1, n2, n3] = [new FakeNode("n1"), new FakeNode("n2"), new FakeNode("n3")];
  const nodes = [n1, n2, n3];
  const properties: string[] = [];
  const details = {
    nodes,
    initialVoters,
    nowMs: () => nowMs,
    fastestClockRate: 1,
  };
  const { notify } = new Inspector(details, (property) => properties.push(property));
  for (const node of nodes) notify("onStart", node);
  story({ notify, n1, n2, n3, pass: (ms) => (nowMs += ms) });
  return properties[0];
}

/**
 * A story in which one command is applied twice, with these results. 0 means an expired session.
 */
const appliedTwice =
  (first: number, second: number) =>
  ({ notify, n1 }: Stage): void => {
    const data = Uint8Array.of(1);
    const retryable = {
      resultText: (result: unknown) => String(result),
      isExpired: (result: unknown) => result === 0,
    };
    notify("onAttempt", {
      clusterId: n1.clusterId,
      operation: 1,
      client: 1,
      data,
      retryable,
      isOver: () => false,
    });
    notify("onApply", n1, { index: 1, term: 1, data }, first);
    notify("onApply", n1, { index: 2, term: 1, data }, second);
  };

function commitFirstEntry({ notify, n1, n2 }: Stage): void {
  for (const node of [n1, n2]) node.store({ entries: [entry(1, 1)] });
  notify("onCommit", n1, entry(1, 1), statusOf(n1, { term: 1, commitIndex: 1 }));
}

const heartbeat = (from: string, to: string, term: number): Message => {
  return { type: "heartbeatRequest", from, to, term, commitIndex: 0, round: 1 };
};
const voteRequest = (from: string, to: string, term: number, isTransfer = false): Message => {
  return { type: "voteRequest", from, to, term, lastLogIndex: 0, lastLogTerm: 0, isTransfer };
};
const vote = (from: string, to: string, term: number): Message => {
  return { type: "voteResponse", from, to, term, granted: true };
};
const following = (from: string, to: string, term: number): Message => {
  return { type: "heartbeatResponse", from, to, term, round: 1 };
};
const accepted = (from: string, to: string, matchIndex: number): Message => {
  return { type: "appendResponse", from, to, term: 1, accepted: true, matchIndex };
};

const broken: readonly { readonly property: string; readonly story: (stage: Stage) => void }[] = [
  {
    property: "lasting cluster id",
    story: ({ notify, n1 }) => {
      n1.store({ entries: [entry(1, 1)] });
      n1.clusterId = "another";
      notify("onTurn", n1, statusOf(n1, {}));
    },
  },
  {
    property: "new cluster id",
    story: ({ notify, n1, n2 }) => {
      for (const [position, node] of [n1, n2].entries()) {
        const term = position + 1;
        const alone = { voters: [node.id], learners: [] };
        node.store({ entries: [configurationEntry(1, term, alone)] });
        notify("onTurn", node, statusOf(node, { role: "leader", term }));
      }
    },
  },
  {
    property: "separate clusters",
    story: ({ notify, n1, n2 }) => {
      for (const node of [n1, n2]) node.store({ entries: [entry(1, 1)] });
      n1.clusterId = "another";
      notify("onSend", n1, heartbeat("n1", "n2", 1));
      notify("onReceive", n2, heartbeat("n1", "n2", 1));
      notify("onSend", n2, following("n2", "n1", 1));
    },
  },
  {
    property: "election safety",
    story: ({ notify, n1, n2 }) => {
      notify("onSend", n1, heartbeat("n1", "n3", 2));
      notify("onSend", n2, heartbeat("n2", "n3", 2));
    },
  },
  {
    property: "one vote per term",
    story: ({ notify, n3 }) => {
      n3.store({ hardState: { term: 3, votedFor: "n1" }, entries: [] });
      notify("onSend", n3, vote("n3", "n1", 2));
      notify("onSend", n3, vote("n3", "n2", 2));
    },
  },
  {
    property: "elected by a majority",
    story: ({ notify, n1, n2 }) => {
      n2.store({ hardState: { term: 1, votedFor: "n1" }, entries: [] });
      notify("onSend", n2, vote("n2", "n1", 1));
      notify("onWrite", n1, { hardState: { term: 2, votedFor: "n1" }, entries: [] });
      notify("onTurn", n1, statusOf(n1, { role: "leader", term: 2 }));
    },
  },
  {
    property: "honest campaigns",
    story: ({ notify, n3 }) =>
      notify("onWrite", n3, { hardState: { term: 1, votedFor: "n1" }, entries: [] }),
  },
  {
    property: "leader lease",
    story: ({ notify, n3, pass }) => {
      notify("onReceive", n3, heartbeat("n1", "n3", 1));
      notify("onSend", n3, following("n3", "n1", 1));
      pass(149);
      n3.store({ hardState: { term: 2, votedFor: "n2" }, entries: [] });
      notify("onSend", n3, vote("n3", "n2", 2));
    },
  },
  {
    property: "leader lease",
    story: ({ notify, n3 }) => {
      notify("onReceive", n3, heartbeat("n1", "n3", 1));
      notify("onSend", n3, following("n3", "n1", 1));
      n3.store({ hardState: { term: 2, votedFor: "n3" }, entries: [] });
      notify("onSend", n3, voteRequest("n3", "n2", 2));
    },
  },
  {
    property: "durable promises",
    story: ({ notify, n1 }) => notify("onSend", n1, voteRequest("n1", "n2", 1)),
  },
  {
    property: "durable promises",
    story: ({ notify, n2 }) => {
      n2.log.apply({
        kind: "write",
        write: { hardState: { term: 1, votedFor: undefined }, entries: [entry(1, 1)] },
      });
      notify("onSend", n2, accepted("n2", "n1", 1));
    },
  },
  {
    property: "leader append-only",
    story: ({ notify, n1 }) => {
      n1.store({ hardState: { term: 1, votedFor: "n1" }, entries: [entry(1, 1)] });
      n1.status = statusOf(n1, { role: "leader", term: 1 });
      notify("onWrite", n1, { truncateFrom: 1, entries: [] });
    },
  },
  {
    property: "log matching",
    story: ({ notify, n1, n2 }) => {
      notify("onWrite", n1, { entries: [entry(1, 1, "a")] });
      notify("onWrite", n2, { entries: [entry(1, 1, "b")] });
    },
  },
  {
    property: "leader completeness",
    story: ({ notify, n1, n2, n3 }) => {
      for (const node of [n1, n3]) {
        node.store({ hardState: { term: 1, votedFor: "n1" }, entries: [entry(1, 1)] });
      }
      notify("onSend", n3, vote("n3", "n1", 1));
      notify("onWrite", n1, { hardState: { term: 1, votedFor: "n1" }, entries: [] });
      notify("onTurn", n1, statusOf(n1, { role: "leader", term: 1, commitIndex: 1 }));
      n1.store({ hardState: { term: 2, votedFor: "n2" }, entries: [] });
      notify("onSend", n1, vote("n1", "n2", 2));
      notify("onTurn", n2, statusOf(n2, { role: "leader", term: 2 }));
    },
  },
  {
    property: "durable commitment",
    story: ({ notify, n1 }) => {
      n1.store({ hardState: { term: 1, votedFor: "n1" }, entries: [entry(1, 1)] });
      notify("onTurn", n1, statusOf(n1, { role: "leader", term: 1, commitIndex: 1 }));
    },
  },
  {
    property: "same results",
    story: ({ notify, n1, n2 }) => {
      notify("onApply", n1, entry(1, 1), "yes");
      notify("onApply", n2, entry(1, 1), "no");
    },
  },
  {
    property: "state machine safety",
    story: ({ notify, n1 }) => {
      notify("onApply", n1, entry(2, 1), "second");
      notify("onApply", n1, entry(1, 1), "first");
    },
  },
  {
    property: "acknowledged writes",
    story: ({ notify }) =>
      notify(
        "onAcknowledged",
        { clusterId: "none", operation: 1, client: 1, data: Uint8Array.of(1), isOver: () => true },
        { index: 1, term: 1 },
      ),
  },
  {
    property: "fresh reads",
    story: ({ notify, n1: node }) =>
      notify("onRead", node, {
        client: 1,
        consistency: "lease",
        isForwarded: false,
        arrivedMs: 0,
        index: 3,
        seenBefore: 4,
      }),
  },
  {
    property: "fresh reads",
    story: ({ notify, n1: node }) =>
      notify("onRead", node, {
        client: 1,
        consistency: "linearizable",
        isForwarded: true,
        arrivedMs: 0,
        index: 4,
        seenBefore: 4,
      }),
  },
  {
    property: "current leases",
    story: (stage) => {
      stage.notify("onLease", stage.n3, { index: 0, untilMs: 20 });
      stage.pass(19);
      commitFirstEntry(stage);
    },
  },
  {
    property: "current leases",
    story: (stage) => {
      commitFirstEntry(stage);
      stage.notify("onLease", stage.n3, { index: 0, untilMs: 20 });
    },
  },
  {
    property: "current leases",
    story: (stage) => {
      stage.notify("onLease", stage.n3, { index: 0, untilMs: 20 });
      stage.notify("onCrash", stage.n3);
      stage.notify("onLease", stage.n3, undefined);
      commitFirstEntry(stage);
    },
  },
  {
    property: "monotonic state",
    story: ({ notify, n1 }) => {
      n1.status = statusOf(n1, { commitIndex: 2 });
      notify("onTurn", n1, statusOf(n1, { commitIndex: 1 }));
    },
  },
  {
    property: "own-term commitment",
    story: ({ notify, n1, n2 }) => {
      for (const node of [n1, n2]) {
        node.store({ hardState: { term: 2, votedFor: "n1" }, entries: [entry(1, 1)] });
      }
      notify("onWrite", n1, { hardState: { term: 2, votedFor: "n1" }, entries: [] });
      notify("onSend", n2, vote("n2", "n1", 2));
      n1.status = statusOf(n1, { role: "leader", term: 2 });
      notify("onTurn", n1, statusOf(n1, { role: "leader", term: 2, commitIndex: 1 }));
    },
  },
  {
    property: "true progress",
    story: ({ notify, n1, n2 }) => {
      n1.store({ hardState: { term: 1, votedFor: "n1" }, entries: [entry(1, 1)] });
      n2.store({ hardState: { term: 1, votedFor: "n1" }, entries: [] });
      notify("onSend", n2, vote("n2", "n1", 1));
      notify("onWrite", n1, { hardState: { term: 1, votedFor: "n1" }, entries: [] });
      notify("onTurn", n1, statusOf(n1, { role: "leader", term: 1, matches: { n2: 1 } }));
    },
  },
  {
    property: "exactly once",
    story: appliedTwice(1, 2),
  },
  {
    property: "exactly once",
    story: appliedTwice(0, 1),
  },
  {
    property: "log as stored",
    story: ({ notify, n1 }) => notify("onTurn", n1, statusOf(n1, { lastIndex: 1 })),
  },
  {
    property: "configuration in use",
    story: ({ notify, n1 }) => {
      n1.store({ entries: [configurationEntry(1, 1, { voters: ["n1", "n2"], learners: ["n3"] })] });
      notify("onTurn", n1, statusOf(n1, { configuration: initialVoters }));
    },
  },
  {
    property: "configuration overlap",
    story: (stage) => changeTo(stage, { voters: ["n1", "n4", "n5"], learners: [] }),
  },
  {
    property: "configuration overlap",
    story: (stage) => {
      stage.n1.store({
        entries: [configurationEntry(1, 1, { voters: ["n1", "n2"], learners: [] })],
      });
      changeTo(stage, { voters: ["n1"], learners: [] });
    },
  },
  {
    property: "true snapshots",
    story: ({ notify, n1 }) => notify("onSnapshot", n1, snapshotOf({ appliedIndex: 1 })),
  },
  {
    property: "true snapshots",
    story: ({ notify, n1 }) =>
      notify("onSnapshot", n1, snapshotOf({ configuration: { voters: ["n1"], learners: [] } })),
  },
  {
    property: "true snapshots",
    story: ({ notify, n1, n2 }) => {
      notify("onSnapshot", n1, snapshotOf({}));
      notify("onSnapshot", n2, snapshotOf({ content: Uint8Array.of(1) }));
    },
  },
  {
    property: "true snapshots",
    story: ({ notify, n1 }) => {
      n1.store({ entries: [entry(1, 1)] });
      notify("onCompact", n1, { index: 1, term: 1 });
    },
  },
];

/** A leader that has committed nothing yet appends a configuration. */
function changeTo({ notify, n1: leader, n2 }: Stage, configuration: Configuration): void {
  const campaign = { hardState: { term: 1, votedFor: leader.id }, entries: [] };
  notify("onWrite", leader, campaign);
  n2.store(campaign);
  notify("onSend", n2, vote("n2", leader.id, 1));
  notify("onTurn", leader, statusOf(leader, { role: "leader", term: 1 }));
  const change = { entries: [configurationEntry(leader.log.lastIndex + 1, 1, configuration)] };
  notify("onWrite", leader, change);
  leader.store(campaign);
  leader.store(change);
  leader.status = statusOf(leader, { role: "leader", term: 1 });
  notify("onTurn", leader, leader.status);
}

function snapshotOf(details: {
  readonly appliedIndex?: number;
  readonly configuration?: Configuration;
  readonly content?: Uint8Array;
}): SnapshotSeen {
  const { appliedIndex = 0, configuration = initialVoters, content = new Uint8Array(0) } = details;
  return {
    stored: { clusterId: "c1", index: 1, term: 1, configuration, sizeBytes: 0, checksum: 0 },
    appliedIndex,
    content,
  };
}

describe("a violation is reported under the name of its property", () => {
  test.each(broken)("$property", ({ property, story }) => {
    expect(findingOf(story)).toBe(property);
  });

  test("a campaign, a vote, an acknowledgement and a commit in the right order violate nothing", () => {
    const finding = findingOf(({ notify, n1, n2 }) => {
      const campaign = { hardState: { term: 1, votedFor: "n1" }, entries: [entry(1, 1)] };
      notify("onWrite", n1, campaign);
      n1.store(campaign);
      notify("onSend", n1, voteRequest("n1", "n2", 1));
      notify("onWrite", n2, campaign);
      n2.store(campaign);
      notify("onSend", n2, vote("n2", "n1", 1));
      notify("onSend", n1, heartbeat("n1", "n2", 1));
      notify("onSend", n2, accepted("n2", "n1", 1));
      notify(
        "onTurn",
        n1,
        statusOf(n1, { role: "leader", term: 1, commitIndex: 1, matches: { n2: 1 } }),
      );
      notify("onTurn", n2, statusOf(n2, { leaderId: "n1", term: 1, commitIndex: 1 }));
    });
    expect(finding).toBeUndefined();
  });

  test("a vote after the minimum election timeout, or for the successor that a leader chose, breaks no promise", () => {
    const finding = findingOf(({ notify, n2, n3, pass }) => {
      notify("onReceive", n3, heartbeat("n1", "n3", 1));
      notify("onSend", n3, following("n3", "n1", 1));
      for (const node of [n2, n3]) {
        node.store({ hardState: { term: 2, votedFor: "n2" }, entries: [] });
      }
      notify("onSend", n2, voteRequest("n2", "n3", 2, true));
      notify("onSend", n3, vote("n3", "n2", 2));
      notify("onReceive", n3, heartbeat("n2", "n3", 2));
      notify("onSend", n3, following("n3", "n2", 2));
      pass(150);
      n3.store({ hardState: { term: 3, votedFor: "n3" }, entries: [] });
      notify("onSend", n3, voteRequest("n3", "n2", 3));
    });
    expect(finding).toBeUndefined();
  });

  test("two configurations that differ in one voter overlap, and in two they need a joint one between them", () => {
    const [three, four] = [initialVoters, { voters: ["n1", "n2", "n3", "n4"], learners: [] }];
    const other = { voters: ["n3", "n4", "n5"], learners: [] };
    expect(quorumsOverlap(three, four)).toBe(true);
    expect(quorumsOverlap(three, other)).toBe(false);
    expect(quorumsOverlap(three, { ...other, outgoing: three.voters })).toBe(true);
    expect(quorumsOverlap({ ...other, outgoing: three.voters }, other)).toBe(true);
  });

  test("a joint configuration decides with a majority on both sides, and learners decide nothing", () => {
    const joint = { voters: ["n1", "n2", "n3"], outgoing: ["n3", "n4", "n5"], learners: ["n6"] };
    const decides = (...servers: readonly string[]): boolean =>
      isQuorum(joint, (voter) => servers.includes(voter));
    expect(decides("n1", "n2", "n6")).toBe(false);
    expect(decides("n1", "n2", "n3", "n6")).toBe(false);
    expect(decides("n1", "n3", "n4")).toBe(true);
  });

  test("a log image discards the entries before its base", () => {
    const image = new LogImage();
    image.apply({ kind: "write", write: { entries: [entry(1, 1), entry(2, 1)] } });
    image.apply({ kind: "compact", base: { index: 1, term: 1 } });
    expect([image.termAt(0), image.termAt(1), image.termAt(2), image.termAt(3)]).toEqual([
      undefined,
      1,
      1,
      undefined,
    ]);
  });
});

describe("the request of n2 to n1", () => {
  const usual = { term: 0, requestId: 1, arrivedMs: 0, reader: "n2", configuration: initialVoters };

  function findingAfter(changes: Partial<typeof usual>): string | undefined {
    const { term, requestId, arrivedMs, reader, configuration } = { ...usual, ...changes };
    return findingOf(({ notify, n1, n2, n3, pass }) => {
      n1.store({ entries: [configurationEntry(1, 1, configuration)] });
      const request = { type: "readIndexRequest", from: "n2", to: "n1", term, requestId } as const;
      notify("onSend", n2, request);
      pass(10);
      notify("onSend", n2, request);
      const response = { from: "n1", to: "n2", term: 0, requestId: 1, index: 1 };
      notify("onSend", n1, { type: "readIndexResponse", ...response });
      const read = { client: 1, isForwarded: true, arrivedMs, index: 1, seenBefore: 1 };
      notify("onRead", reader === "n2" ? n2 : n3, { ...read, consistency: "linearizable" });
    });
  }

  test("confirms an earlier read of n2 among three voters", () => {
    expect(findingAfter({})).toBeUndefined();
  });

  test.each<[string, Partial<typeof usual>]>([
    ["that arrived before only its retry", { arrivedMs: 5 }],
    ["of another node", { reader: "n3" }],
    ["in another term", { term: 1 }],
    ["if another request got a response", { requestId: 2 }],
    ["of a learner", { configuration: { voters: ["n1", "n3"], learners: ["n2"] } }],
    [
      "without the outgoing majority",
      { configuration: { ...initialVoters, outgoing: ["n1", "n3"] } },
    ],
    [
      "of a new store",
      { configuration: { ...initialVoters, records: [{ id: "n2", incarnation: "x" }] } },
    ],
  ])("confirms no read %s", (_, changes) => {
    expect(findingAfter(changes)).toBe("fresh reads");
  });
});

test("a read stays confirmed if a witness responds from a new disk before it is served", () => {
  const finding = findingOf(({ notify, n1, n2 }) => {
    const records = [{ id: "n2", incarnation: n2.incarnation }];
    n1.store({ entries: [configurationEntry(1, 1, { ...initialVoters, records })] });
    n2.store({ hardState: { term: 1, votedFor: "n1" }, entries: [] });
    notify("onSend", n2, following("n2", "n1", 1));
    n2.incarnation = "second";
    notify("onSend", n2, following("n2", "n1", 1));
    const read = { client: 1, isForwarded: false, arrivedMs: 0, index: 1, seenBefore: 1 };
    notify("onRead", n1, { ...read, consistency: "linearizable" });
  });
  expect(finding).toBeUndefined();
});
