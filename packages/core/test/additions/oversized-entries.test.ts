// Tests what a leader does when a peer needs an entry that's too large to send. Its log has an
// empty entry at index 1, and the oversized one at index 2.
import { describe, expect, test } from "vitest";
import type { RaftEvent, RaftOptions } from "../../src/index.ts";
import { sizeOf } from "../../src/state/log.ts";
import { entryOf, LoneServer } from "../support/lone-server.ts";

const large = new Uint8Array(2000);

class Leader extends LoneServer {
  events: RaftEvent[] = [];
  snapshotsNeeded: string[] = [];

  constructor({ limits, ...options }: Partial<RaftOptions> & { members?: string[] } = {}) {
    super({ limits: { maxAppendBytes: 1000, ...limits }, fitsInMessage: () => false, ...options });
    this.win();
    this.raft.propose(large);
    this.messages();
  }

  override ready() {
    const ready = super.ready();
    this.events.push(...ready.events);
    this.snapshotsNeeded.push(...ready.snapshotNeeded);
    return ready;
  }

  /** Returns the indexes of the entries that the peer is sent in return. */
  acknowledge(from: string, matchIndex: number, incarnation?: string) {
    const response = { type: "appendResponse", from, term: 1, accepted: true, matchIndex } as const;
    return this.tell(response, incarnation).flatMap((message) =>
      message.type === "appendRequest" && message.to === from
        ? message.entries.map(({ index }) => index)
        : [],
    );
  }

  eventsOf(type: string) {
    return this.events.filter((event) => event.type === type);
  }
}

function withCommittedEntry(options = {}): Leader {
  const leader = new Leader(options);
  leader.acknowledge("n2", 2);
  return leader;
}

describe("a committed entry", () => {
  test.each([
    ["memory", {}],
    ["storage", { maxCachedBytes: 1 }],
  ])("in %s is replaced by a snapshot", (_, limits) => {
    const leader = withCommittedEntry({ limits });
    expect(leader.acknowledge("n3", 1)).toEqual([]);
    expect(leader.snapshotsNeeded).toEqual(["n3"]);
    expect(leader.eventsOf("entryTooLarge")).toEqual([
      { type: "entryTooLarge", peer: "n3", index: 2, sizeBytes: 2000 },
    ]);
  });

  test("only causes one snapshot, even if an earlier entry is acknowledged again", () => {
    const leader = withCommittedEntry();
    leader.acknowledge("n3", 1);
    leader.acknowledge("n3", 1);
    expect(leader.snapshotsNeeded).toEqual(["n3"]);
  });

  test("is followed by the later entries once the snapshot is installed", () => {
    const leader = withCommittedEntry();
    leader.acknowledge("n3", 1);
    leader.raft.propose(new Uint8Array(1));
    expect(leader.acknowledge("n3", 2)).toEqual([3]);
  });

  test.each([
    ["the transport can carry it", { fitsInMessage: () => true }],
    ["the transport has no limit", { fitsInMessage: undefined }],
    ["there are no snapshots", { hasSnapshots: false }],
    [
      "it's no larger than a normal message",
      { limits: { maxAppendBytes: sizeOf({ ...entryOf(2, 1), data: large }) } },
    ],
  ])("is sent if %s", (_, options) => {
    const leader = withCommittedEntry(options);
    expect(leader.acknowledge("n3", 1)).toEqual([2]);
    expect(leader.snapshotsNeeded).toEqual([]);
  });

  test("doesn't make the leader step down, even if a majority has been sent it", () => {
    const leader = new Leader();
    for (const id of ["n2", "n3"]) leader.acknowledge(id, 1);
    leader.acknowledge("n2", 2);
    leader.wait(50);
    expect(leader.raft.isLeader).toBe(true);
  });
});

describe("an uncommitted entry", () => {
  test("is sent anyway, so that the transport reports it", () => {
    const leader = new Leader();
    expect(leader.acknowledge("n2", 1)).toEqual([2]);
    expect(leader.snapshotsNeeded).toEqual([]);
  });

  test("makes the leader step down if a majority is stuck at it", () => {
    const leader = new Leader();
    for (const id of ["n2", "n3"]) leader.acknowledge(id, 1);
    const sent = leader.wait(50);
    expect(leader.eventsOf("steppedDown")).toMatchObject([
      { reason: "noProgress", detail: expect.stringContaining("too large to send") },
    ]);
    expect(sent).toEqual([]);
  });

  test("doesn't make it step down if only one follower is stuck", () => {
    const leader = new Leader();
    leader.acknowledge("n2", 1);
    leader.wait(50);
    expect(leader.raft.isLeader).toBe(true);
  });

  test("doesn't count against a follower that has stored it", () => {
    const leader = new Leader({ members: ["n1", "n2", "n3", "n4", "n5"] });
    for (const id of ["n2", "n3", "n4"]) leader.acknowledge(id, 1);
    leader.acknowledge("n2", 2);
    leader.wait(50);
    expect(leader.raft.isLeader).toBe(true);
  });
});
