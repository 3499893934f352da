// Tests which log entries stay cached in memory, and how the server behaves while it waits for
// other entries to be read from storage.
import { describe, expect, test } from "vitest";
import { entryOf, logOf, LoneServer } from "../support/lone-server.ts";
import {
  acknowledgement,
  append,
  elected,
  following,
  heartbeat,
  rejectedAppend,
  step,
  tickAfter,
} from "./situations.ts";

const tinyCache = { limits: { maxCachedBytes: 1 } };

describe("the server doesn't read from storage for", () => {
  test("a few applied entries that a peer turns out to need after an election", () => {
    const server = following();
    server.tell({ ...append, entries: logOf(1, 1), leaderCommit: 2 });
    server.elect();
    step(server, rejectedAppend(server, "n3"));
    expect(server.ready()).toMatchObject({ logReads: [], messages: [{ prevLogIndex: 0 }] });
  });

  test("committed entries that the state machine can apply immediately", () => {
    const server = following(tinyCache);
    step(server, { ...append, entries: logOf(1, 1), leaderCommit: 2 });
    server.raft.persisted(server.raft.ready().write?.sequence ?? 0);
    expect(server.raft.ready()).toMatchObject({ logReads: [], committed: logOf(1, 1) });
  });

  test("entries that were still uncommitted while the state machine was busy", () => {
    const server = following(tinyCache);
    const { raft } = server;
    for (const entries of [logOf(1), logOf(1, 1)]) {
      step(server, { ...append, entries, leaderCommit: 1 });
      raft.persisted(raft.ready().write?.sequence ?? 0);
      raft.ready();
    }
    raft.applied(1);
    step(server, { ...heartbeat, commitIndex: 2 });
    expect(raft.ready()).toMatchObject({ logReads: [], committed: [entryOf(2, 1)] });
  });
});

describe("a peer that's missing many tiny entries receives 8192 at a time", () => {
  const log = Array.from({ length: 9000 }, (_, position) => entryOf(position + 1, 1));

  test("when they're read from storage", () => {
    const server = new LoneServer({ log, term: 1 });
    server.elect();
    step(server, rejectedAppend(server, "n3"));
    expect(server.raft.ready().logReads).toMatchObject([{ firstIndex: 1, lastIndex: 8192 }]);
  });

  test("when they're cached, even if more would fit in maxAppendBytes", () => {
    const server = following({ limits: { maxAppendBytes: 2 ** 23 } });
    server.tell({ ...append, entries: log });
    server.elect();
    step(server, rejectedAppend(server, "n3"));
    expect(server.ready().messages[0]).toHaveProperty("entries.length", 8192);
  });
});

test("tiny entries from storage fit in maxAppendBytes even if storage undercounts them", () => {
  const server = elected({ log: logOf(1, 1, 1, 1), term: 1, limits: { maxAppendBytes: 150 } });
  expect(server.tell(rejectedAppend(server, "n3"))).toMatchObject([{ entries: logOf(1, 1) }]);
});

describe("entries waiting to be applied", () => {
  /** Returns a restarted follower that has just learned that both of its entries are committed. */
  function restarted(): LoneServer {
    const server = new LoneServer({ log: logOf(1, 1), term: 1 });
    step(server, { ...heartbeat, commitIndex: 2 });
    return server;
  }

  test("aren't requested again while the storage read is pending", () => {
    const { raft } = restarted();
    expect(raft.ready().logReads).toMatchObject([{ logReadId: 1, firstIndex: 1, lastIndex: 2 }]);
    expect(raft.ready().logReads).toEqual([]);
  });

  test("are requested again if storage skips the first one", () => {
    const { raft } = restarted();
    raft.ready();
    raft.logRead(1, [entryOf(2, 1)]);
    expect(raft.ready()).toMatchObject({
      committed: [],
      logReads: [{ logReadId: 2, firstIndex: 1 }],
    });
  });

  test("don't wait behind a storage read for a peer", () => {
    const server = readingForPeer();
    step(server, acknowledgement(server, "n2"));
    expect(server.raft.ready().logReads).toMatchObject([{ firstIndex: 1, lastIndex: 3 }]);
  });
});

describe("entries read from storage for a peer aren't sent", () => {
  test("after the leader has stepped down", () => {
    const server = readingForPeer();
    tickAfter(server, 300);
    server.raft.logRead(1, logOf(1, 1));
    expect(server.messages()).toEqual([]);
  });

  test("in a later term, which issues its own read", () => {
    const server = readingForPeer();
    tickAfter(server, 300);
    server.elect();
    step(server, rejectedAppend(server, "n3"));
    server.raft.ready();
    server.raft.logRead(1, logOf(1, 1));
    expect(server.messages()).toEqual([]);
    server.raft.logRead(2, logOf(1, 1));
    expect(server.messages()).toMatchObject([{ to: "n3", entries: logOf(1, 1) }]);
  });

  test("if the first one has since been compacted", () => {
    const server = readingForPeer();
    server.tell(acknowledgement(server, "n2"));
    server.raft.compact(1);
    server.raft.logRead(1, logOf(1, 1));
    expect(server.ready()).toMatchObject({ messages: [], snapshotNeeded: ["n3"], logReads: [] });
  });
});

/**
 * Returns a restarted leader that's waiting for storage to return the whole log for n3. The read
 * has ID 1.
 */
function readingForPeer(): LoneServer {
  const server = elected({ log: logOf(1, 1), term: 1 });
  step(server, rejectedAppend(server, "n3"));
  server.raft.ready();
  return server;
}
